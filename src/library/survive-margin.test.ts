/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { run, survive, type SurviveOptions } from './index.ts';

const ONE_EACH = { A: ['a1'], B: ['b1'], C: ['c3'] };
const THREE_EACH = { A: ['a1', 'a2', 'a3'], B: ['b1', 'b2', 'b3'], C: ['c3', 'c4', 'c5'] };
const THREE_AND_TWO = { A: ['a1', 'a2', 'a3'], B: ['b1', 'b2'] };

const LAYOUTS: readonly (readonly ['raft' | 'zab' | 'multi-paxos', SurviveOptions, string])[] = [
  [
    'raft',
    { ...THREE_REGIONS, settings: { electionTimeout: 1000, heartbeat: 100 } },
    'A majority is 3 of 5, so any 2 servers can be down at once. While Frankfurt or Dublin is down, no other server may fail.',
  ],
  [
    'raft',
    { servers: ONE_EACH, roundTrips: 20 },
    'A majority is 2 of 3, so only one server can be down at a time. While a site is down, no other server may fail.',
  ],
  [
    'zab',
    { servers: THREE_EACH, roundTrips: 20 },
    'A majority is 5 of 9, so any 4 servers can be down at once. While a site is down, 1 more server may fail.',
  ],
  [
    'multi-paxos',
    { servers: THREE_AND_TWO, roundTrips: 20 },
    'A majority is 3 of 5, so any 2 servers can be down at once. While B is down, no other server may fail.',
  ],
  [
    'zab',
    { servers: THREE_AND_TWO, roundTrips: 20, settings: { observers: 'b1,b2' } },
    'A majority is 2 of 3 voters, so only one voter can be down at a time.',
  ],
  [
    'raft',
    { servers: 5, settings: { voters: 'n2 n3 n4', learners: 'n1' } },
    'A majority is 2 of 3 voters, so only one voter can be down at a time.',
  ],
  [
    'multi-paxos',
    { servers: 5, settings: { members: 'n1 n2 n3 n4' } },
    'A majority is 3 of 4 voters, so only one voter can be down at a time.',
  ],
  ['raft', { servers: 4, off: ['majority-quorum'] }, 'A quorum is 2 of 4, so any 2 servers can be down at once.'],
  ['raft', { servers: 2 }, 'A majority is 2 of 2, so no server can be down.'],
];

describe.each(LAYOUTS)('the margin of %s (%#)', (protocol, options, text) => {
  function canWriteWithout(down: readonly string[]): boolean {
    const plan = [...down.map((name) => `3s crash ${name}`), '8s request c1 put x 1'].join('; ');
    const { operations } = run(protocol, { ...options, plan, until: 14_000 });
    return operations.some(({ outcome }) => outcome === 'ok');
  }

  test('is the number of crashes after which a real write succeeds', async () => {
    const { margin, markdown } = await survive(protocol, { ...options, seeds: 1 });
    expect(markdown).toContain(` ${text} With no failure`);
    const { voters, canFail, afterSiteLoss } = margin!;
    for (const order of [voters, voters.toReversed()]) {
      expect(canWriteWithout(order.slice(0, canFail))).toBe(true);
      expect(canWriteWithout(order.slice(0, canFail + 1))).toBe(false);
    }
    for (const { site, canFail: more } of afterSiteLoss) {
      const members = (options.servers as Record<string, readonly string[]>)[site]!;
      const others = voters.filter((id) => !members.includes(id));
      expect(canWriteWithout([site, ...others.slice(0, more)]), site).toBe(true);
      expect(canWriteWithout([site, ...others.slice(0, more + 1)]), site).toBe(false);
    }
  });
});

test.each([
  ['no server can lead', 2000],
  ['one site is too far for the timeouts', { 'A-B': 10, 'A-C': 2000, 'B-C': 2000 }],
])('the margin is left out if %s', async (_, roundTrips) => {
  const { margin, markdown } = await survive('raft', { servers: ONE_EACH, roundTrips, seeds: 1 });
  expect(margin).toBeNull();
  expect(markdown).not.toContain('can be down');
});
