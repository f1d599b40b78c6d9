/** The state of a router. Nothing is stored on disk. */
import type { SortedMap } from '#base/sorted-map.ts';
import type { Draft, Env, Millis, NodeId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/kit/node/turn.ts';
import type { LoadRequest } from '#protocols/load/node/wire.ts';
import type { Layout } from './layout.ts';
import type { StoreNotes } from './notes.ts';
import type { Call, Message, Operation } from './wire.ts';

/** A user's request, and the call that the router is making for it. */
export interface Job {
  readonly from: NodeId;
  readonly request: LoadRequest<Operation>;
  readonly call: Call;
  /** Where the call was last sent. */
  readonly shard: number;
  readonly to: NodeId;
  readonly sends: number;
  /** The sends that may have been executed. While there are none, an error can tell the user that nothing happened. */
  readonly inDoubt: number;
  /** It waits either for a reply or for the end of a pause, until `due`. */
  readonly isPaused: boolean;
  readonly due: Millis;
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
  /** The retry budget, in hundredths of a retry. */
  readonly tokens: number;
  readonly isTimerSet: boolean;
}

/** Listing the fields is faster than a spread. */
function draftOf(state: RouterState): Draft<RouterState> {
  const { kind, role, env, tag, jobs, layout, loads, leaders, avoided, tokens, isTimerSet } = state;
  return { kind, role, env, tag, jobs, layout, loads, leaders, avoided, tokens, isTimerSet };
}

export class RouterTurn extends NamedTurn<RouterState, Message, never, StoreNotes, 'resend'> {
  constructor(state: RouterState, clock: Millis) {
    super(state, clock, draftOf(state));
  }
}
