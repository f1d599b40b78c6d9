import { expect, test } from 'vitest';
import { chosenSettings } from '#app/share/scenario.ts';
import { configOfRow } from '#testing/real-systems/balancer-picks.ts';
import { measuredRows, sampleConfig } from '#testing/real-systems/balancer-rows.ts';
import { readConfig } from './config/read.ts';
import { defaultPool, defaultServer } from './pool.ts';
import { balancerSettings, POOL_SETTINGS, poolOf, serverIds, settingsOf } from './settings.ts';

const DEFAULTS = Object.fromEntries(POOL_SETTINGS.map(({ key, value }) => [key, value]));

test('every parsed pool becomes valid settings that describe the same pool', () => {
  const texts = [
    ...measuredRows('configs').map(([file]) => sampleConfig(file)),
    ...measuredRows('generated_picks').map(([program, lines]) => configOfRow(program, lines)),
    'upstream u { server "unix:/run/a b;c,d=100%.sock"; }',
  ];
  for (const { pool } of texts.flatMap((text) => readConfig(text).pools)) {
    const settings = settingsOf(pool);
    expect(chosenSettings([], POOL_SETTINGS, settings)).toEqual({ ...DEFAULTS, ...settings });
    expect(poolOf(settings, serverIds(pool))).toEqual(pool);
  }
});

test('the default settings describe the generic pool, and switches follow the product', () => {
  expect(poolOf(DEFAULTS, ['s1'])).toEqual(defaultPool('generic', [defaultServer('generic', 's1', 0)]));
  expect(poolOf({ ...DEFAULTS, product: 'haproxy' }, ['s1'])).toMatchObject({
    keepAlive: false,
    retryNonIdempotent: true,
  });
});

test('server options override the shared settings', () => {
  const config = {
    ...DEFAULTS,
    weights: '3',
    check: true,
    serverOptions: 's2 backup check=off failTimeout=2s; s9 down',
  };
  expect(poolOf(config, ['s1', 's2']).servers).toMatchObject([
    { weight: 3, check: true, backup: false },
    { weight: 1, check: false, backup: true, failTimeoutMs: 2_000 },
  ]);
});

test.each([
  [{ weights: '1, 1.5' }, '“1.5” is not a weight'],
  [{ weights: '300', product: 'haproxy' }, 'at most 256'],
  [{ weights: '20000', algorithm: 'consistent-hash' }, 'add up to at most 13,107'],
  [{ retryOn: 'error' }, '“error” is not a retry condition'],
  [{ serverOptions: 'backup' }, 'There is no server “backup”'],
  [{ serverOptions: 's2 failTimeout=0.4ms' }, 'failTimeout=0.4ms'],
  [{ serverOptions: 's1 spare' }, '“spare” is not a server option'],
  [{ serverOptions: 's1 rise=0' }, '“rise=0” has an invalid value'],
])('%j is refused', (change, message) => {
  expect(() => poolOf({ ...DEFAULTS, ...change }, ['s1', 's2'])).toThrow(message);
});

test('a pool can be run only if it fits on the nodes', () => {
  const settingsFor = (count: number) =>
    balancerSettings(readConfig(`server-template w ${count} app:80`).pools[0]!.pool);
  expect(settingsFor(24)['servers']).toBe(24);
  expect(() => settingsFor(25)).toThrow('1 to 24 servers, but this pool has 25');
});
