/** The properties that are checked in a run, and the rules of a protocol that they depend on. */
import type { Params, RuleId } from './protocol.ts';
import type { Scenario } from './trace.ts';
import type { Moment, World } from './world.ts';

/** What properties remember of the past: a fold over moments, itself immutable, so that any moment can be checked again. */
export interface Observer<S = unknown, M = unknown, D = unknown, G = unknown> {
  initial(scenario: Scenario): G;
  observe(observed: G, moment: Moment<S, M, D>, was: World<S, M, D>): G;
}

/**
 * A safety claim of the paper. Checked at every moment, after the observer has seen it; may compare with the world
 * before. By induction a property need only look at what changed. null: nothing to say; for `always`: the terms of the
 * violation (nodes, terms, indices); for `sometimes`: the terms of the sighting that the run is expected to have.
 */
export interface Property<S = unknown, M = unknown, D = unknown, G = unknown> {
  readonly name: string;
  readonly kind: 'always' | 'sometimes';
  /** 'Raft §5.2, Election Safety' */
  readonly source: string;
  /**
   * The moments in which its result may change; in others it is not checked. facts: a node claims one; disks: that, or
   * the acting node has another disk than before; states: that, or another state in memory.
   */
  readonly of?: 'moments' | 'facts' | 'disks' | 'states';
  /**
   * It limits how long something takes, or forbids something while there are no faults. A search, in which time stands
   * still, cannot check it.
   */
  readonly timed?: true;
  /** It checks what clients are promised (see `ProtocolPlugin.guarantee`). */
  readonly promise?: 'convergent';
  /** It is about all transactions of a run together: `checks/transactions` checks it by that consistency model. */
  readonly isolation?: { readonly workload: 'list-append' | 'rw-register'; readonly model: string };
  /**
   * Whether there is anything in a moment for it to check: a property about reads has nothing to say while nobody reads. Absent:
   * whatever changes what it looks at (see `of`).
   */
  appliesTo?(moment: Moment<S, M, D>, was: World<S, M, D>, observed: G): boolean;
  /** False: by what is observed it has nothing to say; it is not asked until something else is observed. Absent: it may always have. */
  waits?(observed: G): boolean;
  /** It has not held, after a fault under which it is not promised: that is said, and is no violation. */
  excused?(observed: G): boolean;
  check(moment: Moment<S, M, D>, was: World<S, M, D>, observed: G): Params | null;
}

/** A safety rule that a scenario may switch off, to see what breaks. */
export interface Rule {
  readonly id: RuleId;
  readonly source: string;
  /** The names of the properties that guard it, most significant first. */
  readonly guards: readonly string[];
  /** The first format of links and files that knows it: runs that were saved in an older one go on without the rule. */
  readonly since?: number;
}
