/** Tests every forecast of Multi-Paxos's outlook against what really happens. */
import { expect, test } from 'vitest';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import type { ServerState } from '#protocols/multi-paxos/node/state.ts';
import type { MajorityExpectation } from '#protocols/shared/kit/story/majority-outlook.ts';
import { withMembershipChange, withReplacedDisk } from '#testing/generators/fault-schedules.ts';
import { checkOutlooks, shownOutlook, type Future } from '#testing/narration/outlook-check.ts';
import { multiPaxosSchedules } from '#testing/generators/paxos-schedules.ts';
import { sample } from '#testing/vitest/sample.ts';
import { multiPaxosOutlook } from './outlook.ts';

const PATIENCE_MS = 2_000;
const WRITE = 'put p 9';

function comesTrue(expects: MajorityExpectation, future: Future<ServerState>): boolean {
  if (expects.kind === 'steps-down')
    return future.wait(PATIENCE_MS, () => {
      const { role, ballot } = future.state(expects.node);
      return role !== 'leading' || ballot !== expects.epoch;
    });
  const { kind, nodes } = expects;
  const write = (times: number) => {
    const running = nodes.filter((id) => future.world.nodes[id]!.status === 'up');
    const isChosen = () => future.has(/^chosen$/, nodes, ({ value }) => value === WRITE);
    return future.attempt(running, WRITE, isChosen, times, PATIENCE_MS / 4);
  };
  if (kind === 'commits') return write(8);
  if (kind === 'no-commit') return !write(Math.min(5, nodes.length + 1));
  return future.wait(2 * PATIENCE_MS, () => future.has(/^(leads|claims-lead)$/, nodes));
}

const outlook = (world: World, scenario: Scenario) => multiPaxosOutlook(world, scenario, 'en');

test('no forecast is false in 12 random schedules', { tags: 'slow' }, () => {
  const { tested, wrong } = checkOutlooks(multiPaxos, multiPaxosSchedules(12), outlook, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested)).toEqual(expect.arrayContaining(['commits', 'no-commit']));
});

test.each(sample('multi-paxos outlooks', [0, 100, 200, 300, 400], { oneIn: 5 }))(
  'no forecast is false in the 100 schedules after seed %i',
  { tags: 'slow' },
  (first) => {
    const { tested, wrong } = checkOutlooks(multiPaxos, multiPaxosSchedules(100, first), outlook, comesTrue);
    expect(wrong).toEqual([]);
    for (const kind of ['commits', 'no-commit', 'elects']) expect(tested[kind], kind).toBeGreaterThan(10);
  },
);

test('the simulation catches an outlook that overlooks cuts', () => {
  const naive = (world: World, run: Scenario) => outlook({ ...world, links: {} }, run);
  const split = {
    ...multiPaxosSchedules(1)[0]!,
    servers: ['n1', 'n2', 'n3'],
    config: { sessions: false },
    plan: parsePlan('20ms fire n1 election\n300ms partition n1 | n2 | n3'),
  };
  expect(checkOutlooks(multiPaxos, [split], naive, comesTrue).wrong).toHaveLength(1);
});

test('no prediction is false in 60 schedules with a replaced disk', { tags: 'slow' }, async () => {
  const schedules = multiPaxosSchedules(60).map(withReplacedDisk);
  const shown = await shownOutlook<MajorityExpectation>(multiPaxos, schedules);
  const { tested, wrong } = checkOutlooks(multiPaxos, schedules, shown, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested).length).toBeGreaterThan(2);
});

test('no prediction is false in 100 schedules with a spare, a new or a removed server', { tags: 'slow' }, () => {
  const schedules = multiPaxosSchedules(100).map((one) => withMembershipChange(one, 'members'));
  const { tested, wrong } = checkOutlooks(multiPaxos, schedules, outlook, comesTrue);
  expect(wrong).toEqual([]);
  for (const kind of ['commits', 'no-commit', 'elects']) expect(tested[kind], kind).toBeGreaterThan(10);
});

test('no prediction is false in 40 schedules that end with a leader that hears nothing', { tags: 'slow' }, () => {
  const schedules = multiPaxosSchedules(40).map((one) => {
    const at = one.plan.at(-1)![0];
    const cuts = one.servers.map((node) => `${at + 400}ms cut ${node}>leader`);
    return { ...one, plan: [...one.plan, ...parsePlan([`${at}ms heal`, ...cuts].join('\n'))] };
  });
  const stalls = (world: World, scenario: Scenario) =>
    outlook(world, scenario).filter(({ text }) => text.includes('start no election'));
  const { tested, wrong } = checkOutlooks(multiPaxos, schedules, stalls, comesTrue);
  expect(wrong).toEqual([]);
  expect(tested['no-commit']).toBeGreaterThan(5);
});
