import { expect, test, vi } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import * as kernel from '#kernel/kernel.ts';
import { parsePlan } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { tell } from '#testing/narration/story.ts';

/** A further line makes it a run of the user's own, which has no main event. */
async function ballotsToldIn(id: string): Promise<readonly string[]> {
  const { scenario } = presetOf(paxos, id);
  const { rounds } = await tell(paxos, { ...scenario, plan: [...scenario.plan, ...parsePlan('9s heal')] }, 500);
  expect(rounds.filter(({ key }) => key !== undefined)).toEqual([]);
  return rounds.flatMap(({ text }) => /starts (?:ballot|over with) (\d+:n\d)/.exec(text)?.[1] ?? []);
}

test('a third attempt is narrated if it is going to succeed', async () => {
  expect(await ballotsToldIn('duel-cured')).toContain('3:n2');
});

test('a third attempt that is going to fail is not narrated', { tags: 'slow' }, async () => {
  expect((await ballotsToldIn('duel')).filter((ballot) => ballot.endsWith('n2'))).toEqual(['1:n2', '2:n2']);
});

test('messages that wait for a paused server do not prolong the look ahead', async () => {
  const { scenario } = presetOf(paxos, 'duelling-proposers');
  const eventsSimulatedAfter = async (fault: string) => {
    using apply = vi.spyOn(kernel, 'apply');
    const plan = [...scenario.plan, ...parsePlan(`1ms ${fault} n3`)].toSorted((a, b) => a[0] - b[0]);
    await tell(paxos, { ...scenario, plan }, 500);
    return apply.mock.calls.length;
  };
  expect(await eventsSimulatedAfter('pause')).toBeLessThan(2 * (await eventsSimulatedAfter('crash')));
});

test.each(['n1', 'n3'])('each client’s futile retry is narrated once, if c1 asks n1 and c2 asks %s', async (server) => {
  const plan = [
    '1s partition c1,c2 | n1,n2,n3,n4,n5',
    '1100ms request c1>n1 put x 1',
    `1100ms request c2>${server} put y 2`,
  ];
  const { scenario } = assemble(raft, { servers: 5, clients: 2, network: { latency: '10ms' }, plan });
  const { rounds } = await tell(raft, scenario, 2_500);
  const text = rounds.flatMap((round) => [round.text, ...(round.details ?? [])]).join(' ');
  expect(text.match(/c\d(?= still has no result)/g)).toEqual(['c1', 'c2']);
});
