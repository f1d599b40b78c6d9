/**
 * One line of history from the start of a run, with a column for each kind of per-moment data. Columns are append-only
 * and written only by the run, except that `whole-run.ts` fills in client history results. Other code must read them
 * only up to the state's `length`.
 */
import { countWhile } from '#base/binary-search.ts';
import { guardMemory } from '#base/memory-guard.ts';
import { appendChecked, firstColumns, type CheckedRun } from '#checks/checked-run.ts';
import { unexcusedException } from '#checks/properties.ts';
import { NO_COSTS, addCosts, type Costs } from '#checks/tally.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { initialMoment } from '#kernel/kernel.ts';
import { clockScheduler, type Next } from '#kernel/schedule.ts';
import { clientsIn } from '#model/clients.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Guarantee } from '#model/spec.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import type { Origin } from '#app/share/origin.ts';
import { stepsUntil, type Steps } from '#app/share/steps.ts';
import { randomId } from './random-id.ts';

export type BranchId = number;

export interface Branch extends CheckedRun {
  readonly id: BranchId;
  /** Branches with a common beginning have the same one. Starting again or editing a step gives a new one. */
  readonly runId: string;
  /** The text of the choice that created the branch. Empty for the first branch. */
  readonly name: string;
  /** The branch that this one forked from. They share all moments up to and including `seq`. */
  readonly parent: { readonly branch: BranchId; readonly seq: number } | null;
  /** Present if the rest of the plan was cancelled. The rounds still tell the run as that scenario. */
  readonly wholePlan?: Scenario['plan'];
  /** Present if the run begins at a checkpoint of a measured run. */
  readonly origin?: Origin | undefined;
  /** The manual choices, in order. */
  readonly script: Scripted[];
  /** What the user meant by them. A click replaces the value. */
  steps?: Steps | undefined;
  readonly costs: Costs[];
}

export function firstBranch(general: ProtocolPlugin, scenario: Scenario, origin?: Origin): Branch {
  const plugin = pluginFor(general, scenario);
  const first = initialMoment(origin?.world ?? initialWorld(plugin.protocol, scenario));
  return {
    id: 1,
    runId: randomId(),
    name: '',
    parent: null,
    plugin,
    scenario,
    origin,
    script: [],
    ...firstColumns({ plugin, scenario }, first, origin?.checkState),
    costs: [NO_COSTS],
  };
}

/** For each event that was repeated with the current code, the event of the old recording that it stands for. */
export const recordedEvents = new WeakMap<Moment, Moment>();

/** Returns the old recording's event for a repeated one, and any other event itself. */
export function asRecorded(moment: Moment): Moment {
  return recordedEvents.get(moment) ?? moment;
}

/** Returns a branch that shares everything up to `seq` and has its own columns after that. */
export function forked(branch: Branch, id: BranchId, name: string, seq: number): Branch {
  return { ...cutAfter(branch, seq), id, name, parent: { branch: branch.id, seq } };
}

/** Returns a copy of the branch that ends at `seq`. */
export function cutAfter(branch: Branch, seq: number): Branch {
  const script = branch.script.filter(([at]) => at < seq);
  return { ...sliceBranch(branch, 0, seq + 1), script, steps: stepsUntil(branch.steps, seq) };
}

/** Returns a copy of the branch whose columns have only the entries from `start` to before `end`. */
export function sliceBranch(branch: Branch, start: number, end?: number): Branch {
  return {
    ...branch,
    moments: branch.moments.slice(start, end),
    checkStates: branch.checkStates.slice(start, end),
    histories: branch.histories.slice(start, end),
    writes: branch.writes.slice(start, end),
    monitors: branch.monitors.slice(start, end),
    promises: branch.promises.slice(start, end),
    costs: branch.costs.slice(start, end),
  };
}

/**
 * Appends a moment and checks it. Returns true if it newly violates a property or the consistency guarantee. Guarantees
 * weaker than linearizability are checked separately (see `checkers/guarantee.ts`).
 */
export function extend(branch: Branch, moment: Moment): boolean {
  guardMemory();
  const violated = appendChecked(branch, moment);
  branch.costs.push(addCosts(branch.costs.at(-1)!, moment));
  return violated;
}

/** The clients that exist at a moment, by default the branch's latest. */
export function clientsOf({ moments, scenario }: Branch, seq = moments.length - 1): readonly NodeId[] {
  return clientsIn(moments[seq]!.world, scenario);
}

/** Returns the run's consistency guarantee, or null if there is none to check. */
export function guaranteeOf({ plugin, scenario }: Pick<Branch, 'plugin' | 'scenario'>): Guarantee | null {
  return plugin.guarantee(scenario);
}

/** True if a property or the consistency guarantee is violated at this moment. */
export function violatedAt(branch: Branch, seq: number): boolean {
  const checkState = branch.checkStates[seq]!;
  return checkState.violated.length > 0 || unexcusedException(checkState) !== null || branch.promises[seq] !== null;
}

/** True if a violation first appears at this moment. If `property` is given, only that one counts. */
export function violatesAt(branch: Branch, seq: number, property: string | null): boolean {
  if (property === null) return firstViolation(branch, seq - 1, seq) !== null;
  const { checkStates } = branch;
  return checkStates[seq]!.violated.slice(checkStates[seq - 1]!.violated.length).some(
    (verdict) => verdict.property === property,
  );
}

/** Returns the first moment in (`after`, `upTo`] with a new violation, or null. */
export function firstViolation(branch: Branch, after: number, upTo: number): number | null {
  const { checkStates, promises } = branch;
  const property = checkStates[upTo]!.violated[checkStates[after]!.violated.length]?.seq ?? Infinity;
  const promise = promises[after] === null ? (promises[upTo] ?? Infinity) : Infinity;
  const thrownAt = unexcusedException(checkStates[upTo]!)?.seq ?? Infinity;
  const exception = thrownAt > after ? thrownAt : Infinity;
  const first = Math.min(property, promise, exception);
  return first === Infinity ? null : first;
}

/** The last moment at or after `from` that has happened by virtual time `until`. */
export function latestAt(branch: Branch, until: Millis, from = 0): number {
  const { moments } = branch;
  return from + countWhile(moments.length - 1 - from, (at) => moments[from + 1 + at]!.world.now <= until);
}

/** At most this many events are computed in search of the next stop. */
export const LOOK_AHEAD = 1_000;

/** Finds the next or previous stopping point among a branch's existing moments, or null if there is none. */
export interface Stops {
  /** Replaces `LOOK_AHEAD`. */
  readonly mostEvents?: number;
  after(this: void, branch: Branch, seq: number): number | null;
  before(this: void, branch: Branch, seq: number): number | null;
}

/** Returns an id that none of these branches uses. */
export function nextBranchId(branches: readonly Branch[]): BranchId {
  return 1 + Math.max(...branches.map(({ id }) => id));
}

/** Whether the servers are external programs, in which case the kernel cannot extend the run on its own. */
export function isAttached({ plugin }: Pick<Branch, 'plugin'>): boolean {
  return plugin.protocol.attached !== undefined;
}

/** Returns the event that the scheduler would run next. */
export function upcoming(branch: Branch): Next | null {
  const { world } = branch.moments.at(-1)!;
  const next = isAttached(branch) ? null : clockScheduler(branch.scenario)(world);
  // An overdue event, such as a timer of a node that was paused, happens now.
  return next && [Math.max(next[0], world.now), next[1]];
}

/** Returns the position after one step, which may be outside the branch. */
export function stepFrom({ moments, plugin }: Branch, cursor: number, direction: 1 | -1): number {
  return plugin.stepFrom?.(moments, cursor, direction) ?? cursor + direction;
}

/**
 * Returns the status of a moment while paused. `hasEnded` means that playback found no further events, which takes
 * priority over a violation.
 */
export function restingStatus(branch: Branch, cursor: number, hasEnded = false): 'violated' | 'stuck' | 'paused' {
  const isViolated = violatedAt(branch, cursor);
  const isEnd = hasEnded || (!isViolated && cursor === branch.moments.length - 1 && upcoming(branch) === null);
  // Programs may write at any time.
  return isEnd && !isAttached(branch) ? 'stuck' : isViolated ? 'violated' : 'paused';
}

export function propertyViolatedBy({ scenarios }: ProtocolPlugin, scenarioId: string | null): string | null {
  return scenarios.find(({ id }) => id === scenarioId)?.violates ?? null;
}

/** False if the clients are load generators whose requests are counted instead of being recorded as operations. */
export function keepsHistory({ plugin }: Pick<Branch, 'plugin'>): boolean {
  return plugin.measurable === undefined || plugin.spec !== null;
}
