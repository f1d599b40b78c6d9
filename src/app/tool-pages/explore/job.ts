/** The UI's view of a background search: its request, progress and findings. */
import type { Unguaranteed } from '#checks/search-states.ts';
import type { LivenessAnswer } from '#checks/explore/plugin/liveness.ts';
import type { Progress } from '#checks/explore/search.ts';
import type { Shape } from '#checks/fuzz/shape.ts';
import type { AuditTally } from '#checks/fuzz/tally.ts';
import type { Property } from '#model/property.ts';
import type { RuleId, Params } from '#model/protocol.ts';
import type { Setup } from '#model/search-config.ts';
import type { StateGraph } from './graph.ts';
import type { Trace } from '#model/trace.ts';

export const ORDERS = ['breadth', 'depth', 'random'] as const;
export type Order = (typeof ORDERS)[number];

export type SearchRequest =
  | {
      readonly kind: 'explore';
      readonly protocol: string;
      readonly setup: Setup;
      /** The variant that the setup is based on. */
      readonly variant?: string;
      readonly order: Order;
      readonly symmetry: boolean;
      readonly workers: number;
    }
  | {
      readonly kind: 'fuzz';
      readonly protocol: string;
      readonly off: readonly RuleId[];
      readonly seed: number;
      readonly workers: number;
      /** Null if everything is chosen randomly from the seeds. */
      readonly shape: Shape | null;
    };

/** The progress of an exhaustive search. */
export interface ExploreFigures extends Pick<Progress, 'distinct' | 'generated' | 'depth' | 'frontier' | 'bytes'> {
  readonly kind: 'explore';
  /** True if every state within the bounds has been visited. */
  readonly complete: boolean;
}

/** The progress of random testing. */
export interface FuzzFigures {
  readonly kind: 'fuzz';
  readonly runs: number;
  readonly events: number;
  /** The total virtual time of all runs, in ms. */
  readonly simulated: number;
  readonly audit?: AuditTally;
}

/** A violated property, and a run that violates it. */
export interface Finding {
  readonly property: string;
  /** The parameters for the violation's message. */
  readonly params: Params;
  readonly trace: Trace;
  /** The number of events up to the violation. */
  readonly events: number;
  /** The number of choices that the default scheduler would not have made. */
  readonly choices: number;
  /** True while the run is still being shrunk. */
  readonly shrinking: boolean;
  /** Set if shrinking was stopped or failed, so that `trace` is the whole random test. */
  readonly isUnshrunk?: true;
  /** The seed of the random test. */
  readonly seed?: number;
}

/** `early` is true if timers could fire at any time, rather than only when nothing else could happen. */
export interface LivenessResult extends LivenessAnswer {
  readonly early: boolean;
}

export interface Job {
  readonly request: SearchRequest;
  readonly status: 'running' | 'paused' | 'done' | 'stopped' | 'failed';
  /** Why the job failed, as a clause, or null. Earlier findings are kept. */
  readonly why: string | null;
  /** True if the job ran out of memory. */
  readonly full: boolean;
  /** Elapsed real seconds, excluding pauses. */
  readonly seconds: number;
  readonly figures: ExploreFigures | FuzzFigures;
  /** Distinct states or events per second, measured over about the last second. */
  readonly perSecond: number;
  /** How many times each note was emitted. */
  readonly coverage: { readonly [note: string]: number };
  /** The `sometimes` properties that were observed. */
  readonly sighted: readonly string[];
  /** The properties that failed in some run without being guaranteed. */
  readonly unguaranteed: readonly Unguaranteed[];
  /**
   * For each required property, the number of cases that it checked, or true if only known to be nonzero. Missing
   * properties had none.
   */
  readonly cases: { readonly [property: string]: number | true };
  readonly finding: Finding | null;
  /** The state graph, once requested. `why` explains why it cannot be drawn. */
  readonly graph: StateGraph | 'drawing' | { readonly why: string } | null;
  /** The result of the liveness check, once requested. */
  readonly forever: LivenessResult | 'asking' | { readonly why: string } | null;
}

export function isActive(job: Job | null): boolean {
  return job?.status === 'running' || job?.status === 'paused';
}

/** Only a breadth-first search that was not cut short has ruled out every shorter schedule. */
export function foundShortest({ request, status, full }: Job): boolean {
  return request.kind === 'explore' && request.order === 'breadth' && status === 'done' && !full;
}

/** The workers of a job. */
export interface RunningSearch {
  pause(): void;
  resume(): void;
  /** Stops the search. No updates follow. */
  stop(): void;
}

/** An exhaustive search does not model time, so it skips timed properties. */
export function isTried({ timed }: Property, kind: SearchRequest['kind']): boolean {
  return kind === 'fuzz' || timed !== true;
}
