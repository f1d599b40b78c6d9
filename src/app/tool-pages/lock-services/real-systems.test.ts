/**
 * Schedules that follow the documented behaviour of Consul 1.7, etcd 3.4 and Redis 8. Each is assembled as the command
 * line would, so these tests also pin the default settings. `measured.test.ts` has the runs on real servers.
 * @module-tag slow
 */
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { describe, expect, test } from 'vitest';
import type { LockService } from './experiments.ts';
import { momentsOf } from '#app/tool-pages/experiments/suite.ts';

async function played(service: LockService, plan: string, parts: ScenarioParts = {}, until = 8_000) {
  const plugin = await plugins.find(({ name }) => name === service)!.load();
  const { scenario, loadErrors } = assemble(plugin, { servers: 4, clients: 2, plan: plan.split('; '), ...parts });
  expect(loadErrors).toEqual([]);
  const moments: Moment[] = [];
  let checked = initialCheckState(plugin, scenario);
  for (const moment of momentsOf(plugin, scenario, until)) {
    if (moments.length > 0) checked = checkMoment(plugin, checked, moment, moments.at(-1)!.world);
    moments.push(moment);
  }
  return {
    violated: checked.violated.map(({ property }) => property),
    /** The reason for each property that failed but was not guaranteed. */
    excused: Object.fromEntries(
      checked.excused.map(({ property, exemption }) => [property, `${exemption.kind} ${exemption.node}`]),
    ),
    /** Returns the time at which the node first emitted the note. */
    at: (node: NodeId, note: string): Millis | undefined =>
      moments.find((one) => one.node === node && one.effects.some((made) => made.type === 'note' && made.note === note))
        ?.world.now,
  };
}

const HELD = '500ms request c1 lock x; 700ms request c2 lock x';

describe('Consul', () => {
  const CUT_OFF = `${HELD}; 1500ms partition c1 | n1,n2,n3`;

  test.each([false, true])(
    'a partitioned holder stops only when the link is restored (nodeCheck %s)',
    async (nodeCheck) => {
      const { at, violated, excused } = await played('consul-lock', `${CUT_OFF}; 7000ms heal`, {
        settings: { nodeCheck },
      });
      expect(at('c2', 'has-lock')).toBeLessThan(7_000);
      expect(at('c1', 'lost-lock')).toBeGreaterThan(7_000);
      expect([violated, excused['BeliefInside']]).toEqual([[], expect.stringMatching(/^client-cut/)]);
    },
  );

  test('a holder that times its own renewals stops first', async () => {
    const { at, excused } = await played('consul-lock', CUT_OFF, { settings: { renewalDeadline: true } });
    expect(at('c1', 'lost-lock')).toBeLessThan(at('c2', 'has-lock')!);
    expect(excused).toEqual({});
  });

  test.each(['n1', 'n2', 'n3'])(
    'a leader crash stops both the holder and the waiter when they are connected to %s',
    async (server) => {
      const plan = `500ms request c1>${server} lock x; 700ms request c2>${server} lock x; 1500ms crash leader`;
      const { at, violated } = await played('consul-lock', `${plan}; 3000ms request c2 lock x`, {}, 3_500);
      expect(at('c1', 'lost-lock')).toBeLessThan(1_600);
      expect(at('c2', 'stops-waiting')).toBeLessThan(1_600);
      // The lab's holder repeats its release, so there is no lock-delay. In Consul 1.7.3 the key stays held.
      expect([violated, at('c2', 'has-lock')]).toEqual([[], expect.any(Number)]);
    },
  );

  test('with monitor retries the holder keeps its lock through a leader crash', async () => {
    const { at } = await played('consul-lock', `${HELD}; 1500ms crash leader`, { settings: { monitorRetries: 3 } });
    expect([at('c1', 'read-fails'), at('c1', 'lost-lock')]).toEqual([expect.any(Number), undefined]);
  });

  test.each(['10s', '-10s'])('a clock jump of %s does not change the lock-delay', async (jump) => {
    const ended = `${HELD}; 1000ms request leader end-session c1`;
    const { at, excused } = await played('consul-lock', `${ended}; 1200ms clock leader jump ${jump}`, {}, 3_500);
    expect(at('c2', 'has-lock')).toBe((await played('consul-lock', ended, {}, 3_500)).at('c2', 'has-lock'));
    expect(at('c2', 'has-lock')).toBeGreaterThan(2_500);
    expect(excused).not.toHaveProperty('DelayHeld');
  });
});

describe('etcd', () => {
  const AT_TWO_SERVERS = '500ms request c1>n1 lock x; 700ms request c2>n3 lock x';

  test('a holder whose server hangs loses its lock, unless transport keep-alives notice in time', async () => {
    const plan = `${AT_TWO_SERVERS}; 1500ms pause n1`;
    const { at, violated } = await played('etcd-lock', plan, {}, 4_000);
    expect([at('c1', 'lost-lock'), at('c2', 'has-lock'), violated]).toEqual([
      expect.any(Number),
      expect.any(Number),
      [],
    ]);
    const detected = await played('etcd-lock', plan, { settings: { dialKeepAlive: true } }, 4_000);
    expect([detected.at('c1', 'lost-lock'), detected.at('c2', 'has-lock')]).toEqual([undefined, undefined]);
  });

  test.each([
    ['crash n1', 4],
    ['crash leader', 4],
    ['crash n2; 1500ms crash n1', 6],
  ])('a holder keeps its lock after %s, because a crash breaks the connection', async (fault, servers) => {
    const { at } = await played('etcd-lock', `${AT_TWO_SERVERS}; 1500ms ${fault}`, { servers }, 4_000);
    expect([at('c1', 'lost-lock'), at('c2', 'has-lock')]).toEqual([undefined, undefined]);
  });

  test('a partitioned holder may notice either before or after the next client gets the lock', async () => {
    const isLate: boolean[] = [];
    for (const cut of [1_200, 1_550, 1_900, 2_250]) {
      const { at, violated } = await played('etcd-lock', `${HELD}; ${cut}ms partition c1 | n1,n2,n3`, {}, 4_000);
      expect(violated).toEqual([]);
      isLate.push(at('c1', 'lost-lock')! > at('c2', 'has-lock')!);
    }
    expect(new Set(isLate)).toEqual(new Set([false, true]));
  });

  test('an application that does not watch its session loses an update', async () => {
    const plan = '500ms request c1 cycle x; 700ms request c2 cycle x; 800ms partition c1 | n1,n2,n3';
    const violatedWithout = async (...rules: readonly string[]) =>
      (await played('etcd-lock', plan, { settings: { work: 3_000 }, off: ['fence-writes', 'fence-reads', ...rules] }))
        .violated;
    expect(await violatedWithout('stop-when-lost')).toEqual(expect.arrayContaining(['StopsWhenLost', 'NoLostUpdate']));
    expect(await violatedWithout()).toEqual([]);
  });
});

describe('Redis', () => {
  const LONG_LOCK = { ttl: 60_000, extendEvery: 0 };
  const BARE_MAJORITY = '400ms partition c1 | n4,n5; 500ms request c1 lock x';
  const restart = (server: string, lose: string) =>
    `5500ms crash ${server}${lose}; 5600ms restart ${server}; 5700ms request c2 lock x`;

  test.each([
    [' lose 9', ['fsync-or-wait']],
    ['', []],
  ])('a Redlock master that crashes%s and restarts forgets an old lock', async (lose, off) => {
    const plan = `${BARE_MAJORITY}; ${restart('n3', lose)}`;
    const { violated, excused } = await played('redlock', plan, { servers: 6, settings: LONG_LOCK, off });
    expect([violated, excused['OneHolder']]).toEqual([[], 'server-crash n3']);
  });

  test.each([{ persistence: 'everysec' }, { persistence: 'always' }, { recovery: 'wait' }, { recovery: 'fsync' }])(
    'Redlock keeps an old lock through a restart with %j',
    async (safer) => {
      const parts = { servers: 6, settings: { ...LONG_LOCK, ...safer } };
      const { at, violated, excused } = await played('redlock', `${BARE_MAJORITY}; ${restart('n3', ' lose 9')}`, parts);
      expect([at('c2', 'has-lock'), violated, excused]).toEqual([undefined, [], {}]);
    },
  );

  test('a single master forgets an old lock, and the reason names its crash rather than an earlier one', async () => {
    const plan = `500ms request c1 lock x; 900ms crash n2; ${restart('n1', '')}`;
    const { violated, excused } = await played('redis-lock', plan, { settings: LONG_LOCK });
    expect([violated, excused['OneHolder']]).toEqual([[], 'server-crash n1']);
  });

  test('a clock jump on one Redlock master gives two holders, unless keys expire by a monotonic clock', async () => {
    const plan = `${BARE_MAJORITY}; 600ms clock n3 jump 10s; 650ms request c2 lock x`;
    const { violated, excused } = await played('redlock', plan, { servers: 6 }, 1_200);
    expect([violated, excused['OneHolder']]).toEqual([[], 'clock-jump n3']);
    expect((await played('redlock', plan, { servers: 6, settings: { wallClock: false } }, 1_200)).excused).toEqual({});
  });
});

test('a row that is never renewed passes to the next client after one lease', async () => {
  const { at, violated } = await played('row-lock', HELD, { servers: 2, settings: { renewEvery: 0 } }, 2_200);
  expect(at('c1', 'lost-lock')).toBeLessThan(at('c2', 'has-lock')!);
  expect([at('n1', 'row-renewed'), violated]).toEqual([undefined, []]);
});

test('the command line reports how many of the five servers are masters', async () => {
  expect((await commandLine('run redlock', { plugins, files: {} })).out).toMatch(/^cluster +4 masters; n5 is the/m);
});
