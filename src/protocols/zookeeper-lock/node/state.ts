/** What servers and clients of a ZooKeeper lock keep, and what they say to each other. */
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { ClientTurn } from '#protocols/locks/node/client-turn.ts';
import type { Mode } from '#protocols/locks/node/commands.ts';
import type { OperatorNotes } from '#protocols/locks/node/notes.ts';
import type { LogMessage, ReplicaDisk, ReplicaState, ReplicaTurn } from '#protocols/locks/node/replicated.ts';
import type { ZabState } from '#protocols/zab/node/group.ts';
import type { NoteParams } from './notes.ts';
import { closed, zookeeperLog, type Origin, type Session, type Tree, type Znode } from './tree.ts';

/** Of the node with that name; null: of the children of the lock's directory. */
export type Watch = { readonly lock: string; readonly name: string | null };

/** The name in a watch for the creation of a lock's leader node. */
export const LEADER_NODE = 'leader';

/** `seen`: the latest zxid that an answer has shown to the client; `timeout`: for a new session, if not the usual one. */
export type Connect = {
  readonly type: 'Connect';
  readonly xid: string;
  readonly session: Session | null;
  readonly password?: string;
  readonly seen: number;
  readonly timeout?: Millis;
};

export type Connected = {
  readonly type: 'Connected';
  readonly xid: string;
  readonly session: Session;
  readonly password?: string;
  readonly timeout: Millis;
};

/**
 * `Exists` and `GetData` leave a watch if the node is there. `SetData` writes "unlock". `Acknowledge` creates the leader node,
 * `GetLeader` reads it, and `ExistsLeader` leaves a watch if it is not there.
 */
export type Call =
  | { readonly type: 'Create'; readonly lock: string; readonly guid: OpId; readonly mode: Mode }
  | {
      readonly type: 'Delete';
      readonly lock: string;
      readonly guid: OpId;
      readonly name: string | null;
      readonly version?: number;
    }
  | { readonly type: 'Sync' }
  | { readonly type: 'GetChildren'; readonly lock: string; readonly watch: boolean }
  | { readonly type: 'Exists'; readonly lock: string; readonly name: string }
  | { readonly type: 'GetData'; readonly lock: string; readonly name: string }
  | { readonly type: 'SetData'; readonly lock: string; readonly guid: OpId; readonly name: string }
  | { readonly type: 'Acknowledge'; readonly lock: string; readonly guid: OpId; readonly sequence: number }
  | { readonly type: 'GetLeader'; readonly lock: string }
  | { readonly type: 'ExistsLeader'; readonly lock: string };

export type Request = Call & { readonly xid: string };

/** What only the leader can decide. */
const FORWARDED = ['Connect', 'Create', 'Delete', 'SetData', 'Acknowledge', 'Sync'] as const;

export type Forwarded = Extract<Connect | Request, { readonly type: (typeof FORWARDED)[number] }>;

export const isForwarded = (message: Message): message is Forwarded => FORWARDED.some((type) => type === message.type);

/** `nodes`: those that were created, changed, deleted, listed or found, each with its stat. */
export type Answer = {
  readonly type: 'Answer';
  readonly of: Call['type'];
  readonly xid: string;
  readonly zxid: number;
  readonly nodes: readonly Znode[];
  readonly badVersion?: true;
};

/** `deleted`: the node whose deletion caused it, for the observer; a client only learns that its watch has fired. */
export type WatchEvent = { readonly type: 'WatchEvent'; readonly deleted: string | null } & Watch;

/** moved: the session is connected to another server by now. */
export type Outcome = 'valid' | 'synced' | 'expired' | 'moved';

export type Message =
  | Connect
  | Request
  | ({ readonly type: 'SetWatches'; readonly seen: number } & Watch)
  | { readonly type: 'Ping' }
  | Connected
  | { readonly type: 'Refused'; readonly xid: string }
  | { readonly type: 'Expired'; readonly xid: string }
  | { readonly type: 'Pong' }
  | Answer
  | WatchEvent
  | { readonly type: 'Forward'; readonly client: NodeId; readonly session: Session | null; readonly request: Forwarded }
  | { readonly type: 'Decision'; readonly client: NodeId; readonly xid: string; readonly outcome: Outcome }
  | { readonly type: 'Touches'; readonly sessions: readonly Session[] };

/** `xid`: the request that is with the leader. */
export interface Connection {
  readonly session: Session | null;
  readonly xid: string | null;
  readonly watches: readonly Watch[];
}

/** The leader's own half. */
export interface Tracker {
  /** Without those that are being closed. `ticks`: until it expires; `server`: from which its requests may come. */
  readonly sessions: { readonly [session: Session]: { readonly ticks: number; readonly server: NodeId | null } };
  /** Transactions that are proposed and not committed. */
  readonly outstanding: number;
  /** `after`: for how many of those each still waits. */
  readonly syncs: readonly (Origin & { readonly after: number })[];
}

export interface Local {
  readonly connections: { readonly [client: NodeId]: Connection };
  /** The sessions that it has heard of since the leader's last ping. */
  readonly touched: readonly Session[];
  /** null: it does not lead, or not yet. */
  readonly tracker: Tracker | null;
  /** Only without `expire-by-log`: the sessions that this server alone has ended. */
  readonly dropped: readonly Session[];
}

/** What a client knows of one of its nodes. */
export interface Marks {
  /** It has read the node's data, and the watch that it left has not fired. */
  readonly watched?: boolean;
  /** It has read "unlock" there. */
  readonly revoked?: boolean;
  readonly leader?: 'elected' | 'acknowledged';
}

/** What a request is made for, if not for taking or giving back a lock: an own node, or the operation with that number. */
export type Purpose = { readonly lock: string } | { readonly seq: number };

export interface Library {
  /** null: between two attempts to connect. */
  readonly server: NodeId | null;
  /** The server that it has tried last. */
  readonly tried: NodeId;
  readonly connected: boolean;
  readonly session: Session | null;
  readonly password: string | null;
  /** The session timeout that it asks for; null: the usual one. */
  readonly asks: Millis | null;
  /** The one that its server has last allowed. */
  readonly timeout: Millis;
  readonly seen: number;
  readonly requests: number;
  /** The request that is not answered yet: a client makes one at a time. */
  readonly pending: string | null;
  readonly purpose: Purpose | null;
  readonly nodes: { readonly [lock: string]: Znode };
  readonly marks: { readonly [lock: string]: Marks };
  /** The present request may have a node that the client does not know. */
  readonly unsure: boolean;
  /** The name of the node that it last found before its own. */
  readonly predecessor: string | null;
  readonly watch: Watch | null;
  /** Of a `revoke` or `evict` that has listed the nodes: those that it has still to change, and the clients that it has asked. */
  readonly revoking: { readonly left: readonly Znode[]; readonly asked: readonly NodeId[] } | null;
}

export const SERVER_TIMERS = ['expiry'] as const;
export const CLIENT_TIMERS = ['ping', 'silence', 'session', 'reconnect'] as const;

export type ServerState = ReplicaState<Local>;
export type ServerTurn = ReplicaTurn<Tree, Local, Message, NoteParams & OperatorNotes, (typeof SERVER_TIMERS)[number]>;
export type LibraryTurn = ClientTurn<Library, Message, NoteParams, (typeof CLIENT_TIMERS)[number]>;

export interface ZookeeperTypes {
  readonly server: ServerState;
  readonly disk: ReplicaDisk;
  readonly library: Library;
  readonly message: Message | LogMessage;
}

export const statusOf = ({ log }: ServerState) => zookeeperLog.status(log as ZabState);

/** The tree as this server shows it to clients. */
export function treeOf(state: ServerState): Tree {
  return state.local.dropped.reduce(
    (tree, session) => closed(tree, session, statusOf(state).applied, 'expired').state,
    zookeeperLog.machine(state.log as ZabState),
  );
}

export const isSameWatch = (a: Watch, b: Watch): boolean => a.lock === b.lock && a.name === b.name;
