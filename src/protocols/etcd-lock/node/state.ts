/** The state of etcd's servers and clients, and the messages between them. */
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { ClientTurn } from '#protocols/shared/locks/node/client-turn.ts';
import type { Forwarding, Origin } from '#protocols/shared/locks/node/forwarding.ts';
import {
  CALL_TIMERS,
  type Called,
  type CallNotes,
  type Calls,
  type Connect,
  type NotLeader,
  type SessionAnswer,
} from '#protocols/shared/locks/node/leader-client.ts';
import type { OperatorNotes } from '#protocols/shared/locks/node/notes.ts';
import { placeName, type SessionRecord } from '#protocols/shared/locks/node/raft-leader.ts';
import type { LogMessage, ReplicaDisk, ReplicaState, ReplicaTurn } from '#protocols/shared/locks/node/replicated.ts';
import type { ResourceDisk, ResourceRequest } from '#protocols/shared/locks/node/resource.ts';
import type { NoteParams } from './notes.ts';

/** A key such as `x/7` is the place of lease 7 in the queue for x. An absent `value` means an empty key. */
export type Key = {
  readonly lock: string;
  readonly lease: number;
  readonly createRevision: number;
  readonly value?: string;
};

export const nameOf = ({ lock, lease }: Pick<Key, 'lock' | 'lease'>) => `${lock}/${lease}`;
export const placeOf = ({ lock, lease, createRevision }: Key) => placeName(lock, lease, createRevision);

/** The replicated state, which is the same on all servers. */
export interface Store {
  readonly revision: number;
  /** The keys, in order of creation. */
  readonly keys: readonly Key[];
  /**
   * The mod revisions of keys that were put again, by name. Any other key's mod revision equals its create revision.
   */
  readonly modified?: { readonly [key: string]: number };
  /** `remaining` is the time that the lease had left at its latest checkpoint. */
  readonly leases: { readonly [lease: number]: SessionRecord & { readonly remaining?: Millis } };
  /** The protected data, when the protection is `transaction`. */
  readonly lists: ResourceDisk;
}

/**
 * `left` is the lease's remaining time when its checkpoint timer was set. `proposed` counts its checkpoints that are
 * not applied yet.
 */
export type Countdown = { readonly left: Millis; readonly proposed: number };

/** A server's local state: the lessor, whose deadlines are timers such as `ttl:7`, and its clients' watches. */
export interface Lessor {
  /** True if this lessor tracks the deadlines. It follows the Raft role, but not in the same step. */
  readonly primary: boolean;
  /** The leases that are being revoked. `waiting` is the keep-alive that waits for the revocation. */
  readonly expired: { readonly [lease: number]: { readonly waiting: KeepAlive | null } };
  /** For each lease, the heartbeat round that a majority must acknowledge before its revocation is proposed. */
  readonly rounds: { readonly [lease: number]: number };
  /** This server's clock when it applied each grant. Only used without `extend-on-promotion`. */
  readonly granted: { readonly [lease: number]: Millis };
  readonly countdowns: { readonly [lease: number]: Countdown };
  readonly watches: { readonly [client: NodeId]: Called<Watch> & Origin };
}

type Own = { readonly lock: string; readonly lease: number };

/** `mine` is the client's own key, as far as it knows. If `fromRevision` is null, the watch starts now. */
export type Watch = {
  readonly type: 'Watch';
  readonly key: Key;
  readonly fromRevision: number | null;
  readonly mine: Key;
};

export type Request =
  | { readonly type: 'LeaseGrant' }
  | { readonly type: 'LeaseKeepAlive'; readonly lease: number }
  /** Puts the client's key unless it exists, and reads the owner's key. */
  | ({ readonly type: 'Txn'; readonly attempt: OpId; readonly value?: string } & Own)
  /** `older` reads the key to wait for among those created before `mine`. `own` reads `mine` itself. */
  | { readonly type: 'Get'; readonly which: 'older' | 'own'; readonly mine: Key }
  | Watch
  | ({ readonly type: 'Delete' } & Own);

export type KeepAlive = Called<Extract<Request, { type: 'LeaseKeepAlive' }>> & Origin;

export type Answer =
  /** `mine` is null if the lease does not exist. `revision` is only set for a client that uses it as its token. */
  | { readonly type: 'TxnResult'; readonly mine: Key | null; readonly owner: Key | null; readonly revision?: number }
  | { readonly type: 'GetResult'; readonly key: Key | null; readonly revision: number }
  | { readonly type: 'WatchEvent'; readonly key: Key }
  /** The error `no leader`, for a watch that requires one. */
  | { readonly type: 'WatchCancelled' }
  | { readonly type: 'Deleted' };

/**
 * A transport keep-alive and its acknowledgement. A restarted server would reset the connection instead, which the lab
 * models with `hasWatch: false`.
 */
type Ping = { readonly type: 'Ping' } | { readonly type: 'Pong'; readonly hasWatch: boolean };

/** A transaction on a list, on the condition that the client's key is still the one that got the lock. */
export type GuardedTxn = Called<{ readonly type: 'GuardedTxn'; readonly request: ResourceRequest }>;

export type Revoke = { readonly type: 'LeaseRevoke'; readonly lease: number; readonly why: 'expired' | 'operator' };

/** Sets the time that a lease has left, or clears it for a keep-alive. */
type Checkpoint = { readonly type: 'LeaseCheckpoint'; readonly lease: number } & (
  | { readonly remaining: Millis }
  | { readonly keepAlive: KeepAlive }
);

/** The commands that are stored in the log. */
export type Command =
  | Revoke
  | Checkpoint
  | (Origin & (Called<Exclude<Request, { type: 'LeaseKeepAlive' | 'Watch' }>> | GuardedTxn));

/** `LeaseRevoke` is a proposal that a follower forwards. */
export type Message =
  | Called<Request | Answer>
  | GuardedTxn
  | Revoke
  | Connect
  | Ping
  | Forwarding
  | NotLeader
  | SessionAnswer;

export interface EtcdTypes {
  readonly server: ReplicaState<Lessor>;
  readonly disk: ReplicaDisk;
  readonly library: Calls<Request>;
  readonly message: Message | LogMessage;
}

export const SERVER_TIMERS = ['ttl', 'revoke', 'checkpoint', 'demote', 'leaderless'] as const;
type ServerTimer = `${'ttl' | 'revoke' | 'checkpoint'}:${number}` | 'demote' | 'leaderless';

export type Turn = ReplicaTurn<Store, Lessor, Message, NoteParams & CallNotes & OperatorNotes, ServerTimer>;

export type MutexTurn = ClientTurn<Calls<Request>, Message, NoteParams, 'ping' | 'pong'>;

export const ETCD_TIMERS = [...SERVER_TIMERS, ...CALL_TIMERS, 'ping', 'pong'] as const;
