/**
 * What the model checker needs to know about a plugin: the smallest useful cluster, what may happen to it, and which
 * differences between states can be ignored.
 */
import type { Observer, Property } from './property.ts';
import type { NodeId, RuleId } from './protocol.ts';
import type { Scenario } from './trace.ts';
import type { Moment, World } from './world.ts';

/** How often each kind of event may happen in one schedule. Other kinds are unlimited. */
export interface Bounds {
  /** The highest epoch that a node may reach. States beyond it are not explored. */
  readonly epochs: number;
  /** The number of timers that may fire. */
  readonly timeouts: number;
  /**
   * Server crashes. A crashed server may restart at any time, and each crash may lose any number of unsynced writes.
   */
  readonly crashes: number;
  /** Steps that are interrupted by a crash. */
  readonly tears: number;
  /** Lost messages. These add little, because a message can already be delayed forever. */
  readonly drops: number;
  readonly duplicates: number;
  /**
   * Link cuts, each of which isolates a server, splits the cluster in half or cuts one direction. Restoring links is
   * free.
   */
  readonly partitions: number;
  /** Client commands, taken in order from the setup. */
  readonly requests: number;
  /** The number of messages in flight at once. States with more are not explored. */
  readonly inflight: number;
}

export const NO_FAULTS: Bounds = {
  epochs: 2,
  timeouts: 0,
  crashes: 0,
  tears: 0,
  drops: 0,
  duplicates: 0,
  partitions: 0,
  requests: 0,
  inflight: 1_000,
};

/** A cluster to model-check. It is plain data, so that it can be sent to a worker. */
export interface Setup {
  readonly scenario: Scenario;
  /** The commands to send, in order. Any client may send each one. */
  readonly commands: readonly string[];
  /** The servers that clients contact: the current leaders, or a fixed list. */
  readonly asks: 'leaders' | readonly NodeId[];
  /**
   * The kinds of server timers that may fire (`votes:c1.3` has the kind `votes`). List only those that are needed for
   * progress.
   */
  readonly timers: readonly string[];
  /** Timers that do not count towards the bound, because they do not restart themselves. */
  readonly freeTimers: readonly string[];
  /** Kinds of clients' timers that may fire. */
  readonly clientTimers: readonly string[];
  readonly bounds: Bounds;
  /** The bounds were chosen as a whole, so `startingBounds` does not raise them. */
  readonly hasExactBounds?: true;
}

/**
 * The variant that is searched if the user chooses nothing. It finishes within about a million states, has rival leaders
 * or proposals where the protocol does, and would expose a missing safety rule.
 */
export const DEFAULT_VARIANT = 'default';

/** Another search that is worth running. `config` has the settings that set it apart, and is empty if its bounds do. */
export interface SearchVariant {
  readonly name: string;
  readonly config: Scenario['config'];
}

/** Field names here match fields at any depth in states, disks, messages and the observer's data. */
export interface SearchConfig<S = unknown, M = unknown, D = unknown, G = unknown> {
  /**
   * A `variant` argument is the name of one of these, or `DEFAULT_VARIANT`. Without one, the result is the setup that a
   * user's own bounds and settings are applied to.
   */
  readonly variants?: readonly SearchVariant[];
  /**
   * The smallest cluster that shows the effect of switching these rules off, or that exercises all rules if none is
   * off.
   */
  usual(off: readonly RuleId[], variant?: string): { readonly servers: number; readonly clients: number };
  /**
   * Returns a setup in which no safety property depends on time and nothing repeats automatically. Its settings and
   * commands may depend on which rules are off. For example, a rule about reads matters only if clients read.
   */
  setup(servers: number, clients: number, off: readonly RuleId[], variant?: string): Setup;
  /** Settings that the setup depends on, so that a search cannot change them. */
  readonly fixed?: readonly string[];
  /** Properties that model checking adds or replaces, with the observer that it uses. See `pluginForSearch`. */
  readonly extension?: {
    readonly observer: Observer<S, M, D, G>;
    readonly properties: readonly Property<S, M, D, G>[];
  };
  /** Sets of interchangeable nodes. Swapping two members of a set throughout a run gives another valid run. */
  symmetric(setup: Setup): readonly (readonly NodeId[])[];
  /** Fields that hold lists whose order does not matter. */
  readonly sets: readonly string[];
  /** Fields that hold epochs, of which only the relative order matters. */
  readonly epochs: readonly string[];
  /**
   * The `sometimes` properties that count as progress. Reaching one is enough. The default is the last such property.
   */
  readonly goals?: readonly string[];
  /** The highest epoch that a node knows of (1, 2, …), or 0. It is used to bound the search. */
  epochOf(state: S): number;
  /** Removes the parts of a state that nothing reads in this setup, so that more states become equal. */
  plainer?(state: S, setup: Setup): S;
  /** Replaces the observer with one that omits what only liveness properties need. */
  observe?(observed: G, moment: Moment<S, M, D>, was: World<S, M, D>): G;
  /** Removes observations that no safety property needs after the current moment. */
  forget?(observed: G): G;
}
