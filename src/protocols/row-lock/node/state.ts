/** The state of the database and its clients, and the statements between them. */
import type { Env, Millis, NodeId, OpId } from '#model/protocol.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import type { ResourceDisk, ResourceMessage, ResourceRequest } from '#protocols/shared/locks/node/resource.ts';

export type Row = {
  /**
   * Null if the row is free. `attempt` is the value of the `owner` column, and `token` is the token with which it took
   * the row.
   */
  readonly owner: { readonly client: NodeId; readonly attempt: OpId; readonly token: number } | null;
  readonly token: number;
  /** Increases with every change, including renewals. */
  readonly version: number;
  /** The end of the lease, by the clock of the database or of the holder. */
  readonly until: Millis;
};

export const NO_ROW: Row = { owner: null, token: 0, version: 0, until: 0 };

export const grantOf = ({ attempt, token }: Pick<NonNullable<Row['owner']>, 'attempt' | 'token'>) =>
  `${attempt}/${token}`;

/** The first lock server is the database. Any others are unused. */
export const databaseOf = (cluster: Pick<Env, 'servers' | 'config'>): NodeId => lockServers(cluster)[0]!;

export interface DatabaseDisk {
  readonly kind: 'server';
  readonly rows: { readonly [lock: string]: Row };
  /** For each client, the number of the latest attempt that is known to have stopped asking for its lock. */
  readonly finished: { readonly [client: NodeId]: number };
  /** The protected data, when the protection is `transaction`. */
  readonly lists: ResourceDisk;
}

export interface DatabaseState extends DatabaseDisk {
  readonly env: Env;
  /** True while some asynchronous commits are only in memory. */
  readonly needsFlush: boolean;
}

export interface LibraryState {
  /** The version of another client's row when the `unchanged` timer was set. */
  readonly seen: number | null;
  /** True once that timer has fired. */
  readonly expired: boolean;
}

/** `sent` is the client's clock, which is echoed in the response. */
type Statement = { readonly lock: string; readonly attempt: OpId; readonly sent: Millis };

export type Request =
  | ({ readonly type: 'Select' } & Statement)
  /** The update may take the row from its owner if the row is still at `version`. */
  | ({ readonly type: 'Take'; readonly version: number | null } & Statement)
  | ({ readonly type: 'Renew'; readonly token: number } & Statement)
  | ({ readonly type: 'Release'; readonly token: number | null } & Statement);

export type Result = {
  readonly type: 'Result';
  readonly of: Request['type'];
  readonly updated: boolean;
  readonly row: Row;
  /** True if the lease has expired according to the database's clock. */
  readonly over: boolean;
} & Statement;

export type Message = Request | Result | { readonly type: 'Transaction'; readonly request: ResourceRequest };

export interface RowTypes {
  readonly server: DatabaseState;
  readonly disk: DatabaseDisk;
  readonly library: LibraryState;
  readonly message: Message;
}

export type DatabaseMessage = Message | ResourceMessage;

/** The `renew` and `lease` timers belong to one lock, for example `renew:x`. */
export const CLIENT_TIMERS = ['poll', 'unchanged', 'renew', 'lease'] as const;
export const ROW_TIMERS = [...CLIENT_TIMERS, 'flush'] as const;
export type RowTimer = 'poll' | 'unchanged' | `${'renew' | 'lease'}:${string}`;
