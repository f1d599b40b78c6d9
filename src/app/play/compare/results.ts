/** What each concluded run did, and how the requests of two runs correspond. */
import { valueText } from '#app/site/exports/events.ts';
import type { Operation } from '#checks/history.ts';
import type { Conclusion } from '#model/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import { resultValue } from './meanings.ts';
import type { Pair } from './pair.ts';
import { contrastStrings, type Fate } from './strings/en-contrast.ts';
import type { Summary } from './summary.ts';

export interface End {
  readonly conclusion: Conclusion;
  readonly running: readonly NodeId[];
  /** True only if the outlook says so. A cluster that is not known to have halted may still have. */
  readonly canProgress: boolean;
  /** Why the cluster can make no progress, or null if nothing is known to stop it. */
  readonly halt: string | null;
}

export interface Result extends Summary, End {
  readonly sighted: readonly string[];
  /** Two protocols number and space their traffic differently, so its requests cannot be paired. */
  readonly pairable: readonly Operation[];
  /** These met a cluster that was still starting, because the plan was timed for another protocol. */
  readonly early: readonly Operation[];
  /** Whether a request waited for a leader before it was sent, which its response time does not show. */
  readonly hasPostponed: boolean;
  /** The event of the first fault, or -1. */
  readonly firstFault: number;
  /** Names the run in a sentence: 'with Raft' or 'in run A'. */
  readonly where: string;
}

/** Includes the requests that were queued behind them. */
export function requestsBefore(time: Millis, operations: readonly Operation[]): readonly Operation[] {
  const found = operations.filter(({ invoked }) => invoked.at < time);
  return [...found, ...operations.filter(({ invoked }) => found.some(({ returned }) => returned?.seq === invoked.seq))];
}

/** The requests that both runs have, earliest first. Two reads of the same keys match even if their options differ. */
export function commonRequests(a: Result, b: Result): readonly Pair<Operation>[] {
  const keyOf = ({ plugin }: Result, { op, command }: Operation): string =>
    JSON.stringify([
      op,
      (plugin.spec?.reads?.(command) && plugin.spec.touches?.(command)) || valueText(plugin, command),
    ]);
  const others = new Map(b.pairable.map((one) => [keyOf(b, one), one]));
  const pairs = a.pairable.flatMap((one) => {
    const other = others.get(keyOf(a, one));
    return other === undefined ? [] : [[one, other] as const];
  });
  const startOf = ([one, other]: Pair<Operation>): number => one.invoked.at + other.invoked.at;
  return pairs.toSorted((x, y) => startOf(x) - startOf(y) || (x[0].op < y[0].op ? -1 : 1));
}

export const outcomeOf = ({ returned }: Operation): Fate => returned?.outcome ?? 'pending';

export const hasSucceeded = (operation: Operation): boolean => outcomeOf(operation) === 'ok';

export const resultIn = ({ plugin }: Result, { command, returned }: Operation): string =>
  resultText(resultValue(plugin, command, returned?.result ?? null));

export const shareProtocol = (a: Result, b: Result): boolean => a.plugin.protocol.name === b.plugin.protocol.name;

/** Timing alone explains a request that met a starting cluster, or a fault that came after it in the other run. */
export function wasUnlucky(better: Result, worse: Result, [served, other]: Pair<Operation>): boolean {
  const wasInterrupted =
    served.returned!.seq < better.firstFault && (other.returned?.seq ?? Infinity) > worse.firstFault;
  return worse.early.includes(other) || (wasInterrupted && !shareProtocol(better, worse));
}

export function countWritesBefore({ plugin, operations }: Result, { invoked }: Operation): number {
  return operations.filter(
    (one) => hasSucceeded(one) && one.returned!.seq <= invoked.seq && !plugin.spec?.reads?.(one.command),
  ).length;
}

export function nameRequest({ plugin }: Result, { client, command }: Operation, language: Language): string {
  return contrastStrings[language].request(client, valueText(plugin, command));
}

/** Whether a request succeeded in only one run, or read different values. */
export function endedDifferently(a: Result, b: Result, [one, other]: Pair<Operation>): boolean {
  if (!hasSucceeded(one) || !hasSucceeded(other)) return hasSucceeded(one) !== hasSucceeded(other);
  return a.plugin.spec?.reads?.(one.command) === true && resultIn(a, one) !== resultIn(b, other);
}
