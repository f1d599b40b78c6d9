/** The state of a router. Nothing is stored on disk. */
import type { SortedMap } from '#base/sorted-map.ts';
import type { Draft, Env, Millis, NodeId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import type { LoadRequest } from '#protocols/shared/load/node/wire.ts';
import type { Layout } from './layout.ts';
import type { StoreClaims, StoreNotes } from './notes.ts';
import type { Call, Item, KeyCommand, Message, Operation } from './wire.ts';

/** A user's request, and the call that the router is making for it. */
export interface Job {
  readonly from: NodeId;
  readonly request: LoadRequest<Operation>;
  readonly call: Call<KeyCommand>;
  /** Where the call was last sent. */
  readonly shard: number;
  readonly to: NodeId;
  readonly sends: number;
  /** The sends that may have been executed. While there are none, an error can tell the user that nothing happened. */
  readonly inDoubt: number;
  /** It waits either for a reply or for the end of a pause, until `due`. */
  readonly isPaused: boolean;
  readonly due: Millis;
  /** Set once its user has stopped waiting. It is then neither resent nor answered. */
  readonly isAbandoned?: true;
  /** Present while it waits for the calls for a file's chunks. `item` is the file that was read, or null for a write. */
  readonly file?: { readonly item: Item | null; readonly pending: number; readonly generation: number | null };
}

export interface RouterState {
  readonly kind: 'server';
  readonly role: 'router';
  readonly env: Env;
  /** The tag of the latest call. */
  readonly tag: number;
  /** By the tag of their calls. */
  readonly jobs: SortedMap<Job>;
  /** The latest layout that it has heard of. */
  readonly layout: Layout;
  /** With a directory, the calls per slot since the monitor's last ping. */
  readonly loads: readonly number[];
  /** The node that it takes for the leader of each shard. */
  readonly leaders: readonly NodeId[];
  /** Until when reads avoid a copy or a cache that did not reply. */
  readonly avoided: { readonly [node: NodeId]: Millis };
  /** Since when each shard has answered nothing but `overloaded`, or null. */
  readonly refusedSince: readonly (Millis | null)[];
  /** Since when it has been looking for each shard's leader, or null. */
  readonly searchingSince: readonly (Millis | null)[];
  /** The retry budget, in hundredths of a retry. */
  readonly tokens: number;
  readonly isTimerSet: boolean;
  /** The chunks that it has put, and those of them that their shard already had. */
  readonly chunksPut: number;
  readonly duplicateChunks: number;
}

/** Listing the fields is faster than a spread. */
function draftOf(state: RouterState): Draft<RouterState> {
  const {
    kind,
    role,
    env,
    tag,
    jobs,
    layout,
    loads,
    leaders,
    avoided,
    refusedSince,
    searchingSince,
    tokens,
    isTimerSet,
    chunksPut,
    duplicateChunks,
  } = state;
  return {
    kind,
    role,
    env,
    tag,
    jobs,
    layout,
    loads,
    leaders,
    avoided,
    refusedSince,
    searchingSince,
    tokens,
    isTimerSet,
    chunksPut,
    duplicateChunks,
  };
}

export class RouterTurn extends NamedTurn<RouterState, Message, never, StoreNotes, 'resend', StoreClaims> {
  constructor(state: RouterState, clock: Millis) {
    super(state, clock, draftOf(state));
  }
}
