import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fmix32 } from '#base/prng.ts';
import { parseIpAddress } from './address.ts';
import { ALL_FULL, idleServers, NO_SERVER, pick, recordFailure, recordLatency, startPicker } from './picker.ts';
import type { PickerState, PickInput } from './picker.ts';
import { ALGORITHMS, defaultPool, defaultServer, PRODUCTS, type Pool, type PoolServer, type Product } from './pool.ts';

function poolWith(product: Product, algorithm: Pool['algorithm'], servers: readonly Partial<PoolServer>[]): Pool {
  return {
    ...defaultPool(
      product,
      servers.map((one, at) => ({ ...defaultServer(product, `s${at}`, at), ...one })),
    ),
    algorithm,
  };
}

function request(pool: Pool, number: number, change: Partial<PickInput> = {}): PickInput {
  const source = `10.${number % 256}.${number >> 8}.1`;
  return {
    servers: idleServers(pool),
    tried: [],
    source,
    uri: `/k${number}`,
    session: '',
    random: fmix32(number),
    now: 0,
    ...change,
  };
}

function picks(pool: Pool, count: number, change: Partial<PickInput> = {}, start = startPicker(pool)): number[] {
  let state = start;
  return Array.from({ length: count }, (_, number) => {
    const picked = pick(pool, state, request(pool, number, change));
    state = picked.state;
    return picked.server;
  });
}

const shareOf = (server: number, all: readonly number[]): number =>
  all.filter((one) => one === server).length / all.length;
const withOpen = (...counts: number[]) => ({ servers: counts.map((open) => ({ up: true, weight: 1, open })) });

test(
  'every algorithm picks a usable server whenever there is one, and depends only on its plain state',
  { tags: 'slow' },
  async () => {
    const server = fc.record({
      weight: fc.nat(5),
      backup: fc.boolean(),
      down: fc.boolean(),
      maxConnections: fc.nat(2),
    });
    const status = fc.record({ up: fc.boolean(), weight: fc.constantFrom(0, 0.3, 1, 7), open: fc.nat(2) });
    const step = fc.record({
      statuses: fc.array(status, { minLength: 4, maxLength: 4 }),
      tried: fc.uniqueArray(fc.nat(3), { maxLength: 2 }),
    });
    const choices = [
      fc.constantFrom(...PRODUCTS),
      fc.constantFrom(...ALGORITHMS),
      fc.array(server, { minLength: 4, maxLength: 4 }),
      fc.array(step),
    ] as const;
    await fc.assert(
      fc.property(...choices, (product, algorithm, servers, steps) => {
        const pool = poolWith(product, algorithm, servers);
        let state = startPicker(pool);
        for (const [number, { statuses, tried }] of steps.entries()) {
          const input = request(pool, number, { servers: statuses, tried });
          const copy: PickerState = JSON.parse(JSON.stringify(state));
          const picked = pick(pool, state, input);
          expect([state, picked]).toEqual([copy, pick({ ...pool }, copy, input)]);
          const usable = [0, 1, 2, 3].filter((at) => statuses[at]!.up && statuses[at]!.weight > 0);
          const isFull = (at: number): boolean => statuses[at]!.open >= (servers[at]!.maxConnections || Infinity);
          const regular = usable.filter((at) => !servers[at]!.backup);
          if (product === 'haproxy') {
            expect(picked.server === NO_SERVER).toBe(usable.length === 0);
            if (picked.server === ALL_FULL) expect(usable.some(isFull)).toBe(true);
            if (picked.server >= 0) expect(regular.length > 0 ? regular : usable).toContain(picked.server);
          } else {
            const free = usable.filter((at) => !isFull(at) && !tried.includes(at));
            if (picked.server >= 0) expect(free).toContain(picked.server);
            else if (!tried.some((at) => servers[at]!.backup)) expect(free).toEqual([]);
          }
          state = picked.state;
        }
      }),
      { numRuns: 300 },
    );
  },
);

test.each([
  ['generic', ALL_FULL],
  ['nginx', NO_SERVER],
  ['haproxy', ALL_FULL],
] as const)('%s reports servers at their limit with %i', (product, result) => {
  expect(picks(poolWith(product, 'round-robin', [{ maxConnections: 1 }]), 1, withOpen(1))).toEqual([result]);
});

test('nginx lowers the weight of a failed server and restores it gradually', () => {
  const pool = poolWith('nginx', 'round-robin', [{ weight: 5 }, {}, {}]);
  expect(picks(pool, 4, {}, recordFailure(pool, startPicker(pool), 0))).toEqual([1, 2, 0, 0]);
});

describe.each(PRODUCTS)('%s', (product) => {
  test('picks at random in proportion to the weights', () => {
    const all = picks(poolWith(product, 'random', [{ weight: 100 }, { weight: 200 }, { weight: 100 }]), 4_000);
    expect(Math.abs(shareOf(1, all) - 0.5)).toBeLessThan(0.04);
  });

  test('compares a reported load instead of the open requests', () => {
    const servers = [
      { up: true, weight: 1, open: 9, load: 0 },
      { up: true, weight: 1, open: 0, load: 3 },
    ];
    expect(picks(poolWith(product, 'least-connections', [{}, {}]), 2, { servers })).toEqual([0, 0]);
  });

  test('moves only the keys of a server that leaves the ring', () => {
    const pool = poolWith(product, 'consistent-hash', [{ weight: 9 }, { weight: 9 }, { weight: 9 }]);
    const hashed = { ...pool, hashAvalanche: true };
    const before = picks(hashed, 300);
    const after = picks(hashed, 300, { servers: idleServers(pool).with(1, { up: false, weight: 9, open: 0 }) });
    expect(shareOf(1, before)).toBeGreaterThan(0.2);
    expect(after.map((server, at) => server === before[at])).toEqual(before.map((server) => server !== 1));
  });
});

test('two choices never picks the busiest server in nginx, but does when HAProxy draws it twice', () => {
  const servers = withOpen(0, 1, 5).servers.map((status) => ({ ...status, weight: 100 }));
  const run = (product: Product) => picks(poolWith(product, 'two-choices', servers), 3_000, { servers });
  expect(shareOf(2, run('nginx'))).toBe(0);
  expect(Math.abs(shareOf(0, run('nginx')) - 2 / 3)).toBeLessThan(0.03);
  expect(Math.abs(shareOf(2, run('haproxy')) - 1 / 9)).toBeLessThan(0.03);
});

describe('peak EWMA', () => {
  const pool = poolWith('generic', 'peak-ewma', [{}, {}]);
  const afterSpike = recordLatency(pool, recordLatency(pool, startPicker(pool), 0, 500, 0), 1, 10, 0);

  test('takes a peak at once and forgets it with the time constant', () => {
    expect(afterSpike.costs).toEqual([500, 10]);
    expect(recordLatency(pool, afterSpike, 0, 10, 10_000).costs[0]).toBeCloseTo(10 + 490 / Math.E, 6);
  });

  test('multiplies the latency by the open requests', () => {
    expect(picks(pool, 1, withOpen(0, 48), afterSpike)).toEqual([1]);
    expect(picks(pool, 1, withOpen(0, 50), afterSpike)).toEqual([0]);
  });

  test('returns to a slow server, because reading its cost decays it', () => {
    const later = recordLatency(pool, afterSpike, 1, 10, 60_000);
    expect(picks(pool, 1, { now: 60_000 }, later)).toEqual([0]);
  });

  test('avoids a busy server that has never responded', () => {
    expect(picks(pool, 3, withOpen(9, 1), recordLatency(pool, startPicker(pool), 0, 5_000, 0))).toEqual([0, 0, 0]);
  });
});

test.each([
  ['10.0.0.255', '10.0.0.255'],
  ['2001:db8::1', '32.1.13.184.0.0.0.0.0.0.0.0.0.0.0.1'],
  ['::ffff:1.2.3.4', '0.0.0.0.0.0.0.0.0.0.255.255.1.2.3.4'],
  ['::1.2.3.4', '0.0.0.0.0.0.0.0.0.0.0.0.1.2.3.4'],
  ['010.0.0.1', '10.0.0.1'],
  ...['10.0.0.256', '10.0.0', 'fe80::1%eth0', '::ffff:0x1.2.3.4', '1::2::3', '1:2:3', ':1', 'host'].map((text) => [
    text,
    undefined,
  ]),
])('parseIpAddress(%s) gives %s', (text, bytes) => {
  expect(parseIpAddress(text!)?.join('.')).toBe(bytes);
});
