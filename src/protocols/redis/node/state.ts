/** What Redis servers and their clients keep for locks, and the commands between them. */
import type { Connections, Env, Millis, NodeId } from '#model/protocol.ts';

/** `client` and `grant` tell the observer and the reader whose key it is; Redis compares only `value`. */
export type Key = {
  readonly value: string;
  readonly client: NodeId;
  readonly grant: string;
  /** By the wall clock of the master that set it. null: it has no expiry. */
  readonly expireAt: Millis | null;
};

export type Keys = { readonly [lock: string]: Key };

export interface KeyspaceDisk {
  readonly kind: 'server';
  readonly keys: Keys;
}

export interface KeyspaceState extends KeyspaceDisk {
  readonly env: Env;
  /** Some change is written and not yet forced to disk. */
  readonly unforced: boolean;
}

/** `grant`: `c1.3/2` is the second try of the operation `c1.3`. `round` comes back with the reply. */
type Named = { readonly lock: string; readonly grant: string; readonly round: number };

export type Command =
  /** SET NX PX; `ttl` null: SETNX. */
  | ({ readonly type: 'Set'; readonly value: string; readonly ttl: Millis | null } & Named)
  /** Scripts that compare the value, and then PEXPIRE or DEL. */
  | ({ readonly type: 'Extend'; readonly value: string; readonly ttl: Millis } & Named)
  | ({ readonly type: 'Unlock'; readonly value: string } & Named);

/** `master`: only from a replica, which refuses every write. */
export type Reply = {
  readonly type: 'Reply';
  readonly of: Command['type'];
  readonly done: boolean;
  readonly master: NodeId | null;
} & Named;

export type RedisMessage = Command | Reply;

/** One command, sent to all servers in question at once or in turn. */
export interface Round {
  readonly of: 'Set' | 'Extend';
  readonly number: number;
  readonly grant: string;
  /** The first look at the clock. */
  readonly sent: Millis;
  readonly agreed: number;
  readonly refused: number;
  /** In turn: the server whose answer it waits for. */
  readonly awaited?: NodeId;
}

export interface LibraryState {
  /** The one server that it asks; null: it asks all, as Redlock does. */
  readonly master: NodeId | null;
  /** Those whose answers it waits for. */
  readonly rounds: { readonly [lock: string]: Round };
  readonly sentRounds: number;
  /** Of the attempt under way. */
  readonly tries: number;
}

export const majorityOf = (servers: number): number => Math.floor(servers / 2) + 1;

/** All but `fsync` and `retry` are about one lock: `expire:x`. */
export const REDIS_TIMERS = ['expire', 'fsync', 'answers', 'retry', 'extend', 'validity'] as const;
export type KeyTimer = 'fsync' | `expire:${string}`;
export type LibraryTimer = 'retry' | `${'answers' | 'extend' | 'validity'}:${string}`;

/** Redis speaks TCP, so an unlock never overtakes its SET; nothing here depends on a connection's end. */
export const IN_ORDER: Connections<unknown, unknown> = { channel: () => 'queue', peers: () => [] };
