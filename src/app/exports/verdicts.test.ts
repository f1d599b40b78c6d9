/**
 * What the lab judges itself gets the same verdict from its exports: runs of every protocol, with and without a
 * violation.
 */
import { expect, test } from 'vitest';
import { runToEnd } from '#base/run-to-end.ts';
import { judgeFor } from '#checks/histories/choose-checker.ts';
import { readHistory } from '#checks/histories/read.ts';
import { operationsAsked } from '#checks/histories/run.ts';
import { check } from '#checks/linearizability/check.ts';
import type { HistoryVerdict } from '#checks/linearizability/result.ts';
import { specModel } from '#checks/linearizability/spec-model.ts';
import { checkingTransactions } from '#checks/transactions/check.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Exhibit } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { exhibits } from '#protocols/index.ts';
import { sweep } from '#testing/sweep.ts';
import { runOf, type Run } from './events.ts';
import { formats, lacksOf } from './formats.ts';

const BUDGET = { configurations: 100_000 };

function runUntil(exhibit: Exhibit, scenario: Scenario, until: number): Run {
  const moments: Moment[] = [];
  for (const moment of play(exhibit.protocol, scenario, clockScheduler(scenario), 20_000)) {
    if (moment.world.now > until) break;
    moments.push(moment);
  }
  return runOf(exhibit, scenario, moments, 'en');
}

function ownVerdict({ exhibit, scenario, events }: Run): HistoryVerdict {
  const spec = exhibit.spec!;
  const initial = spec.given?.(scenario.disks) ?? spec.initial;
  return check(operationsAsked(exhibit, scenario, events), specModel(spec, initial), BUDGET).verdict;
}

function verdictOn(run: Run, format: 'edn' | 'json'): HistoryVerdict {
  const { events } = readHistory([...formats[format](run)].join('\n'));
  const judge = judgeFor(events, undefined, undefined);
  return judge.workload === null
    ? check(events, judge.model, BUDGET).verdict
    : runToEnd(checkingTransactions(events, judge.workload, judge.consistency)).verdict;
}

sweep(exhibits)('$name', async ({ load }) => {
  const exhibit = await load();
  const randomTest = (await exhibit.randomTests())(1, []);
  const told = exhibit.lessons.filter(
    ({ breaks, scenario }, at) =>
      at < 2 || breaks === 'linearizability' || breaks === 'NoLostUpdate' || Object.keys(scenario.disks).length > 0,
  );
  for (const { scenario, until } of [...told, randomTest]) {
    const run = runUntil(exhibit, scenario, until);
    const verdict = verdictOn(run, 'edn');
    expect(verdictOn(run, 'json')).toBe(verdict);
    if (lacksOf('edn', run).length === 0) expect([scenario.plan, verdict]).toEqual([scenario.plan, ownVerdict(run)]);
    else expect(exhibit.guarantee(scenario) !== 'linearizable' || Object.keys(scenario.disks).length > 0).toBe(true);
  }
});

test('a value that is lost is seen in the export, too; and what stood on the disks is written first', async () => {
  const lessonOf = async (protocol: string, lesson: string): Promise<Run> => {
    const exhibit = await exhibits.find(({ name }) => name === protocol)!.load();
    const { scenario, until } = exhibit.lessons.find(({ id }) => id === lesson)!;
    return runUntil(exhibit, scenario, until);
  };
  const lost = await lessonOf('sharded', 'two-owners');
  expect([ownVerdict(lost), verdictOn(lost, 'edn')]).toEqual([false, false]);
  const exhibit = await exhibits.find(({ name }) => name === 'two-phase')!.load();
  const { id } = exhibit.lessons.find(({ scenario }) => Object.keys(scenario.disks).length > 0)!;
  const given = await lessonOf('two-phase', id);
  const [first] = formats.edn(given);
  expect(first).toContain(':f :txn, :value [[:w "x" "10"] [:w "y" "10"]');
  expect(verdictOn(given, 'edn')).toBe(ownVerdict(given));
});
