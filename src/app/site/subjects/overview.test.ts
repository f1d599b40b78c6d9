/** @module-tag slow */
import { expect, test } from 'vitest';
import { playGuidedRun } from '#app/learn/guide/plain-run.ts';
import { firstEvent } from '#app/run/first-event.ts';
import { runToEnd } from '#base/run-to-end.ts';
import type { Goal } from '#model/story/guide.ts';
import { traceUntil } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import {
  OVERVIEW_PROTOCOLS,
  OVERVIEW_SCENARIOS,
  OVERVIEW_TOPICS,
  type OverviewCells,
  type ScenarioTopic,
} from './overview.ts';

/** The events that show each answer, in order. */
const EVIDENCE: OverviewCells<readonly Goal[], ScenarioTopic> = {
  raft: {
    agreement: ['note committed index=1', 'note committed index=2 holders=["n2","n3"]', 'reply c1.1 ok'],
    // n1 does not have the newest log, but it is recent enough for a majority.
    leader: ['note vote-refused-log-behind candidate=n1', 'note election-won n1'],
    crash: ['note election-won n3 term=1', 'down n3', 'note election-won n1 term=2'],
  },
  paxos: {
    agreement: ['note learned value=tea accepts=["n1","n2","n3"]', 'note learned n5 value=tea'],
    leader: ['note prepares n1', 'note prepares n2', 'note abandons n1', 'note abandons n2'],
    crash: ['note prepares n1 ballot=10', 'down n1', 'note prepares n2 ballot=11', 'note learned n2 value=tea'],
  },
  zab: {
    agreement: ['note proposal-logged', 'note committed acks=["n3","n1"]', 'reply c1.1 ok'],
    // With equal histories, n2 would win because of its higher id.
    leader: ['down n3', 'note better-vote n2 leader=n1', 'note broadcast-begins n1'],
    crash: ['down n3', 'note sync-chosen n2', 'note broadcast-begins n2 acks=["n2","n1"]', 'note proposed n2'],
  },
  'two-phase': {
    agreement: ['note votes-no n2', 'note votes-yes n3', 'note votes-yes n4', 'note aborts n3', 'note aborts n4'],
    leader: ['note begins n1', 'note asks-for-votes n1', 'note decides-commit n1'],
    crash: ['note votes-yes n2', 'down n1', 'note peer-knows-nothing n2', 'up n1', 'note aborts n2 from=n1'],
  },
};

/** The first of the events that does not occur in its turn, or null. */
async function findMissing(protocol: string, id: string, goals: readonly Goal[]): Promise<Goal | null> {
  const plugin = await plugins.find(({ name }) => name === protocol)!.load();
  const { scenario, until, violates } = presetOf(plugin, id);
  const run = runToEnd(playGuidedRun({ plugin, trace: traceUntil(scenario, [], 0), until, violates }));
  let seq: number | null = 0;
  for (const goal of goals) {
    seq = firstEvent(run, goal, seq, run.moments.length - 1);
    if (seq === null) return goal;
  }
  return null;
}

// The answers about a split are checked with their handout, in `splits.test.ts`.
const topics = OVERVIEW_TOPICS.filter((topic) => topic !== 'split');
const cells = OVERVIEW_PROTOCOLS.flatMap((protocol) => topics.map((topic) => ({ protocol, topic })));

test.each(cells)('the run of $protocol shows the answer about $topic', async ({ protocol, topic }) => {
  expect(await findMissing(protocol, OVERVIEW_SCENARIOS[protocol][topic], EVIDENCE[protocol][topic])).toBeNull();
});

test('a run that does not show an answer is caught', async () => {
  expect(await findMissing('zab', 'next-epoch', EVIDENCE.zab.leader)).toBe('note better-vote n2 leader=n1');
});
