/**
 * What an exhaustive search must know of a plugin: the smallest cluster worth searching, what may happen to it, and
 * which differences between two of its states make none.
 */
import type { NodeId, RuleId } from './protocol.ts';
import type { Scenario } from './trace.ts';
import type { Moment, World } from './world.ts';

/** How often each kind of thing may happen in one schedule. Whatever is not named here is free. */
export interface Bounds {
  /** The highest epoch that a node may come to know of: states beyond it are not entered. */
  readonly epochs: number;
  /** Timers that fire. */
  readonly timeouts: number;
  /** Of servers; they may restart at any time. With each, every number of unsynced writes may be lost. */
  readonly crashes: number;
  /** Steps that a crash tears in the middle. */
  readonly tears: number;
  /** Messages that are lost. A message that never arrives is one that is late for ever, so that this adds little. */
  readonly drops: number;
  readonly duplicates: number;
  /** Cuts of links: a server alone, two halves, one direction. Mending is free. */
  readonly partitions: number;
  /** Commands of clients, in the order in which the setup has them. */
  readonly requests: number;
  /** Messages in flight at a time: states with more are not entered. */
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

/** A cluster to be searched. Plain data, so that it can be sent to a worker. */
export interface Setup {
  readonly scenario: Scenario;
  /** What clients ask, in this order, each by whichever client. */
  readonly commands: readonly string[];
  /** Whom clients ask: servers that lead, or these. */
  readonly asks: 'leaders' | readonly NodeId[];
  /** Kinds of servers' timers that may fire (`votes:c1.3` is of the kind `votes`): those without which nothing new happens. */
  readonly timers: readonly string[];
  /** Kinds that fire at no cost, for they do not come again by themselves. */
  readonly freeTimers: readonly string[];
  /** Kinds of clients' timers that may fire. */
  readonly clientTimers: readonly string[];
  readonly bounds: Bounds;
}

/**
 * What a search begins with where nobody says otherwise: at least one command and one crash, or many properties have nothing to
 * check. Where a rule is off, what its violation needs is enough.
 */
export function startingBounds({ bounds, scenario: { off } }: Setup): Bounds {
  const { crashes, requests } = bounds;
  return off.length > 0 ? bounds : { ...bounds, crashes: Math.max(1, crashes), requests: Math.max(1, requests) };
}

/** Names of fields mean fields anywhere in states, disks, messages and observations. */
export interface SearchConfig<S = unknown, M = unknown, D = unknown, G = unknown> {
  /** Settings that deserve a search of their own, too. `variant` is the place of one of them; without it the plugin's usual ones. */
  readonly variants?: readonly Scenario['config'][];
  /** The smallest cluster in which the lack of these rules can be seen, or, if none is off, all of them at work. */
  usual(off: readonly RuleId[], variant?: number): { readonly servers: number; readonly clients: number };
  /**
   * Settings under which time matters to no safety property and nothing repeats by itself. Which rules are off may decide on
   * settings and commands: without reads nobody misses the rules of reads.
   */
  setup(servers: number, clients: number, off: readonly RuleId[], variant?: number): Setup;
  /** Sets of nodes of which none is special: exchanging two of a set throughout a run gives another run. */
  symmetric(setup: Setup): readonly (readonly NodeId[])[];
  /** Fields whose lists are sets: nobody reads their order. */
  readonly sets: readonly string[];
  /** Fields whose numbers are epochs: only their order matters. */
  readonly epochs: readonly string[];
  /** What should happen in the end: properties of the kind `sometimes`, one of which is enough. Absent: the last of them. */
  readonly goals?: readonly string[];
  /** The highest epoch that a node knows of (1, 2, …), to bound a search by; 0: none. */
  epochOf(state: S): number;
  /** The same without what nothing reads in such a cluster: two states that become equal are one. */
  plainer?(state: S, setup: Setup): S;
  /** What the observer remembers, but for what properties of liveness alone read. */
  observe?(observed: G, moment: Moment<S, M, D>, was: World<S, M, D>): G;
  /** What was observed, without what properties of safety never ask for once the moment is over. */
  forget?(observed: G): G;
}
