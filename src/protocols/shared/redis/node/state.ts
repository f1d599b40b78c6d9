/** The state of Redis servers and their lock clients, and the commands between them. */
import type { Connections, Env, Millis, NodeId } from '#model/protocol.ts';

/** `client` and `grant` identify the key's owner for the observer and the user. Redis itself compares only `value`. */
export type Key = {
  readonly value: string;
  readonly client: NodeId;
  readonly grant: string;
  /** The expiry time on the wall clock of the master that set the key, or null if it never expires. */
  readonly expireAt: Millis | null;
};

export type Keys = { readonly [lock: string]: Key };

export interface KeyspaceDisk {
  readonly kind: 'server';
  readonly keys: Keys;
}

export interface KeyspaceState extends KeyspaceDisk {
  readonly env: Env;
  /** True if a change has been written but not yet synced to disk. */
  readonly unforced: boolean;
}

/** A `grant` such as `c1.3/2` is the second attempt of operation `c1.3`. `round` is echoed in the reply. */
type Named = { readonly lock: string; readonly grant: string; readonly round: number };

export type Command =
  /** SET NX PX, or SETNX if `ttl` is null. */
  | ({ readonly type: 'Set'; readonly value: string; readonly ttl: Millis | null } & Named)
  /** Scripts that compare the value, and then PEXPIRE or DEL. */
  | ({ readonly type: 'Extend'; readonly value: string; readonly ttl: Millis } & Named)
  | ({ readonly type: 'Unlock'; readonly value: string } & Named);

/** `master` is only set by a replica, which refuses every write. */
export type Reply = {
  readonly type: 'Reply';
  readonly of: Command['type'];
  readonly done: boolean;
  readonly master: NodeId | null;
} & Named;

export type RedisMessage = Command | Reply;

/** One command, sent to the servers either in parallel or one by one. */
export interface Round {
  readonly of: 'Set' | 'Extend';
  readonly number: number;
  readonly grant: string;
  /** The client's clock when the round began. */
  readonly sent: Millis;
  readonly agreed: number;
  readonly refused: number;
  /** In sequential mode, the server whose reply is awaited. */
  readonly awaited?: NodeId;
}

export interface LibraryState {
  /** The single server that the client contacts, or null if it contacts all of them, as in Redlock. */
  readonly master: NodeId | null;
  /** The rounds that are waiting for replies, by lock. */
  readonly rounds: { readonly [lock: string]: Round };
  readonly sentRounds: number;
  /** The number of tries in the current attempt. */
  readonly tries: number;
  /** The servers that have failed during the current search for the master, and why. */
  readonly searched?: { readonly [server: NodeId]: 'timeout' | 'replica' };
}

export const majorityOf = (servers: number): number => Math.floor(servers / 2) + 1;

/** All timers except `fsync` and `retry` belong to one lock, for example `expire:x`. */
export const REDIS_TIMERS = ['expire', 'fsync', 'answers', 'retry', 'extend', 'validity'] as const;
export type KeyTimer = 'fsync' | `expire:${string}`;
export type LibraryTimer = 'retry' | `${'answers' | 'extend' | 'validity'}:${string}`;

/** Redis uses TCP, so an unlock never overtakes its SET. Nothing here depends on a connection closing. */
export const IN_ORDER: Connections<unknown, unknown> = { channel: () => 'queue', peers: () => [], hasOnlyQueues: true };
