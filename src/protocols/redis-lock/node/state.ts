/** The state of a Redis master and its replicas, and the messages between them. */
import type { Env, NodeId, Setting } from '#model/protocol.ts';
import { REDIS_SETTINGS } from '#protocols/shared/redis/node/settings.ts';
import {
  REDIS_TIMERS,
  type Command,
  type Key,
  type Keys,
  type KeyspaceDisk,
  type KeyspaceState,
  type LibraryState,
  type RedisMessage,
} from '#protocols/shared/redis/node/state.ts';

export const SETTINGS = [
  ...REDIS_SETTINGS,
  { key: 'wallClock', kind: 'switch', value: true },
  { key: 'waitReplicas', kind: 'number', value: 0, min: 0, max: 7, unit: '', later: { since: 4, before: 0 } },
  { key: 'retryExtensions', kind: 'switch', value: true, later: { since: 6, before: false }, forOldRuns: true },
] as const satisfies readonly Setting[];

export const usesWallClock = ({ config }: Pick<Env, 'config'>): boolean => config['wallClock'] === true;

/** How many replicas must acknowledge a key before its client gets a reply, as with the command WAIT. */
export const waitReplicas = ({ config }: Pick<Env, 'config'>): number => config['waitReplicas'] as number;

export const TIMERS = [...REDIS_TIMERS, 'ping'] as const;

/** A position in a master's replication stream. */
export type Position = {
  /** Counts promotions, like Sentinel's configuration epoch. If there are two masters, the later one wins. */
  readonly epoch: number;
  /** The Redis replication ID, which changes whenever a master restarts or is promoted. */
  readonly stream: string;
  /** Counts changes, whereas Redis counts bytes. */
  readonly offset: number;
};

export interface ServerDisk extends KeyspaceDisk, Position {
  /** The master that this server replicates, or its own ID if it is the master. */
  readonly master: NodeId;
  /** The number of replication streams that this server has started. */
  readonly streams: number;
}

/** A command that the master has executed at `offset`, and whose reply waits for replicas. */
export interface Unconfirmed {
  readonly client: NodeId;
  readonly command: Command;
  readonly offset: number;
  readonly replicas: readonly NodeId[];
}

export interface ServerState extends ServerDisk, KeyspaceState {
  /** The unacknowledged commands, by lock. A later change to the key discards the reply. */
  readonly unconfirmed: { readonly [lock: string]: Unconfirmed };
}

export const isMaster = ({ master, env }: ServerState): boolean => master === env.self;

export type FromMaster =
  /** A null `key` replicates a DEL. */
  | ({ readonly type: 'Replicate'; readonly lock: string; readonly key: Key | null } & Position)
  | ({ readonly type: 'Ping' } & Position)
  | ({ readonly type: 'FullSync'; readonly keys: Keys } & Position);

export type Message = RedisMessage | FromMaster | { readonly type: 'Sync' } | ({ readonly type: 'Ack' } & Position);

export interface RedisLockTypes {
  readonly server: ServerState;
  readonly disk: ServerDisk;
  readonly library: LibraryState;
  readonly message: Message;
}
