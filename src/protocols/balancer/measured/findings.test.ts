/**
 * What a load test counts, and the causes that it gives.
 * @module-tag slow
 */
import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import { readConfig } from '#balancing/config/read.ts';
import { balancerSettings } from '#balancing/settings.ts';
import { Checkpoints } from '#checks/measure/checkpoints.ts';
import { measuring } from '#checks/measure/measure.ts';
import type { MeasureOptions, MeasureResult } from '#library/measure-types.ts';
import { measureProtocol, setupFor } from '#library/measure.ts';
import { LOAD_LIMITS, type Bucket, type Report } from '#model/load/load.ts';
import plugin from '#protocols/balancer/index.ts';

const POOL = 'server 10.0.0.1:80; server 10.0.0.2:80;';
const nginx = (upstream: string, location = ''): string =>
  `upstream app { ${upstream} } location / { proxy_pass http://app; ${location} }`;

/** It leaves out the defaults, because the library warns of each given setting that has no effect. */
function withFile(text: string, options: MeasureOptions): MeasureOptions {
  const changed = Object.entries(balancerSettings(readConfig(text).pools[0]!.pool)).filter(
    ([key, value]) => plugin.protocol.settings.find((setting) => setting.key === key)!.value !== value,
  );
  return { ...options, settings: { ...Object.fromEntries(changed), ...options.settings } };
}

const measure = (text: string, options: MeasureOptions): MeasureResult =>
  measureProtocol(plugin, withFile(text, options));
const causesOf = ({ causes }: MeasureResult): string[] => causes!.map(({ text }) => text);
const healthOf = ({ marks }: MeasureResult): string[] =>
  marks.flatMap(({ kind, at, text }) => (kind === 'health' ? [`${Math.floor(at / 1_000)} ${text}`] : []));

describe('overload', () => {
  test.each([
    ['server a; server b backup; server c backup;', 50],
    ['server a weight=5; server b; server c;', 70],
    ['least_conn; server a weight=5; server b; server c;', 150],
    ['hash $host; server a; server b;', 50],
    ['server a; server b; server c down;', 100],
  ])('the default rate for %s is 70%% of %i per second', (upstream, capacity) => {
    expect(setupFor(plugin, withFile(nginx(upstream), {})).scenario.config['rate']).toBeCloseTo(0.7 * capacity);
  });

  sweep([
    [
      nginx('server a; server b backup; server c backup;'),
      { rate: 100 },
      /^s1 \(a\) .* sent (9|10)\d .* only (49|50|51)\.$/,
    ],
    [nginx('server a weight=5; server b; server c;'), { rate: 105 }, /^s1 \(a\) .* sent 7\d .* only (49|50|51)\.$/],
    [nginx(`ip_hash; ${POOL}`), { rate: 80, settings: { office: 100 } }, /^s\d .* was over its capacity/],
  ])('is not a failure to recover, and the cause names the server (%#)', (text, options: MeasureOptions, cause) => {
    const result = measure(text, {
      ...options,
      duration: 8_000,
      settings: { ...options.settings, clientTimeout: 300 },
    });
    expect(result.propertyDetails['RecoversAfterOverload']?.failure ?? null).toBeNull();
    expect(causesOf(result)).toEqual([expect.stringMatching(cause)]);
  });

  test.each([{ clientTimeout: 500 }, { responseTimeout: 500 }])(
    'that lasts for only a part of the run is explained by the backlog: %j',
    (settings) => {
      const plan = '1s request s2 slowdown 20\n3s request s2 slowdown off';
      const { causes, traffic } = measureProtocol(plugin, { rate: 45, duration: 8_000, plan, settings });
      const { backlogTimeouts, longestBacklog, abandoned, errors } = traffic!.servers['s2']!;
      expect(backlogTimeouts).toBeGreaterThan(0.9 * (abandoned + (errors['timeout'] ?? 0)));
      expect(causes![0]!.text).toBe(
        `s2 fell behind: ${backlogTimeouts} tries timed out there while a queue held up to ${longestBacklog} requests.`,
      );
    },
  );

  test.each(['pause s2', 'cut lb1-s2', 'request s2 fail 100% hang'])('is not blamed for %s', (fault) => {
    const options = { rate: 60, duration: 3_000, plan: `1s ${fault}`, settings: { clientTimeout: 500 } };
    const { unknown, causes } = measureProtocol(plugin, options);
    expect([unknown > 20, causes]).toEqual([true, []]);
  });

  test('errors that the counts do not explain get no cause', () => {
    const options = { rate: 20, duration: 8_000, settings: { serviceTime: 100, workers: 20, clientTimeout: 30 } };
    const result = measureProtocol(plugin, options);
    expect([result.unknown > 100, result.causes, result.warnings]).toEqual([true, [], []]);
    expect(result.outcome.text).toMatch(/did not recover.*with these settings/);
  });
});

test('an outage after a short fault is explained by the ejections', () => {
  const plan = ['s1', 's2'].map((node) => `5s request ${node} fail 100% reset\n5200ms request ${node} fail off`);
  const result = measure(nginx(POOL), { rate: 20, duration: 18_000, plan: plan.join('\n') });
  const { responses, rejections } = result.traffic!;
  expect(responses).toEqual({ 200: result.ok, 502: result.refused + result.failed });
  expect(causesOf(result)[0]).toBe(
    `The balancer rejected ${rejections['no-server']} requests because no server was available: s1 and s2 were ejected by max_fails=1 for fail_timeout=10s.`,
  );
  expect(result.outcome.text).toContain('keeps its servers out of the pool');
  expect(healthOf(result).toSorted()).toEqual([
    '16 lb1 uses s1 again',
    '16 lb1 uses s2 again',
    '5 lb1 ejects s1',
    '5 lb1 ejects s2',
  ]);
});

describe('a server that hangs', () => {
  const options = { rate: 10, duration: 12_000, warmUp: 0, plan: '0s request s2 fail 100% hang' };

  test.each([nginx(POOL), 'backend u\nbalance roundrobin\ntimeout server 60s\nserver a h:1\nserver b h:2'])(
    'serves nothing, and a warning says that the client’s timeout hid the balancer’s (%#)',
    (text) => {
      const { nodes, traffic, unknown, warnings } = measure(text, options);
      expect(nodes['s2']).toMatchObject({ served: 0, failed: traffic!.servers['s2']!.tries });
      expect(traffic).toMatchObject({
        clientTimeouts: unknown,
        servers: { s1: { abandoned: 0 }, s2: { abandoned: unknown } },
      });
      expect(warnings).toEqual([
        expect.stringMatching(`${unknown} attempts .* response timeout of 60 s .* clientTimeout \\(5 s\\)`),
      ]);
    },
  );

  test('gets no such warning if the balancer’s timeout comes first', () => {
    const { traffic, warnings, unknown } = measure(nginx(POOL, 'proxy_read_timeout 1s;'), options);
    expect([warnings, unknown, traffic!.servers['s2']!.errors]).toEqual([[], 0, { timeout: traffic!.retries }]);
  });
});

test.each([
  ['timeout non_idempotent', 100, 3],
  ['timeout', 100, 0],
  ['timeout non_idempotent', 0, 0],
])('with proxy_next_upstream %s and %i %% writes, %i writes run twice', (conditions, writes, repeated) => {
  const text = nginx(
    'server a max_fails=0; server b backup;',
    `proxy_read_timeout 1s; proxy_next_upstream ${conditions};`,
  );
  const requests = [1, 2, 3].map((second) => `${second}s request c1 ${writes > 0 ? 'post' : 'get'} /cart`);
  const plan = ['0s request s1 slowdown 75', ...requests].join('\n');
  const { traffic, warnings } = measure(text, { plan, duration: 8_000, settings: { serviceDistribution: 'constant' } });
  expect(traffic!.repeatedWrites).toBe(repeated);
  expect(warnings).toEqual(repeated === 0 ? [] : ['3 POST requests were executed more than once.']);
});

test('health checks are marked on the time axis, up to a limit', () => {
  const lines = Array.from({ length: 60 }, (_, at) => `${100 * at + 10}ms crash s2\n${100 * at + 60}ms restart s2`);
  const settings = { servers: 2, check: true, checkInterval: 20, rise: 1, fall: 1 };
  const result = measureProtocol(plugin, { rate: 1, duration: 6_100, plan: lines.join('\n'), settings });
  expect(healthOf(result).slice(0, 2)).toEqual(['0 lb1 marks s2 down', '0 lb1 uses s2 again']);
  expect([healthOf(result).length, result.traffic!.servers['s2']!.markedDown]).toEqual([LOAD_LIMITS.healthMarks, 60]);
  expect(result.warnings).toContainEqual(expect.stringContaining('There were 20 more.'));
});

test.each([
  { product: 'haproxy', layers: 2, balancers: 2, redispatch: -1, responseTimeout: 400, clientRetries: 1 },
  { product: 'nginx', mode: 'tcp', clientRetries: 2, clientBreaker: 50 },
  { hedgeAfter: 30, tries: 2, maxFails: 2, failTimeout: 200 },
])('every attempt is counted once, also in a run that is resumed: %j', (settings) => {
  const plan = '300ms crash s1\n500ms request s2 fail 50% reset\n900ms request s3 slowdown 20\n2s request c1 load off';
  const { scenario } = setupFor(plugin, { rate: 40, plan, settings: { ...settings, writes: 50, clientTimeout: 300 } });
  const [checkpoints, buckets]: [Checkpoints, Bucket[]] = [new Checkpoints(), []];
  const finish = (earlier: readonly Bucket[]): Report => {
    const run = measuring(plugin, scenario, { until: 4_000, checkpoints, earlier });
    for (let next = run.next(); ; next = run.next()) {
      if (next.done === true) return next.value;
      buckets.push(next.value);
    }
  };
  const { traffic, sent, open } = finish([]);
  const responses = Object.values(traffic!.responses).reduce<number>((sum, count) => sum + count!, 0);
  expect([responses + traffic!.clientTimeouts, open]).toEqual([sent, 0]);
  expect(finish(buckets.slice(0, 10)).traffic).toEqual(traffic);
});

describe('the servers in a plan', () => {
  const FILE = 'backend u\nbalance roundrobin\nserver web-1 h:1\nserver web-2 h:2';
  const run = (plan: string, text = FILE): MeasureResult => measure(text, { rate: 5, duration: 1_000, plan });

  test.each([
    ['request lb1 drain web2', /web2.*s1 \(web-1\).*s2 \(web-2\)/],
    ['request lb1 weight s9 2', /s9.*s1 \(web-1\)/],
    ['request s1 drain s2', /not a command for a server/],
    ['request lb1 fail 100%', /fail 100%/],
  ])('%s gets a warning', (line, warning) => {
    expect(run(`500ms ${line}`).warnings).toEqual([expect.stringMatching(warning)]);
  });

  test.each([
    ['crash web-2 # why not', 'crash s2', FILE],
    ['cut lb1-web-2', 'cut lb1-s2', FILE],
    ['partition web-1,lb1,c1 | web-2', 'partition s1,lb1,c1 | s2', FILE],
    ['request 10.0.0.2:80 fail 100%', 'request s2 fail 100%', nginx(POOL)],
  ])('%s means %s', (named, plain, text) => {
    expect(run(`500ms ${named}`, text)).toEqual(run(`500ms ${plain}`, text));
  });

  test('an unknown node is still refused', () => expect(() => run('1s crash web-3')).toThrow('web-3'));
});
