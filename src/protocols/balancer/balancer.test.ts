/** The mechanisms that the measured rows do not cover, and the handling of bad input. */
import { assembleNew } from '#app/share/start-problem.ts';
import { explain } from '#app/share/strings/strings.ts';
import { formSettings, withPreset } from '#model/presets.ts';
import type { Scenario } from '#model/trace.ts';
import { balancerIn } from '#protocols/shared/proxy/verify/observer.ts';
import { balancerScenario, runBalancer } from '#testing/subjects/balancer-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import plugin from './index.ts';
import { mainConfig } from './node/settings.ts';

type Config = Scenario['config'];

const STEADY = { rate: 100, arrivals: 'even', serviceTime: 1 };

test.each([
  ['crash s1', 'default', 'connect-error', 4],
  ['pause s1', 'off', 'connect-timeout', 102],
  ['cut lb1-s1', 'off', 'connect-timeout', 102],
  ['cut lb1-s1', 'on', 'timeout', 302],
  ['request s1 fail 100% hang', 'off', 'timeout', 304],
])('after %s, with keepAlive %s, a try ends with %s', (fault, keepAlive, failure, latency) => {
  const config = { keepAlive, connectTimeout: 100, responseTimeout: 300 };
  const run = runBalancer(config, `10ms ${fault}\n20ms request c1 get /`, 1_000);
  expect(run.notes('try-fails')).toMatchObject([{ failure }]);
  expect(run.ended).toMatchObject([{ latency, outcome: failure === 'timeout' ? 'failed' : 'refused' }]);
});

test('a crash during a request retries a GET but not a POST', () => {
  const plan = (verb: string) => `10ms request c1 ${verb} /\n15ms crash s1`;
  const outcomes = ['get', 'post'].map((verb) => runBalancer({ product: 'nginx' }, plan(verb), 200).ended[0]!.outcome);
  expect(outcomes).toEqual(['ok', 'failed']);
});

test('a crash with thousands of open requests fails each of them', { tags: 'slow' }, () => {
  const run = runBalancer(
    { servers: 1, serviceTime: 5_000 },
    '0ms request c1 burst 5000/s for 300ms\n400ms crash s1',
    500,
  );
  expect(run.notes('try-fails').length).toBeGreaterThan(1_200);
  expect([balancerIn(run.world.nodes['lb1'])!.requests.size, run.violated]).toEqual([0, []]);
});

test('a paused server with a full inbox is silent, and is not mistaken for a crashed one', { tags: 'slow' }, () => {
  const config = { servers: 1, check: true, checkInterval: 1_000 };
  const run = runBalancer(config, '10ms pause s1\n10ms request c1 burst 5000/s for 250ms', 1_100);
  expect(run.world.packets.filter(({ to }) => to === 's1')).toHaveLength(1_024 + 1);
  expect([run.notes('connection-closed'), run.notes('try-fails')]).toEqual([[], []]);
});

test('a restarted balancer notices a server that is down', () => {
  const run = runBalancer({}, '10ms crash lb1\n20ms crash s1\n30ms restart lb1\n40ms request c1 get /', 100);
  expect(run.notes('try-fails')).toMatchObject([{ failure: 'connect-error' }]);
});

test('a circuit breaker sends one trial per pause, doubles the pause, and closes after a success', () => {
  const plan = '0ms request s1 fail 100%\n1200ms request s1 fail off';
  const run = runBalancer({ ...STEADY, maxFails: 2, failTimeout: 200 }, plan, 2_500);
  expect(run.notes('ejects-server').map(({ pause }) => pause)).toEqual([200, 400, 800]);
  expect([run.notes('sends-trial').length, run.notes('fails-request').length]).toEqual([3, 4]);
  expect(run.shareOf('s1', run.notes('restores-server')[0]!.time)).toBeCloseTo(1 / 3, 1);
});

describe('a request that is queued when a circuit breaker opens', () => {
  const pool = { servers: 1, rate: 0, maxConnections: 1, maxFails: 1, failTimeout: 500 };
  const config = { ...pool, serviceTime: 200, responseTimeout: 300 };
  const requests = '100ms request c1 get /a\n110ms request c1 get /b\n120ms request c1 get /c';

  test('is the trial as soon as the pause ends', () => {
    const plan = `0s request s1 fail 100% hang\n${requests}\n500ms request s1 fail off`;
    const run = runBalancer(config, plan, 6_000);
    const { time, pause } = run.notes('ejects-server')[0]!;
    expect(run.notes('sends-trial').map((trial) => trial.time)).toEqual([time + pause + 1]);
    expect(run.ended.map(({ outcome }) => outcome)).toEqual(['failed', 'ok', 'ok']);
    const old = runBalancer(config, plan, 6_000, { uncorrected: ['serve-queue-after-pause'] });
    expect(old.ended.map(({ outcome }) => outcome)).toEqual(['failed', 'unknown', 'unknown']);
  });

  test('waits for the doubled pause if another trial fails first', () => {
    const plan = `0s request s1 fail 100% hang\n${requests}\n1500ms request s1 fail off`;
    const run = runBalancer(config, plan, 6_000);
    const ejections = run.notes('ejects-server');
    expect(ejections.map(({ pause }) => pause)).toEqual([500, 1_000]);
    expect(run.notes('sends-trial').map(({ time }) => time)).toEqual(
      ejections.map(({ time, pause }) => time + pause + 1),
    );
    expect(run.ended.map(({ outcome }) => outcome)).toEqual(['failed', 'failed', 'ok']);
  });
});

sweep(['generic', 'haproxy'])('slow start lets a returning server’s share grow (%s)', (product) => {
  const plan = '0ms request lb1 disable s1\n100ms request lb1 enable s1';
  const run = runBalancer({ ...STEADY, product, servers: 2, slowStart: 2_000 }, plan, 3_000);
  expect(run.shareOf('s1', 100, 600)).toBeLessThan(0.2);
  expect(run.shareOf('s1', 2_200)).toBeCloseTo(0.5, 1);
});

test('the balancer queues in order at the connection limit, and rejects what does not fit', () => {
  const plan = [1, 2, 3, 4].map((at) => `${at}ms request c1 get /`).join('\n');
  const run = runBalancer({ servers: 1, maxConnections: 1, balancerQueueLimit: 2 }, plan, 300);
  expect(run.ended.map(({ id, outcome }) => `${id} ${outcome}`)).toEqual([
    'c1.4 refused',
    'c1.1 ok',
    'c1.2 ok',
    'c1.3 ok',
  ]);
});

test('retries back off with jitter, and stop when the budget is used up', () => {
  const config = { ...STEADY, servers: 1, tries: 3, retryBackoff: 40, retryBudget: 10 };
  const run = runBalancer(config, '0ms request s1 fail 100% 503', 2_000);
  const retries = run.notes('retries-request');
  expect(retries.every(({ retry, delay }) => delay <= 40 * retry)).toBe(true);
  expect(new Set(retries.map(({ delay }) => delay)).size).toBeGreaterThan(10);
  expect(retries.length).toBeGreaterThanOrEqual(28);
  expect(retries.length).toBeLessThanOrEqual(30);
});

test('a hedged request cancels the slower copy, and a POST is never hedged', () => {
  const plan = (verb: string) => `0ms request s1 slowdown 20\n5ms request c1 ${verb} /`;
  const [get, post] = ['get', 'post'].map((verb) => runBalancer({ hedgeAfter: 50 }, plan(verb), 1_000));
  expect([get!.picks(), post!.picks()]).toEqual([['s1', 's2'], ['s1']]);
  expect(get!.notes('work-wasted')).toMatchObject([{ node: 's1', cancelled: true }]);
});

test.each(['cookie', 'source'])(
  'a session sticks by %s while its server drains, and moves when it is disabled',
  (sticky) => {
    const plan = '300ms request lb1 drain s1\n600ms request lb1 disable s1\n800ms request lb1 enable s1';
    const run = runBalancer({ ...STEADY, users: 1, sticky }, plan, 1_000);
    expect([new Set(run.picks(0, 600)), new Set(run.picks(610))]).toEqual([new Set(['s1']), new Set(['s2'])]);
  },
);

test('nginx drops a request when its client times out, and HAProxy keeps it', () => {
  const plan = '0ms request s1 fail 100% hang\n5ms request c1 get /';
  const open = (product: string) =>
    balancerIn(runBalancer({ product, clientTimeout: 100 }, plan, 500).world.nodes['lb1'])!.requests.size;
  expect([open('nginx'), open('haproxy')]).toEqual([0, 1]);
});

test('with two layers, the edge spreads users over the balancers and avoids one that has crashed', () => {
  const run = runBalancer({ ...STEADY, layers: 2, balancers: 2 }, '1000ms crash lb1', 2_000);
  expect(new Set(run.picks(0, 1_000))).toEqual(new Set(['lb1', 'lb2', 's1', 's2', 's3']));
  expect([run.successSince(1_100), run.violated]).toEqual([1, []]);
});

describe('settings', () => {
  const poolOf = (config: Config) => mainConfig(balancerScenario(config)).pool;

  test('the product sets the defaults, and an explicit value overrides them', () => {
    expect(poolOf({ product: 'nginx' })).toMatchObject({ tries: 0, responseTimeoutMs: 60_000, keepAlive: false });
    expect(poolOf({ product: 'haproxy' })).toMatchObject({ tries: 4, retryOn: ['connect-error', 'connect-timeout'] });
    expect(poolOf({ product: 'nginx', tries: 1, maxFails: 0 })).toMatchObject({
      tries: 1,
      servers: [{ maxFails: 0 }, {}, {}],
    });
  });

  test('the form shows the product’s defaults, and only settings that have an effect or were changed', () => {
    const form = (config: Config) =>
      Object.fromEntries(formSettings(plugin, config).map(({ setting, value }) => [setting.key, value]));
    expect(form(withPreset(plugin, { servers: 5 }, 'nginx'))).toMatchObject({
      servers: 5,
      maxFails: 1,
      keepAlive: 'off',
    });
    expect(['redispatch' in form({}), 'redispatch' in form({ product: 'haproxy' })]).toEqual([false, true]);
    expect(['rise' in form({}), 'rise' in form({ check: true }), 'rise' in form({ rise: 5 })]).toEqual([
      false,
      true,
      true,
    ]);
  });

  test.each([
    [{ settings: { weights: '1, x' } }, '“x” is not a weight'],
    [{ settings: { retryOn: 'always' } }, '“always” is not a retry condition'],
    [{ settings: { serverOptions: 's1 fast' } }, '“fast” is not a server option'],
    [{ settings: { servers: 25 } }, '24'],
    [{ plan: ['1s request lb1 drain'] }, "for example 'drain s2'"],
    [{ plan: ['1s request lb1 weight s1 999'] }, 'from 0 to 256'],
    [{ plan: ['1s request s1 fail 200%'] }, "'fail 100%'"],
    [{ disks: { s1: {} } }, 'store nothing'],
  ])('%j is refused with a reason', (parts, reason) => {
    expect(explain(assembleNew(plugin, parts).loadErrors[0]!, 'en')).toContain(reason);
  });
});

test('a command for the wrong node or server is explained, and servers can be named as in the file', () => {
  const lines = ['lb1 drain s9', 'lb1 fail 100%', 's1 drain s1', 'lb1 weight s1 5', 'lb1 drain web2'];
  const config = { serverOptions: 's2 name=web2', algorithm: 'source-hash' };
  const run = runBalancer(config, lines.map((line) => `1ms request ${line}`).join('\n'), 10);
  expect([...run.notes('command-rejected'), ...run.notes('work-not-understood')].map(({ why }) => why.en)).toEqual([
    "this balancer has no server 's9'; one of: s1, s2 (web2), s3",
    "'fail 100%' is not a command for a balancer; one of: drain, disable, enable, weight",
    'source-hash uses a fixed table, so the weight can only be 0 or 1; change it in the settings instead',
    "'drain s1' is not a command for a server; one of: fail, slowdown",
  ]);
  expect(run.notes('drains-server')).toMatchObject([{ server: 's2' }]);
});
