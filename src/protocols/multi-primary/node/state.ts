/** A server's state, its disk and its messages. */
import { EMPTY_TABLE, type KeyTable } from '#base/key-table.ts';
import type { Table } from '#base/table.ts';
import type { Env } from '#model/protocol.ts';
import type { ClientDurable, ClientState } from '#protocols/shared/client/node/client.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import type { Copy } from './copy.ts';
import type { Vector } from './vector.ts';

export interface ServerDurable {
  readonly kind: 'server';
  readonly store: KeyTable<Copy>;
  /** The sequence number of each client's latest write at this server, so that a duplicated request is ignored. */
  readonly lastRequests: Table<number>;
}

export interface ServerState extends ServerDurable {
  readonly env: Env;
  /** The server's name in version vectors and counters until its next restart. */
  readonly actor: string;
  /** The index in `env.servers` of the server that anti-entropy contacted last. */
  readonly lastPeer: number;
}

export const EMPTY_DISK: ServerDurable = { kind: 'server', store: EMPTY_TABLE, lastRequests: {} };

export type ServerMessage =
  | { readonly type: 'Replicate'; readonly key: string; readonly copy: Copy }
  | { readonly type: 'SyncRequest'; readonly vectors: KeyTable<Vector> }
  | { readonly type: 'SyncResponse'; readonly copies: Table<Copy> };

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;
export type Message = ClientMessage | ServerMessage;

export const TIMERS = ['sync'] as const;
export type TimerName = (typeof TIMERS)[number];
