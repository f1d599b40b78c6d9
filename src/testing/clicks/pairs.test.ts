/**
 * Combinations of faults that the seeded sample may miss.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { restingTime } from '#app/run/resting-time.ts';
import { parsePlan } from '#model/text.ts';
import type { Planned } from '#model/trace.ts';
import { inspect, playStory } from './inspect.ts';
import { act, type Leg } from './visit.ts';

/** The first stop at or after the line's time. */
function stopFor({ stops, branch }: Leg, [at]: Planned): number {
  return stops.find((stop) => restingTime(branch, stop) >= at)!;
}

test.each([
  [
    'a leader loses its only follower while synchronising',
    'zab',
    'epoch-and-write',
    '20ms pause n1 / 250ms drop n3>n2#6',
  ],
  [
    'a leader is left with a server that has not joined',
    'zab',
    'next-epoch',
    '894ms restart n3 / 897ms partition n1 | n2,n3,c1',
  ],
  ['a proposer reuses its ballot', 'paxos', 'proposer-crashes', '745ms crash n2 / 745ms restart n2 empty'],
  [
    'a promise is lost after a liveness violation',
    'paxos',
    'duelling-proposers',
    '164ms backup n3 / 1965ms crash n2 / 1995ms crash n3 / 1995ms restart n3 from backup',
  ],
])('the page tells the truth when %s', async (_, protocol, id, lines) => {
  const plan = parsePlan(lines.replaceAll(' / ', '\n'));
  const last = plan.at(-1)!;
  let leg = await playStory(protocol, id);
  for (const line of plan.slice(0, -1)) leg = act(leg, stopFor(leg, line), [line[1]]);
  expect(inspect({ leg, stop: stopFor(leg, last), choices: [last[1]] })).toEqual([]);
});
