/** The store's commands and messages. Users, the balancer and routers exchange the load generator's messages. */
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { LoadRequest } from '#protocols/load/node/wire.ts';
import type { ProxyMessage } from '#protocols/proxy/node/wire.ts';
import type { Layout } from './layout.ts';

/** What a key holds. It is the result of a read, and of the write that stored it. */
export type Item = {
  /** Every write stores its own request id, so a read shows which write it saw. */
  readonly value: OpId;
  /** It increases with every write to the shard, and never falls behind the leader's clock. */
  readonly version: number;
  /** The shard and the tenure of the leader that stored it. */
  readonly shard: number;
  readonly tenure: string;
  /** For a write under a lock: the version that its request had read, and the one that it replaced. 0 means none. */
  readonly update?: { readonly read: number; readonly replaced: number };
};

export type Get = { readonly op: 'get'; readonly key: string };

/** `client` is the index of a load generator, and `number` and `oldest` are as in `NewRequest`. */
export type Put = {
  readonly op: 'put';
  readonly key: string;
  readonly value: OpId;
  readonly client: number;
  readonly number: number;
  readonly oldest: number;
  /** The fencing token, and the version that was read under the lock. */
  readonly lock?: { readonly token: number; readonly read: number };
};

export type Lock = { readonly op: 'lock'; readonly key: string; readonly holder: OpId };

/** The payload of a user's request. An `update` reads the key and then writes it. */
export type Operation = Get | Put | (Omit<Put, 'op'> & { readonly op: 'update' });

/** The result of a write, kept for a retry. */
export type Receipt = { readonly number: number; readonly key: string; readonly item: Item };

export type Move = { readonly from: Layout; readonly to: Layout };

/** The keys that one shard hands to another, with the receipts for them. */
export type Parcel = {
  readonly version: number;
  readonly items: readonly (readonly [key: string, item: Item])[];
  readonly sessions: readonly {
    readonly client: string;
    readonly oldest: number;
    readonly receipts: readonly Receipt[];
  }[];
};

export type Install = { readonly op: 'install'; readonly move: Move; readonly from: number; readonly parcel: Parcel };

export type Restore = { readonly op: 'restore'; readonly task: number; readonly parcel: Parcel };

export type KeyCommand = Get | Put | Lock;

/** The commands without a key come from the monitor. */
export type Command =
  | KeyCommand
  | { readonly op: 'hand-over'; readonly move: Move }
  | Install
  | { readonly op: 'backup' }
  | Restore;

export type Outcome =
  | { readonly status: 'ok'; readonly item: Item | null }
  | { readonly status: 'granted'; readonly item: Item | null; readonly token: number }
  /** Another request holds the lock, the write's token is out of date, or the cache lacks the key. */
  | { readonly status: 'locked' | 'fenced' | 'miss' }
  /** The client has stopped waiting for this write, so the shard no longer knows whether it has applied it. */
  | { readonly status: 'expired' }
  /** The node is not the leader. `mayHaveRun` is true if it had proposed the command while it still was. */
  | { readonly status: 'not-leader'; readonly leader: NodeId | null; readonly mayHaveRun: boolean }
  /** The key belongs to another shard in this layout, or has not arrived yet. */
  | { readonly status: 'wrong-shard'; readonly layout: Layout }
  /** For the monitor. `hand-over` returns a parcel for each shard of the new layout, and `backup` returns one. */
  | { readonly status: 'done'; readonly parcels: readonly Parcel[] }
  /** The node's queue rejected the call. */
  | { readonly status: 'overloaded' };

/** A command on its way to a shard. `user`, `sequence` and `attempt` determine its service time. */
export type Call = Pick<LoadRequest, 'id' | 'user' | 'sequence' | 'attempt'> & {
  readonly type: 'Call';
  /** No two senders use the same tag, and a resent call keeps its tag. */
  readonly tag: number;
  readonly deadline: Millis | null;
  readonly command: Command;
};

/** A tag is a multiple of this plus the router's index. The monitor has the last one. */
export const SENDERS = 8;

export type Reply = { readonly id: OpId; readonly tag: number; readonly outcome: Outcome };

export type Message =
  | ProxyMessage
  | Call
  /** A leader sends one message per router for all calls of a log entry. */
  | { readonly type: 'Replies'; readonly replies: readonly Reply[] }
  | { readonly type: 'Fill'; readonly key: string; readonly item: Item | null }
  | { readonly type: 'Log'; readonly message: unknown }
  | { readonly type: 'Ping'; readonly layout: Layout }
  /** Only a shard's leader has an `epoch`. With a directory, a router adds its calls per slot since the last ping. */
  | { readonly type: 'Pong'; readonly epoch: number | null; readonly loads?: readonly number[] };

export function replyTo({ id, tag }: Call, outcome: Outcome): Message {
  return { type: 'Replies', replies: [{ id, tag, outcome }] };
}
