/** The lock properties catch bugs that the claims hide, and a fault excuses only what it can have caused. */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Effect } from '#model/protocol.ts';
import { planResults } from '#testing/runs/correction-pair.ts';
import { withBug } from '#testing/checkers/planted-bug.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import chubby from '#protocols/chubby/index.ts';
import consul from '#protocols/consul-lock/index.ts';
import etcd from '#protocols/etcd-lock/index.ts';
import rowLock from '#protocols/row-lock/index.ts';

const violatedIn = (plugin: ProtocolPlugin, plan: string, parts: ScenarioParts = {}): readonly string[] =>
  planResults(plugin, plan, { servers: 2, clients: 2, network: { latency: '5ms' }, ...parts }).violated;

/** Rewrites the JSON of every effect of one type. */
function rewriting(
  plugin: ProtocolPlugin,
  type: Effect<never, never>['type'],
  from: RegExp,
  to: string,
): ProtocolPlugin {
  return withBug(plugin, ([state, effects]) => [
    state,
    effects.map((one) => (one.type === type ? (JSON.parse(JSON.stringify(one).replace(from, to)) as typeof one) : one)),
  ]);
}

const CYCLES = '0s request c1 cycle x; 1s request c2 cycle x';
const EXPIRY = '0s request c1 lock x; 100ms pause c1; 200ms request c2 lock x; 2s resume c1';
const CRASH = '0s request c1 lock x; 1s crash n1 lose 9';

sweep([
  ['NoLostUpdate', 'a write is acknowledged before its fsync', CYCLES, 'persist', /persist/, 'write'],
  ['NoLostUpdate', 'the disk drops an earlier update', CYCLES, 'persist', /c1.1 c2.1/, 'c2.1'],
  ['EndsRightly', 'a crash loses a committed grant', CRASH, 'persist', /persist/, 'write'],
  ['EndsRightly', 'the service invents a release', EXPIRY, 'fact', /expired/, 'released'],
  ['EndsRightly', 'the service invents an operator', EXPIRY, 'fact', /expired/, 'operator'],
] as const)('%s is violated if %s', (property, _, plan, type, from, to) => {
  expect(violatedIn(rowLock, plan)).toEqual([]);
  expect(violatedIn(rewriting(rowLock, type, from, to), plan)).toContain(property);
});

test('TokensRise is violated if clients receive the same token', { tags: 'slow' }, () => {
  const plan = `${CYCLES}; 2s heal`;
  expect(violatedIn(consul, plan)).toEqual([]);
  expect(violatedIn(rewriting(consul, 'send', /"lockIndex":2/, '"lockIndex":1'), plan)).toEqual(['TokensRise']);
});

describe('a failure is not excused', { tags: 'slow' }, () => {
  test.each([
    ['another client’s cut', '8s cut c2-n1'],
    ['the end of another client’s session', '8s request n1 end-session c2'],
    ['a timer that was fired long before', '1s fire c2 renew'],
    ['a pause that ended long before', '1s pause c1; 1400ms resume c1'],
  ])('by %s', (_, fault) => {
    const neverRenewing = withBug(etcd, ([state, effects], _before, { clock }) => [
      state,
      effects.filter((one) => clock < 8_000 || one.type !== 'setTimer' || one.timer !== 'renew'),
    ]);
    const plan = `${fault}; 8s request c1 lock x; 10s heal`;
    expect(violatedIn(etcd, plan)).toEqual([]);
    expect(violatedIn(neverRenewing, plan)).toContain('BeliefInside');
  });

  test('by a lost commit if the resource does not rely on tokens', () => {
    const plan = `0s request c1 cycle x; 400ms crash n1 lose 9; 600ms restart n1; 1s request c2 cycle x; 2s heal`;
    const planted = rewriting(rowLock, 'send', /c1.1 c2.1/, 'c2.1');
    const settings = { synchronousCommit: false, protection: 'version' };
    expect(violatedIn(planted, plan, { settings })).toContain('NoLostUpdate');
  });

  test.each([
    ['is never flushed', 'setTimer', /"setTimer"/, '"cancelTimer"'],
    ['is written but not synced', 'persist', /persist/, 'write'],
  ] as const)('by a crash long after an asynchronous commit that %s', (_, type, from, to) => {
    const plan = `${CRASH}; 1100ms restart n1; 1200ms request c2 lock x`;
    const settings = { synchronousCommit: false, expiry: 'never' };
    expect(violatedIn(rowLock, plan, { settings })).toEqual([]);
    expect(violatedIn(rewriting(rowLock, type, from, to), plan, { settings })).toEqual(
      expect.arrayContaining(['EndsRightly', 'TokensRise']),
    );
  });

  test('by a forward jump of the clock of a database’s client', () => {
    const planted = rewriting(rowLock, 'setTimer', /"lease:x","after":\[.*\]/, '"lease:x","after":[5000,5000]');
    expect(violatedIn(planted, '0s request c1 lock x; 2ms clock c1 jump 100ms')).toContain('LeaseInside');
  });

  test('by a new leader of Consul that has applied the invalidation itself', () => {
    const planted = rewriting(consul, 'setTimer', /"delay:x","after":\[.*\]/, '"delay:x","after":[1,1]');
    const plan = `1s request c1 lock x; 1500ms request leader end-session c1; 1600ms crash leader;
      2s request c2 lock x; 3s heal`;
    const parts = { servers: 4, settings: { lockDelay: 5_000 } };
    expect(violatedIn(consul, plan, parts)).toEqual([]);
    expect(violatedIn(planted, plan, parts)).toContain('DelayHeld');
  });

  test('by the end of another session, if a client of Chubby reads without permission', () => {
    const plan = `1s request n1 end-session c3; 1s request c1 set x 1; 1200ms request c2 get x; 1300ms cut n1>c2;
      1300ms request c1 acl x read c1; 1400ms request c2 get x`;
    expect(violatedIn(chubby, plan, { clients: 3 })).toEqual([]);
    expect(violatedIn(chubby, plan, { clients: 3, off: ['invalidate-before-write'] })).toContain('AccessChecked');
  });
});

test('a crash of the database excuses overlapping accesses, even if it loses no commit', () => {
  const plan = `0s slow c1>n2 40ms; 1s request c1 cycle x; 1357ms crash n1; 1358ms restart n1;
    1367ms request c2 cycle x`;
  const settings = { expiry: 'connection', protection: 'version' };
  const parts = { servers: 2, clients: 2, network: { latency: '5ms' }, settings };
  // c2 reads before c1's write arrives, so the version check refuses its own write.
  expect(planResults(rowLock, plan, parts)).toMatchObject({ results: [null, 'fail'], violated: [] });
});
