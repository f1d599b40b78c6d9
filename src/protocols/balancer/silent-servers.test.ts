/** Faults whose results on real nginx 1.22.1 and HAProxy 2.6.12 depend on timing or on overlapping requests. */
import { describe, expect, test } from 'vitest';
import { readConfig } from '#balancing/config/read.ts';
import { balancerSettings } from '#balancing/settings.ts';
import type { Scenario } from '#model/trace.ts';
import { runBalancer } from '#testing/subjects/balancer-run.ts';
import { balancerPresets } from './presets.ts';

function runFile(text: string, settings: Scenario['config'], plan: string, until: number) {
  const run = runBalancer({ ...balancerSettings(readConfig(text).pools[0]!.pool), ...settings }, plan, until);
  expect(run.violated).toEqual([]);
  return run;
}

const backend = (...lines: string[]): string => ['backend web', ...lines].join('\n');
const SERVERS = ['server a 10.0.0.1:80', 'server b 10.0.0.2:80'];

describe.each([
  [
    'nginx',
    `upstream u { server 10.0.0.1:80; server 10.0.0.2:80; keepalive 16; }
    server { location / { proxy_pass http://u; proxy_connect_timeout 1s;
      proxy_http_version 1.1; proxy_set_header Connection ""; } }`,
  ],
  ['HAProxy', backend('http-reuse always', 'timeout connect 1s', 'option redispatch', ...SERVERS)],
])('%s with connection reuse and a silent server', (_, text) => {
  const lost = (simplified: boolean): number =>
    runFile(text, { rate: 20, arrivals: 'even', serviceTime: 1, simplified }, '2s pause s2', 20_000).ended.filter(
      ({ outcome }) => outcome !== 'ok',
    ).length;

  test('loses only the request that takes the idle connection', { tags: 'slow' }, () => expect(lost(false)).toBe(1));
  test('loses every other request under the rules of older saved runs', { tags: 'slow' }, () =>
    expect(lost(true)).toBe(130),
  );
});

describe('HAProxy’s timeout check', () => {
  const markedDownAt = (plan: string, ...lines: string[]): number =>
    runFile(backend(...lines, ...SERVERS.map((line) => `${line} check`)), {}, plan, 60_000).notes('marks-down')[0]!
      .time;

  test('does not extend the time to connect', () => {
    const usual = markedDownAt('5s pause s2', 'timeout connect 10s');
    expect(markedDownAt('5s pause s2', 'timeout connect 10s', 'timeout check 10s')).toBe(usual);
    expect(Math.round((usual - 5_000) / 1_000)).toBe(10);
  });

  test('lets a shorter connect timeout end a check', () => {
    const time = markedDownAt('5s pause s2', 'timeout connect 500ms', 'timeout check 10s');
    expect(Math.round((time - 5_000) / 100)).toBe(3 * 5 + 2 * 20);
  });

  test('limits the wait for the response', () => {
    const time = markedDownAt('5s request s2 fail 100% hang', 'option httpchk', 'timeout check 10s');
    expect(Math.round((time - 5_000) / 1_000)).toBe(3 * 10 + 2 * 2);
  });
});

test.each([
  ['option redispatch', ['s1', 's2', 's2', 's1'], 0],
  ['no option redispatch', ['s1', 's1'], 2],
])('with %s, four overlapping requests for a server whose queue holds one go to %j', (option, picks, refused) => {
  const text = backend(
    option,
    'cookie S insert indirect',
    `${SERVERS[0]} cookie a maxconn 1 maxqueue 1`,
    `${SERVERS[1]} cookie b`,
  );
  const plan = ['0ms', '1000ms', '1010ms', '1020ms', '1030ms'].map((at) => `${at} request c1 get /`).join('\n');
  const run = runFile(text, { serviceTime: 200, serviceDistribution: 'constant', users: 1 }, plan, 3_000);
  expect([run.picks(500), run.notes('rejects-request').length]).toEqual([picks, refused]);
});

test('option abortonclose drops queued requests whose clients have left', () => {
  const droppedWith = (option: string): number =>
    runFile(
      backend(option, `${SERVERS[0]} maxconn 1`),
      { serviceTime: 1_000, serviceDistribution: 'constant', clientTimeout: 300 },
      '0ms request c1 get /\n0ms request c1 get /',
      5_000,
    ).notes('client-gone').length;
  expect([droppedWith('option abortonclose'), droppedWith('no option abortonclose')]).toEqual([2, 0]);
});

test.each([
  ['nginx', true, true],
  ['nginx', false, false],
  ['generic', true, false],
])('with the product %s and simplified=%s, showing that setting is %s', (product, simplified, isShown) => {
  expect(balancerPresets.settingsFor({ product, simplified }).some(({ key }) => key === 'simplified')).toBe(isShown);
});
