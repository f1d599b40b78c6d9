/** What a waiting client sees when the server with its watch fails. */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import { correctionPair, planResults } from '#testing/runs/correction-pair.ts';
import { withBug } from '#testing/checkers/planted-bug.ts';

const QUEUE = '500ms request c1>n1 lock x; 600ms request c2>n3 lock x; 700ms request c3>n1 lock x';
const STRANDED = `${QUEUE}; 1s cut n3-n1,n3-n2`;
const UNLOCK = '3s request c1 unlock x';

/** With this seed, n1 is the leader. */
const partsWith = (settings: ScenarioParts['settings'] = {}): ScenarioParts => ({
  servers: 4,
  clients: 3,
  seed: 3,
  network: { latency: '10ms' },
  settings,
});

/** Whether each of the three clients got the lock, failed, or still waits. */
function outcomesOf(plan: string, settings: ScenarioParts['settings'] = {}): readonly string[] {
  const { results, violated } = planResults(etcdLock, plan, partsWith(settings));
  expect(violated).toEqual([]);
  return results.slice(0, 3).map((result) => (typeof result === 'number' ? 'lock' : String(result ?? 'open')));
}

test('a waiter whose server has no leader is not told that it owns the lock', () => {
  const { fixed, old } = correctionPair(etcdLock, 'watch-stays-at-server', `${STRANDED}; ${UNLOCK}`, partsWith());
  expect(fixed).toMatchObject({ results: [2, null, null, null], violated: [] });
  expect(old.results).toEqual([2, 3, null, null]);
});

describe.each([false, true])('with dialKeepAlive %s', { tags: 'slow' }, (dialKeepAlive) => {
  test.each([
    ['stays stuck while its server responds', '6s request c1 unlock x', 'open'],
    ['gets the lock when its server has a leader again', '4s heal', 'lock'],
    ['gets the lock when its server crashes', '4s crash n3', 'lock'],
    ['needs transport keep-alives to leave a server that hangs', '4s pause n3', dialKeepAlive ? 'lock' : 'open'],
  ])('the waiter %s', (_, line, outcome) => {
    expect(outcomesOf(`${STRANDED}; ${UNLOCK}; ${line}`, { dialKeepAlive })).toEqual(['lock', outcome, 'open']);
  });
});

test.each([false, true])('a watch moves when its server restarts quickly (dialKeepAlive %s)', (dialKeepAlive) => {
  const plan = `${STRANDED}; 5s crash n3; 5010ms restart n3; 5100ms heal; 6s request c1 unlock x`;
  const settings = { dialKeepAlive, ttl: 10_000, giveUpAfter: 8_000 };
  expect(outcomesOf(plan, settings)).toEqual(['lock', 'lock', expect.anything()]);
});

describe('with requireLeader', { tags: 'slow' }, () => {
  const settings = { requireLeader: true };

  test('the request fails, and the next client gets the lock', () => {
    expect(outcomesOf(`${STRANDED}; ${UNLOCK}`, settings)).toEqual(['lock', 'fail', 'lock']);
  });

  test('a client that tries again is at the end of the queue', () => {
    const plan = `${STRANDED}; 2800ms request c2 lock x; ${UNLOCK}; 3500ms request c3 unlock x`;
    expect(planResults(etcdLock, plan, partsWith(settings)).results).toEqual([2, 'fail', 4, 6, null, null]);
  });

  test('an ordinary election cancels no watch', () => {
    expect(outcomesOf(`${QUEUE}; 1s crash n1; ${UNLOCK}`, settings)).toEqual(['lock', 'lock', 'open']);
  });
});

describe('HandedOn catches a lost wake-up', { tags: 'slow' }, () => {
  const silent = withBug<unknown, { readonly type: string }>(etcdLock, ([state, effects]) => [
    state,
    effects.filter((one) => one.type !== 'send' || one.message.type !== 'WatchEvent'),
  ]);

  test.each([
    ['without any fault', `${QUEUE}; ${UNLOCK}; 7s heal`],
    ['once the waiter’s server has a leader again', `${STRANDED}; ${UNLOCK}; 3500ms heal; 7s heal`],
  ])('%s', (_, plan) => {
    expect(planResults(etcdLock, plan, partsWith()).violated).toEqual([]);
    expect(planResults(silent, plan, partsWith()).violated).toEqual(['HandedOn']);
  });
});
