/**
 * Checking an exported history gives the same verdict as the lab's own check, for runs of every protocol with and
 * without a violation.
 */
import { expect, test } from 'vitest';
import { runToEnd } from '#base/run-to-end.ts';
import { answering } from '#checks/histories/answer.ts';
import { readHistory } from '#checks/histories/read.ts';
import { operationsAsked } from '#checks/histories/run.ts';
import { check } from '#checks/linearizability/check.ts';
import type { HistoryVerdict } from '#checks/linearizability/result.ts';
import { specModel } from '#checks/linearizability/spec-model.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { runOf, type Run } from './events.ts';
import { formats, lacksOf } from './formats.ts';

const BUDGET = { configurations: 100_000 };

function runUntil(plugin: ProtocolPlugin, scenario: Scenario, until: number): Run {
  const moments: Moment[] = [];
  for (const moment of play(plugin.protocol, scenario, clockScheduler(scenario), 20_000)) {
    if (moment.world.now > until) break;
    moments.push(moment);
  }
  return runOf(plugin, scenario, moments, 'en');
}

function ownVerdict({ plugin, scenario, events }: Run): HistoryVerdict {
  const spec = plugin.spec!;
  const initial = spec.given?.(scenario.disks) ?? spec.initial;
  return check(operationsAsked(plugin, scenario, events), specModel(spec, initial), BUDGET).verdict;
}

/** `nothing-read` is the unknown verdict of a history that has only updates. */
function verdictOn(run: Run, format: 'edn' | 'json'): HistoryVerdict | 'nothing-read' {
  const answer = runToEnd(answering(readHistory([...formats[format](run)].join('\n')), {}, BUDGET));
  expect(answer.unusedFields.map(({ text }) => text.en)).toEqual([]);
  const { verdict } = answer.checkResult;
  return verdict === 'unknown' && answer.coverage.isEmpty ? 'nothing-read' : verdict;
}

test.each(plugins)('$name', { tags: 'slow' }, async ({ load }) => {
  const plugin = await load();
  const randomTest = (await plugin.randomTests())(1, []);
  const told = plugin.scenarios.filter(
    ({ violates, scenario }, at) =>
      at < 2 || violates === 'linearizability' || violates === 'NoLostUpdate' || Object.keys(scenario.disks).length > 0,
  );
  for (const { scenario, until } of [...sample(`exports of ${plugin.protocol.name}`, told, { oneIn: 4 }), randomTest]) {
    const run = runUntil(plugin, scenario, until);
    if (run.plugin.spec === null) {
      expect(lacksOf('edn', run)).toEqual([expect.stringContaining('does not specify')]);
      continue;
    }
    const verdict = verdictOn(run, 'edn');
    expect(verdictOn(run, 'json')).toBe(verdict);
    const own = verdict === 'nothing-read' ? true : verdict;
    if (lacksOf('edn', run).length === 0) expect([scenario.plan, ownVerdict(run)]).toEqual([scenario.plan, own]);
    else expect(plugin.guarantee(scenario) !== 'linearizable' || Object.keys(scenario.disks).length > 0).toBe(true);
  }
});

test('a lost value is visible in the export, and initial disk contents are written first', async () => {
  const presetOf = async (protocol: string, scenarioId: string): Promise<Run> => {
    const plugin = await plugins.find(({ name }) => name === protocol)!.load();
    const { scenario, until } = plugin.scenarios.find(({ id }) => id === scenarioId)!;
    return runUntil(plugin, scenario, until);
  };
  const lost = await presetOf('sharded', 'two-owners');
  expect([ownVerdict(lost), verdictOn(lost, 'edn')]).toEqual([false, false]);
  const plugin = await plugins.find(({ name }) => name === 'two-phase')!.load();
  const { id } = plugin.scenarios.find(({ scenario }) => Object.keys(scenario.disks).length > 0)!;
  const given = await presetOf('two-phase', id);
  const [first] = formats.edn(given);
  expect(first).toContain(':f :txn, :value [[:w "x" "10"] [:w "y" "10"]');
  expect(verdictOn(given, 'edn')).toBe(ownVerdict(given));
});
