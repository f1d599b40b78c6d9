/** Tests every forecast of Paxos's outlook against what really happens. */
import { expect, test } from 'vitest';
import type { Params } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import paxos from '#protocols/paxos/index.ts';
import type { ServerState } from '#protocols/paxos/node/state.ts';
import { Draws, PROBE, withReplacedDisk } from '#testing/generators/fault-schedules.ts';
import { checkOutlooks, shownOutlook, type Future } from '#testing/narration/outlook-check.ts';
import { paxosSchedules } from '#testing/generators/paxos-schedules.ts';
import { sample } from '#testing/vitest/sample.ts';
import { paxosOutlook, type PaxosExpectation } from './outlook.ts';

const ATTEMPT_MS = 500;
const KINDS = ['stays-chosen', 'responds', 'no-ballot'];

function comesTrue(expects: PaxosExpectation, future: Future<ServerState>): boolean {
  const { servers } = future.scenario;
  const running = servers.filter((node) => future.world.nodes[node]!.status === 'up');
  if (expects.kind === 'responds')
    return expects.nodes.every((node) => {
      const attempt = future.fork();
      // With a distinguished proposer, the client is redirected to it.
      const responders = future.scenario.config['distinguished'] === true ? servers : [node];
      const isDone = () => attempt.has(/^request-answered$/, responders, ({ client }) => client === PROBE);
      return attempt.attempt([node], 'propose other', isDone, 8, ATTEMPT_MS);
    });
  if (expects.kind !== 'stays-chosen') {
    const { nodes } = expects;
    const ballots = nodes.map((node) => future.state(node).ballot);
    future.attempt(nodes, 'propose other', () => false, nodes.length, ATTEMPT_MS / 2);
    return !nodes.some((node, index) =>
      future.has(/^(value-|nothing-to-propose)/, [node], ({ ballot }) => Number(ballot) > ballots[index]!),
    );
  }
  // The value must also survive a restart of every server on a healed network.
  future.do({ type: 'heal' });
  for (const node of servers) {
    if (future.world.nodes[node]!.status !== 'down') future.do({ type: 'crash', node });
    future.do({ type: 'restart', node });
  }
  const hasLearned = (matches: (params: Params) => boolean) => future.has(/^learned$/, servers, matches);
  return (
    future.attempt([...running, ...servers], 'propose other', () => hasLearned(() => true), 8, ATTEMPT_MS) &&
    !hasLearned(({ value }) => value !== expects.value)
  );
}

const outlook = (world: World, scenario: Scenario) => paxosOutlook(world, scenario, 'en');

test('no forecast is false in 15 random schedules', () => {
  const { tested, wrong } = checkOutlooks(paxos, paxosSchedules(15), outlook, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested).toSorted()).toEqual(KINDS.toSorted());
});

test.each(sample('paxos outlooks', [0, 100, 200, 300, 400], { oneIn: 5 }))(
  'no forecast is false in the 100 schedules after seed %i',
  { tags: 'slow' },
  (first) => {
    const { tested, wrong } = checkOutlooks(paxos, paxosSchedules(100, first), outlook, comesTrue);
    expect(wrong).toEqual([]);
    for (const kind of KINDS) expect(tested[kind], kind).toBeGreaterThan(20);
  },
);

test('the simulation catches an outlook that overlooks cuts', () => {
  const naive = (world: World, scenario: Scenario) => outlook({ ...world, links: {} }, scenario);
  const split = { ...paxosSchedules(1)[0]!, servers: ['n1', 'n2', 'n3'], config: {} };
  const scenario = { ...split, plan: parsePlan('20ms partition n1 | n2, n3') };
  expect(checkOutlooks(paxos, [scenario], outlook, comesTrue).wrong).toEqual([]);
  expect(checkOutlooks(paxos, [scenario], naive, comesTrue).wrong).toHaveLength(1);
});

test('no prediction is false in 60 schedules with a replaced disk', { tags: 'slow' }, async () => {
  const schedules = paxosSchedules(60).map(withReplacedDisk);
  const shown = await shownOutlook<PaxosExpectation>(paxos, schedules);
  const { tested, wrong } = checkOutlooks(paxos, schedules, shown, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested).length).toBeGreaterThan(2);
});

test('no prediction is false in 150 schedules with random initial votes', { tags: 'slow' }, () => {
  const schedules = paxosSchedules(150).map((scenario) => {
    const draws = new Draws(-scenario.seed);
    const disks = scenario.servers.map((node) => {
      const round = 1 + draws.below(3);
      const vote = draws.chance() ? { vBal: `${round}.1`, vVal: draws.pick(['A', 'B']) } : {};
      return [node, { promised: `${round + draws.below(3)}.1`, ...vote }] as const;
    });
    return { ...scenario, disks: Object.fromEntries(disks) };
  });
  const { tested, wrong } = checkOutlooks(paxos, schedules, outlook, comesTrue);
  expect(wrong).toEqual([]);
  for (const kind of KINDS) expect(tested[kind], kind).toBeGreaterThan(20);
});
