/** The verdicts, costs and results of one run at an event. This is one column of the comparison table. */
import { guaranteeOf, type Branch } from '#app/run/branch.ts';
import type { RunState } from '#app/state.ts';
import { resultsAt } from '#app/narration/verdicts/outcome-at.ts';
import { lostAt, verdictAt } from '#app/narration/verdicts/verdict.ts';
import { items } from '#base/sequence.ts';
import type { Operation } from '#checks/history.ts';
import { PROMISES } from '#checks/properties.ts';
import type { PropertyResult } from '#checks/property-states.ts';
import { lengthOf, waitsIn } from '#checks/summary/waits.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, OpId } from '#model/protocol.ts';
import { comparableIds } from './operation-ids.ts';
import { roundTrips } from './service.ts';

export type Position = Pick<RunState, 'branch' | 'cursor'>;

export interface Summary {
  readonly plugin: ProtocolPlugin;
  /** The names of the violated properties, including the consistency guarantee. */
  readonly violated: readonly string[];
  readonly results: readonly PropertyResult[];
  readonly linearizable: boolean | 'unknown';
  readonly lostWrites: readonly OpId[];
  readonly messages: number;
  readonly forcedWrites: number;
  /** Means over the successful operations, or null if there are none. */
  readonly roundTrips: number | null;
  readonly responseTime: Millis | null;
  readonly withoutService: Millis;
  readonly operations: readonly Operation[];
  /** The id under which an operation is compared with the other run's, or null if it is not compared. */
  readonly comparableId: (op: OpId) => OpId | null;
}

export function summaryAt({ branch, cursor }: Position, time: Millis): Summary {
  const operations = items(branch.histories[cursor]!.operations);
  const served = operations.filter(({ returned }) => returned?.outcome === 'ok');
  const { state } = verdictAt(branch, cursor);
  const { sent, forcedWrites } = branch.costs[cursor]!;
  const waits = waitsIn(branch.plugin.spec, branch.moments.slice(0, cursor + 1), time);
  return {
    plugin: branch.plugin,
    violated: violatedAt(branch, cursor),
    results: resultsAt(branch, cursor),
    linearizable: state === 'holds' || state === 'wrong' ? state === 'holds' : 'unknown',
    lostWrites: lostAt(branch, cursor),
    messages: sent,
    forcedWrites,
    roundTrips: mean(served.map((operation) => roundTrips(branch.moments, operation))),
    responseTime: mean(served.map(({ invoked, returned }) => returned!.at - invoked.at)),
    withoutService: waits.reduce((longest, wait) => Math.max(longest, lengthOf(wait)), 0),
    operations,
    comparableId: comparableIds(branch, cursor),
  };
}

export function violatedAt(branch: Branch, seq: number): readonly string[] {
  const properties = branch.checkStates[seq]!.violated.map(({ property }) => property);
  if (branch.promises[seq] === null) return properties;
  return [...properties, PROMISES[guaranteeOf(branch) === 'sequential' ? 'sequential' : 'linearizable']];
}

/** Returns the mean, rounded to one decimal place. */
function mean(values: readonly number[]): number | null {
  return values.length === 0 ? null : Math.round((10 * values.reduce((sum, one) => sum + one)) / values.length) / 10;
}
