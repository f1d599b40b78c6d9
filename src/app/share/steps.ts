/**
 * What the user did in a run, as they meant it. It is plain JSON, and a change replaces the value. The script says what
 * happened, and only the script is replayed or graded. Lines of the script that have no step get one by guessing.
 */
import type { NodeStatus } from '#model/ids.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Refusal } from '#model/refusal.ts';
import type { Scenario } from '#model/trace.ts';

export interface Steps {
  readonly list: readonly PlacedStep[];
  /** The scenario as the user opened or wrote it. It is absent if that is the run's own scenario. */
  readonly start?: Scenario | undefined;
  /** What turns the start into the run's own scenario. */
  readonly cluster?: Cluster | undefined;
  /** The lines of the start's plan that were left out of this run, or have a note. `line` counts from 0. */
  readonly plan?: readonly (Outcome & { readonly line: number })[] | undefined;
}

/** The names of the nodes, and their sites if they have any. */
export type Layout = Pick<Scenario, 'servers' | 'clients' | 'sites'>;

/** A cluster, described by how it differs from the start's. `resize` builds it. */
export interface Cluster {
  /** It applies first, so the size and the settings refer to its nodes. */
  readonly layout?: Layout | undefined;
  /** The number of servers, without the spare ones. */
  readonly size?: number | undefined;
  /** Changed settings, which the size may adapt. */
  readonly settings?: Scenario['config'] | undefined;
  /** The settings that were changed after the size, and apply as they are. */
  readonly overrides?: Scenario['config'] | undefined;
  readonly off?: Scenario['off'] | undefined;
}

export interface Outcome {
  readonly miss?: Miss | undefined;
  readonly notes?: readonly StepNote[] | undefined;
  /** What the message contained that a missed step acts on (see `contentOf`). Its id may now be another message's. */
  readonly message?: string | undefined;
}

/** A step in the cluster in which it was made, with its outcome there. Only an edit of the steps changes it. */
export interface MadeStep extends Outcome {
  readonly at: Millis;
  /**
   * Choices such as `crash leader`, or the buttons `heal all`, `isolate n3`, `reconnect n3` and `lose messages n3`. A step
   * on a site names it, as in `crash zone:Dublin`, so a button must pass that one choice to `Lab.choose` unresolved.
   */
  readonly lines: readonly string[];
  /** It gives the names and the time their meaning. It is absent for the start's cluster. */
  readonly cluster?: Cluster | undefined;
  /** The number of the step's first event, if it came before another event that was due. */
  readonly event?: number | undefined;
  /** Set if that other event was due in an earlier millisecond, as can happen in a recording. */
  readonly holdsUp?: true | undefined;
}

/** A step, and what became of it in this run: `events` lines of the script, which follow event `seq`. */
export interface PlacedStep extends Outcome {
  readonly made: MadeStep;
  readonly at: Millis;
  readonly seq: number;
  readonly events: number;
}

/** The line for a press of Heal, which repairs whatever is broken when it runs. */
export const HEAL_ALL = 'heal all';

/** Why a step could not be repeated. */
export type Miss =
  | Refusal
  /** No server of the resized cluster has the role that this one had. */
  | { readonly kind: 'no-part'; readonly node: NodeId }
  | { readonly kind: 'no-split' }
  | { readonly kind: 'no-message' }
  | { readonly kind: 'not-understood' };

/** How a repeated step differs from the one that the user made. Each note describes the new run. */
export type StepNote =
  | { readonly kind: 'waited'; readonly by: Millis; readonly source: 'plan' | 'user' }
  | { readonly kind: 'role'; readonly node: NodeId; readonly leads: boolean }
  | { readonly kind: 'status'; readonly node: NodeId; readonly status: NodeStatus }
  /** The server's side of a partition has gained or lost the majority. It has `size` of the `total` servers. */
  | { readonly kind: 'side'; readonly node: NodeId; readonly size: number; readonly total: number }
  /** The same for the leader's side after the step. */
  | { readonly kind: 'leader-side'; readonly node: NodeId; readonly size: number; readonly total: number }
  /** The step splits the cluster differently. `sizes` are the sides after it, largest first. */
  | { readonly kind: 'split'; readonly sizes: readonly number[] }
  | { readonly kind: 'leaderless' }
  /** A fault of all links of a server now affects only the link to one other server. */
  | { readonly kind: 'one-link' }
  /** A fault of all links of a server now affects the links of several. */
  | { readonly kind: 'several-servers' }
  | { readonly kind: 'keys'; readonly servers: number };

/** The steps of a branch that ends at event `seq`. */
export function stepsUntil(steps: Steps | undefined, seq: number): Steps | undefined {
  const list = steps?.list.filter((step) => step.seq + step.events <= seq) ?? [];
  return steps === undefined || list.length === steps.list.length ? steps : { ...steps, list };
}

/** Appends a click, or adds a further choice to the last one if it `joins` that. */
export function withClick(
  steps: Steps | undefined,
  line: string,
  { at, seq, events }: Pick<PlacedStep, 'at' | 'seq' | 'events'>,
  joins = false,
): Steps {
  const { list = [], cluster } = steps ?? {};
  const last = list.at(-1);
  const isHeal = line === HEAL_ALL;
  const isNext = last?.at === at && last.seq + last.events === seq && last.made.cluster === cluster && !last.miss;
  if (!joins || !isNext || isHeal !== (last.made.lines[0] === HEAL_ALL))
    return { ...steps, list: [...list, { made: { at, lines: [line], ...(cluster && { cluster }) }, at, seq, events }] };
  const lines = isHeal ? [line] : [...last.made.lines, line];
  return { ...steps, list: list.with(-1, { ...last, made: { ...last.made, lines }, events: last.events + events }) };
}
