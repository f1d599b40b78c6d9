/** Measures an experiment's result from what the clients saw, so that every system is measured in the same way. */
import { momentsOf, type FinishedRun } from '#app/tool-pages/experiments/suite.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, OpId, Outcome, Plain } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { scenarioOf, type Experiment, type Question, type System } from './experiments.ts';

/** How the write under test ended, and how long its client had waited by then. */
export interface Write {
  readonly outcome: Outcome | 'pending';
  readonly after: Millis;
}

export type Finding =
  | { readonly question: 'latency'; readonly write: Write }
  /** The time from the crash to the next acknowledged write, or null if there was none. */
  | { readonly question: 'outage'; readonly after: Millis | null }
  /** `isLost` means that the write was acknowledged, but the last read did not return it. */
  | { readonly question: 'durability'; readonly write: Write; readonly isLost: boolean }
  /** `differs` means that the old primary follows the new one, but returns another value than it does. */
  | { readonly question: 'rejoin'; readonly isLost: boolean; readonly hasRejoined: boolean; readonly differs: boolean }
  /** Both sides of a partition wrote the same key. If both writes were acknowledged, one has been discarded. */
  | { readonly question: 'conflict'; readonly acknowledged: number }
  | { readonly question: 'freshness'; readonly isStale: boolean }
  | { readonly question: 'delete'; readonly isGone: boolean };

interface Operation {
  readonly command: string;
  readonly calledAt: Millis;
  end: { readonly outcome: Outcome; readonly result: Plain; readonly moment: Moment } | null;
}

/** The run ends when the plan is finished and every operation has ended, or at the experiment's time limit. */
export function* measure(
  plugin: ProtocolPlugin,
  system: System,
  experiment: Experiment,
): Generator<undefined, FinishedRun & { readonly finding: Finding }> {
  const scenario = scenarioOf(system, experiment);
  const operations = new Map<OpId, Operation>();
  let [length, now, pending] = [0, 0, 0];
  for (const moment of momentsOf(plugin, scenario, experiment.until)) {
    ({ seq: length, now } = moment.world);
    for (const effect of moment.effects) {
      if (effect.type === 'invoke') {
        operations.set(effect.op, { command: plugin.commands.print(effect.command), calledAt: now, end: null });
        pending += 1;
      } else if (effect.type === 'reply') {
        operations.get(effect.op)!.end = { outcome: effect.outcome, result: effect.result, moment };
        pending -= 1;
      }
    }
    if (pending === 0 && moment.world.planned === scenario.plan.length) break;
    if (length % 100 === 0) yield;
  }
  const crashedAt = scenario.plan.find(([, { type }]) => type === 'crash')?.[0] ?? 0;
  const [finding, shown] = answer(experiment.question, [...operations.values()], now, crashedAt);
  return { scenario, finding, seq: shown?.end?.moment.world.seq ?? length, length };
}

const isOk = (operation: Operation | undefined): boolean => operation?.end?.outcome === 'ok';

/** Returns the finding, and the operation whose end shows it. */
function answer(
  question: Question,
  operations: readonly Operation[],
  now: Millis,
  crashedAt: Millis,
): readonly [Finding, Operation | undefined] {
  const find = (start: string) => operations.find(({ command }) => command.startsWith(start));
  const [tested, read] = [find('put x new'), operations.findLast(({ command }) => command.startsWith('get x'))];
  const write: Write = {
    outcome: tested?.end?.outcome ?? 'pending',
    after: (tested?.end?.moment.world.now ?? now) - (tested?.calledAt ?? now),
  };
  const isMissed = isOk(tested) && read?.end?.result !== 'new';
  switch (question) {
    case 'latency':
      return [{ question, write }, tested];
    case 'outage': {
      const next = operations.find((operation) => operation.calledAt > crashedAt && isOk(operation));
      return [{ question, after: next === undefined ? null : next.end!.moment.world.now - crashedAt }, next];
    }
    case 'durability':
      return [{ question, write, isLost: isMissed }, read];
    case 'rejoin': {
      const hasRejoined = find('get y')?.end?.result === '1';
      const differs = hasRejoined && find('get x')?.end?.result !== read?.end?.result;
      return [{ question, isLost: isMissed, hasRejoined, differs }, read];
    }
    case 'conflict':
      return [{ question, acknowledged: [tested, find('put x alt')].filter(isOk).length }, read];
    case 'freshness':
      return [{ question, isStale: isMissed }, read];
    case 'delete':
      return [{ question, isGone: isOk(read) && read!.end!.result === null }, read];
  }
}
