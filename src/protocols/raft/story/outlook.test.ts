/** Tests every forecast of Raft's outlook against what really happens. */
import { describe, expect, test } from 'vitest';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import raft from '#protocols/raft/index.ts';
import type { MajorityExpectation } from '#protocols/shared/kit/story/majority-outlook.ts';
import { PROBE, withMembershipChange, withReplacedDisk } from '#testing/generators/fault-schedules.ts';
import { checkOutlooks, shownOutlook, type Future } from '#testing/narration/outlook-check.ts';
import { raftSchedules } from '#testing/generators/raft-schedules.ts';
import { sample } from '#testing/vitest/sample.ts';
import { tell } from '#testing/narration/story.ts';
import { raftOutlook } from './outlook.ts';

const PATIENCE_MS = 2_000;

/** Whether one of the nodes has committed an entry that it appended for the probing client. */
const hasCommitted = (future: Future, nodes: readonly string[]) =>
  future.notes.some(
    ({ node, note, with: { client, term, index } }) =>
      note === 'proposed' &&
      client === PROBE &&
      nodes.includes(node) &&
      future.has(
        /^committed$/,
        [node],
        (commit) => commit['term'] === term && Number(commit['index']) >= Number(index),
      ),
  );

function comesTrue(expects: MajorityExpectation, future: Future) {
  if (expects.kind === 'steps-down')
    return future.wait(PATIENCE_MS, () => raft.protocol.leads(future.state(expects.node)) !== expects.epoch);
  const { kind, nodes } = expects;
  const write = (times: number) => {
    const running = nodes.filter((id) => future.world.nodes[id]!.status === 'up');
    return future.attempt(running, 'put p 9', () => hasCommitted(future, nodes), times, PATIENCE_MS / 4);
  };
  if (kind === 'commits') return write(8);
  if (kind === 'no-commit') return !write(Math.min(5, nodes.length + 1));
  return future.wait(2 * PATIENCE_MS, () => future.has(/^election-won$/, nodes));
}

const outlook = (world: World, scenario: Scenario) => raftOutlook(world, scenario, 'en');

test('no forecast is false in 12 random schedules', () => {
  const { tested, wrong } = checkOutlooks(raft, raftSchedules(12), outlook, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested)).toEqual(expect.arrayContaining(['commits', 'no-commit', 'elects']));
});

test.each(sample('raft outlooks', [0, 100, 200, 300, 400], { oneIn: 5 }))(
  'no forecast is false in the 100 schedules after seed %i',
  { tags: 'slow' },
  (first) => {
    const { tested, wrong } = checkOutlooks(raft, raftSchedules(first + 100).slice(first), outlook, comesTrue);
    expect(wrong).toEqual([]);
    for (const kind of ['commits', 'no-commit', 'elects']) expect(tested[kind], kind).toBeGreaterThan(20);
  },
);

describe('a follower that cannot hear the leader can keep a connected majority from committing', () => {
  const [base] = raftSchedules(1);
  const scenario = {
    ...base!,
    servers: ['n1', 'n2', 'n3'],
    config: { preVote: false, checkQuorum: false, sessions: false },
    plan: parsePlan('20ms fire n1 election\n300ms cut n1>n3'),
  };

  test('so the outlook only states the facts', async () => {
    expect((await tell(raft, scenario, 300)).rounds.at(-1)!.outlook).toBe(
      'The leader, n1, can reach a majority, but n3 cannot hear it and may start an election.',
    );
  });

  test('and the simulation catches an outlook that overlooks cuts', () => {
    const naive = (world: World, run: Scenario) => outlook({ ...world, links: {} }, run);
    const split = { ...scenario, plan: parsePlan('20ms fire n1 election\n300ms partition n1 | n2 | n3') };
    expect(checkOutlooks(raft, [split], naive, comesTrue).wrong).toHaveLength(1);
  });
});

test('no prediction is false in 60 schedules with a replaced disk', { tags: 'slow' }, async () => {
  const schedules = raftSchedules(60).map(withReplacedDisk);
  const shown = await shownOutlook<MajorityExpectation>(raft, schedules);
  const { tested, wrong } = checkOutlooks(raft, schedules, shown, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested).length).toBeGreaterThan(2);
});

test('no prediction is false in 100 schedules with a spare, a new or a removed server', { tags: 'slow' }, () => {
  const schedules = raftSchedules(100).map((one) => withMembershipChange(one, 'voters'));
  const { tested, wrong } = checkOutlooks(raft, schedules, outlook, comesTrue);
  expect(wrong).toEqual([]);
  for (const kind of ['commits', 'no-commit', 'elects']) expect(tested[kind], kind).toBeGreaterThan(10);
});

test('no prediction is false in 40 schedules that end with a leader that hears nothing', { tags: 'slow' }, () => {
  const schedules = raftSchedules(40).map((one) => {
    const at = one.plan.at(-1)![0];
    const cuts = one.servers.map((node) => `${at + 400}ms cut ${node}>leader`);
    return { ...one, plan: [...one.plan, ...parsePlan([`${at}ms heal`, ...cuts].join('\n'))] };
  });
  const stalls = (world: World, scenario: Scenario) =>
    outlook(world, scenario).filter(({ text }) => text.includes('start no election'));
  const { tested, wrong } = checkOutlooks(raft, schedules, stalls, comesTrue);
  expect(wrong).toEqual([]);
  expect(tested['no-commit']).toBeGreaterThan(5);
});
