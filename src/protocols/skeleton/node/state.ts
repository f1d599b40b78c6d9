/** What a server of the skeleton remembers and says. */
import type { Env } from '#model/protocol.ts';
import type { ClientDurable, ClientState } from '#protocols/client/node/client.ts';
import type { ClientMessage } from '#protocols/client/node/wire.ts';

/** A type, so that it is Plain. */
export type Text = { readonly id: string; readonly text: string };

export interface ServerState {
  readonly kind: 'server';
  readonly env: Env;
  /** In the order in which they were delivered. */
  readonly delivered: readonly Text[];
}

/** Nothing is kept: a server that crashes begins anew. */
export interface ServerDurable {
  readonly kind: 'server';
}

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;
export type Message = ClientMessage | ({ readonly type: 'Tell' } & Text);

export type SkeletonRule = 'deliver-once';

export interface NoteParams {
  delivers: { id: string; text: string };
  'known-already': { id: string };
}
