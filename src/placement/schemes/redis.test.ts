import { expect, test } from 'vitest';
import { built } from '#placement/build.ts';
import { member, type Placement } from '#placement/placement.ts';
import { redis } from './redis.ts';

/**
 * The slots of one Redis 7.0.15 cluster after `redis-cli --cluster create` and four rebalances: two joins, a departure
 * and two joins at once. The masters are in the order in which `redis-cli --cluster check` listed them beforehand.
 */
const RECORDED: readonly Record<string, string>[] = [
  {
    m1: '0-5460',
    m2: '5461-10922',
    m3: '10923-16383',
  },
  {
    m1: '1365-5460',
    m3: '12288-16383',
    m2: '6827-10922',
    m4: '0-1364 5461-6826 10923-12287',
  },
  {
    m1: '2185-5460',
    m5: '0-819 1365-2184 6827-7646 12288-13107',
    m2: '7647-10922',
    m4: '820-1364 5461-6826 10923-12287',
    m3: '13108-16383',
  },
  {
    m1: '2185-5460 7647-8466',
    m5: '0-819 1365-2184 6827-7646 10107-10922 12288-13107',
    m4: '820-1364 5461-6826 8467-9286 10923-12287',
    m3: '9287-10106 13108-16383',
  },
  {
    m1: '3551-5460 7647-8466',
    m6: '820-1364 5461-6281 9287-10106 13108-13653',
    m5: '1911-2184 6827-7646 10107-10922 12288-13107',
    m4: '6282-6826 8467-9286 10923-12287',
    m3: '13654-16383',
    m7: '0-819 1365-1910 2185-3550',
  },
];

function slotRanges({ figure, members }: Placement): Record<string, string> {
  if (figure.shape !== 'slots') throw new Error('no slots');
  const ranges = members.map((): string[] => []);
  let first = 0;
  figure.owners.forEach((owner, slot) => {
    if (figure.owners[slot + 1] === owner) return;
    ranges[owner]!.push(`${first}-${slot}`);
    first = slot + 1;
  });
  return Object.fromEntries(members.map(({ id }, index) => [id, ranges[index]!.join(' ')]));
}

test('every slot goes where redis-cli moved it in a real cluster', () => {
  let before: Placement | null = null;
  for (const slots of RECORDED) {
    const masters = Object.keys(slots).map((id) => member(id));
    before = built(redis, masters, {}, { keys: [], before });
    expect(slotRanges(before)).toEqual(slots);
  }
});
