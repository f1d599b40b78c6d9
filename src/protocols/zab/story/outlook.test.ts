/** Tests every forecast of ZAB's outlook against what really happens. */
import { describe, expect, test } from 'vitest';
import type { NodeId } from '#model/protocol.ts';
import { runningAmong } from '#model/reach.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import type { MajorityExpectation } from '#protocols/shared/kit/story/majority-outlook.ts';
import zab from '#protocols/zab/index.ts';
import { PROBE, withReplacedDisk } from '#testing/generators/fault-schedules.ts';
import { checkOutlooks, shownOutlook, type Future } from '#testing/narration/outlook-check.ts';
import { sample } from '#testing/vitest/sample.ts';
import { tell } from '#testing/narration/story.ts';
import { zabSchedules } from '#testing/generators/zab-schedules.ts';
import { zabOutlook } from './outlook.ts';

/** Long enough for a server to run into initLimit and then elect a leader. */
const PATIENCE_MS = 6_000;

/** Whether one of the nodes has committed a transaction that it proposed for the probing client. */
const hasCommitted = (future: Future, nodes: readonly NodeId[]) =>
  future.notes.some(
    ({ node, note, with: { client, zxid } }) =>
      note === 'proposed' &&
      client === PROBE &&
      nodes.includes(node) &&
      future.has(/^committed$/, [node], (commit) => commit['zxid'] === zxid),
  );

function comesTrue(expectation: MajorityExpectation, future: Future): boolean {
  if (expectation.kind === 'steps-down')
    return future.wait(PATIENCE_MS, () => zab.protocol.leads(future.state(expectation.node)) !== expectation.epoch);
  const { kind, nodes } = expectation;
  if (kind === 'elects') return future.wait(PATIENCE_MS, () => future.has(/^broadcast-begins$/, nodes));
  const write = (times: number) =>
    future.attempt(
      runningAmong(future.world, nodes),
      'put p 9',
      () => hasCommitted(future, nodes),
      times,
      PATIENCE_MS / 12,
    );
  return kind === 'commits' ? write(12) : !write(Math.min(5, nodes.length + 1));
}

const outlook = (world: World, scenario: Scenario) => zabOutlook(world, scenario, 'en');
const check = (schedules: readonly Scenario[], forecast = outlook) =>
  checkOutlooks(zab, schedules, forecast, comesTrue);

const threeServers = (plan: string, config: Scenario['config'] = {}): Scenario => ({
  ...zabSchedules(1)[0]!,
  servers: ['n1', 'n2', 'n3'],
  config,
  plan: parsePlan(plan),
});

test('no forecast is false in 12 random schedules', () => {
  const { tested, wrong } = check(zabSchedules(12));
  expect(wrong).toEqual([]);
  expect(Object.keys(tested)).toEqual(expect.arrayContaining(['commits', 'no-commit', 'elects']));
});

test.each(sample('zab outlooks', [0, 100, 200, 300, 400], { oneIn: 5 }))(
  'no forecast is false in the 100 schedules after seed %i',
  { tags: 'slow' },
  (first) => {
    const { tested, wrong } = check(zabSchedules(first + 100).slice(first));
    expect(wrong).toEqual([]);
    for (const kind of ['commits', 'no-commit', 'elects']) expect(tested[kind], kind).toBeGreaterThan(20);
  },
);

describe('if n3 cannot hear n1, then n1 and n2 are a connected majority that elects no leader', () => {
  const schedules = [threeServers('900ms cut n1>n3')];

  // This fails if `isClosed` always returns true.
  test('so the outlook predicts nothing', () => {
    expect(check(schedules)).toEqual({ faults: 1, tested: {}, wrong: [] });
  });

  test('and the simulation catches an outlook that takes them for a closed group', () => {
    const links = (cut: World['links'][string]) =>
      Object.fromEntries(['n1>n3', 'n2>n3', 'n3>n1', 'n3>n2'].map((link) => [link, cut]));
    const naive = (world: World, scenario: Scenario) =>
      outlook({ ...world, links: links(world.links['n1>n3']!) }, scenario);
    expect(check(schedules, naive).wrong).toContainEqual(expect.stringContaining('can elect a leader'));
  });
});

test('only in an older run can a constant latency stall the election', async () => {
  const base = threeServers('600ms cut n2-n3\n3500ms pause n3', { syncLimit: 20 });
  const scenario: Scenario = { ...base, network: { ...base.network, latency: [10, 10] } };
  expect(check([scenario])).toMatchObject({ tested: { elects: 1 }, wrong: [] });
  const { rounds, moments } = await tell(zab, { ...scenario, uncorrected: ['resend-missed-votes'] }, 60_000);
  const { nodes } = moments.at(-1)!.world;
  for (const node of ['n1', 'n2']) expect(nodes[node]!.state).toMatchObject({ role: 'LOOKING' });
  expect(rounds.find(({ name }) => name === 'Pause')!.outlook).toBe(
    'n1 and n2 can each reach a majority, but with a constant latency the election can stall, so a new leader is not guaranteed.',
  );
});

test('a leader that was replaced during a pause will step down', async () => {
  const scenario = threeServers('600ms pause n3\n2500ms resume n3');
  expect((await tell(zab, scenario, 2_500)).rounds.find(({ name }) => name === 'Resume')!.outlook).toContain(
    'n3 still acts as the leader of epoch 1, but has lost its quorum and will step down.',
  );
  expect(check([scenario])).toMatchObject({ tested: { 'steps-down': 1 }, wrong: [] });
});

test('no prediction is false in 60 schedules with an observer', { tags: 'slow' }, () => {
  const { tested, wrong } = check(
    zabSchedules(60).map((one) => ({ ...one, config: { ...one.config, observers: 'n2' } })),
  );
  expect(wrong).toEqual([]);
  for (const kind of ['commits', 'no-commit', 'elects']) expect(tested[kind], kind).toBeGreaterThan(5);
});

test('no prediction is false in 60 schedules with a replaced disk', { tags: 'slow' }, async () => {
  const schedules = zabSchedules(60).map(withReplacedDisk);
  const shown = await shownOutlook<MajorityExpectation>(zab, schedules);
  const { tested, wrong } = checkOutlooks(zab, schedules, shown, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested).length).toBeGreaterThan(2);
});
