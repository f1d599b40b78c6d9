import { expect, test, vi } from 'vitest';
import * as kernel from '#kernel/kernel.ts';
import { parsePlan } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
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
