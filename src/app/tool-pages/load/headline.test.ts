/** @module-tag slow */
import { expect, test } from 'vitest';
import { headlineOfReport } from '#app/narration/verdicts/load-headline.ts';
import { assembleNew } from '#app/share/start-problem.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { parse } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import balancer from '#protocols/balancer/index.ts';
import store from '#protocols/store/index.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { balancerScenario } from '#testing/subjects/balancer-run.ts';
import { countBetween, measuredRun } from '#testing/runs/measured-run.ts';
import { errorsLabel, outagesOf } from './chart-labels.ts';
import { summariseSecond } from './second-summary.ts';

function measure(plugin: ProtocolPlugin, scenario: Scenario, duration: Millis = 4_000) {
  const result = measuredRun(plugin, scenario, { until: duration, warmUp: 1_000, withFrames: true });
  const run = { spec: { scenario, duration, warmUp: 1_000 }, items: result.buckets, result };
  const until = (time: Millis) => ({ ...run, items: run.items.filter(({ at }) => at < time), result: null });
  return { run, result, until, headline: headlineOfReport(plugin, scenario, result, 'en') };
}

test('a shard without a majority leads the headline, and is shaded while it is down', () => {
  const config = { rate: 60, shards: 1, copies: 2, clientTimeout: 1_500 };
  const { run, result, until, headline } = measure(store, storeScenario(config, '2s crash s1a\n4s restart s1a'), 6_000);
  expect(headline.lead).toMatch(/^Shard s1 was down for 2\.\d s$/);
  expect(headline.rest).toBe(', because 1 of 2 copies is not a majority.');
  const before = countBetween(result, 'ok', 1_000, 2_000);
  expect(headline.lines[0]!.text).toContain(
    `After s1a crashed, throughput fell from ${before} to 0 per second, and ${result.unknown} requests (`,
  );
  expect(headline.lines[1]).toEqual({ text: 'No read was stale, and no write was lost.', mark: 'good' });
  expect(errorsLabel(run, 'en')).toBe(`${result.unknown} timed out`);

  const { open, isWaiting, errors } = summariseSecond(run.items, 3_000);
  const waiting = countBetween(result, 'begun', 0, 3_000) - countBetween(result, 'ok', 0, 3_000);
  expect({ open, isWaiting, errors }).toEqual({ open: waiting, isWaiting: true, errors: 0 });
  expect(summariseSecond(run.items, 2_000).isWaiting).toBe(false);
  expect(outagesOf(store, until(3_000), 'en')).toMatchObject([{ label: 's1 down for 1 s', isOngoing: true }]);
});

test('an overloaded pool is not blamed on a fault that came later', () => {
  const scenario = balancerScenario({ rate: 200, clientTimeout: 500 }, '2s request s2 slowdown 2');
  const { result, headline } = measure(balancer, scenario);
  expect(headline.text).toMatch(
    /^s1, s2 and s3 were overloaded, because they got \d+ requests per second and could serve/,
  );
  expect(headline.lines[0]!.text).toMatch(
    new RegExp(`^${result.unknown} requests .* with ${result.open} more still waiting`),
  );
  expect(JSON.stringify(headline)).not.toMatch(/fault|operator|A request failed/);
});

test('a steady overload names all full shards, and counts the requests in their queues', () => {
  const config = {
    loop: 'closed',
    users: 60,
    think: 0,
    shards: 2,
    serviceTime: 50,
    keyDistribution: 'uniform',
    clientTimeout: 2_000,
  };
  const { result, headline } = measure(store, storeScenario(config));
  expect(headline.text).toBe('The system was overloaded, because both shards were working at capacity.');
  expect(headline.lines[0]!.text).toContain(`with ${result.open} more still waiting`);
});

test('lost writes come before the outage, which is still told', () => {
  const config = { rate: 60, shards: 1, replication: 'primary-async' };
  const { result, headline } = measure(store, storeScenario(config, '1900ms crash s1a'));
  const { from, to } = result.outages[0]!;
  expect(headline.tone).toBe('warn');
  expect(headline.text).toBe(
    `${result.wrongAnswers!.missingWrites} acknowledged writes were lost, which can happen with asynchronous replication. Shard s1 was down for ${to - from} ms.`,
  );
  expect(headline.lines.findLast(({ mark }) => mark === 'warn')!.text).toMatch(/^Shard s1 was down for \d+ ms/);
  expect(headline.lines.map(({ mark }) => mark)).not.toContain('good');
});

test.each<[string, RegExp]>([
  ['', /^\d+ requests per second succeeded, with a p99 latency of \d+ ms\.$/],
  ['2s crash s2\n3s restart s2', /^s2 was down for 1 s, and \d+ requests \(.*\d%\) /],
  ['2s pause s2', /^s2 has been paused for 2 s, and \d+ requests are still waiting\.$/],
  ['2s request s2 fail 50%', /^\d+ requests \(.*\d%\) failed, after “request s2 fail 50%” at 2 s\.$/],
  ['2s pause lb1\n2003ms resume lb1', /^Balancer lb1 was unavailable for 3 ms, because it was paused\.$/],
])('a pool with the plan %j gets the headline %s', (plan, text) => {
  expect(measure(balancer, balancerScenario({ rate: 40 }, plan)).headline.text).toMatch(text);
});

const headlineOfPool = (plan: string, config = {}) =>
  measure(balancer, balancerScenario({ rate: 60, clientTimeout: 2_500, ...config }, plan.replaceAll('; ', '\n')), 9_000)
    .headline;

test.each([
  '4s crash lb1; 5s restart lb1',
  '4s crash s2; 5s restart s2',
  '4s request s2 fail 100%; 5s request s2 fail off',
  '4s cut lb1-s2; 5s heal',
  '4s slow c1-lb1 800ms; 5s slow c1-lb1 off',
])('harmless faults before and after %j are never blamed, even while its requests time out', (plan) => {
  const blameIn = (lines: string) => {
    const {
      kind,
      text,
      lines: [impact],
    } = headlineOfPool(lines);
    expect(kind).not.toBe('healthy');
    return `${text} ${impact!.text}`.replace(/\b\d[\d.]*/g, 'N');
  };
  expect(blameIn(`2s pause lb1; 2010ms resume lb1; ${plan}; 6500ms pause s1; 6510ms resume s1`)).toBe(blameIn(plan));
});

test.each<[string, RegExp]>([
  ['3s loss 20%; 4s loss 0%', /timed out, after “loss 20%” at 3 s\.$/],
  ['4s slow c1-lb1 800ms', /^Throughput fell from \d+ to \d per second, after “slow c1-lb1 800ms” at 4 s\.$/],
  ['2s crash s1; 4s crash s2', /^s1 has been down for 7 s, and \d+ requests \(.*\d%\) were rejected\.$/],
  [
    '2s request s2 fail 100%; 5s pause lb1; 5100ms resume lb1; 5200ms duplication 1%',
    /failed, after “request s2 fail 100%” at 2 s\.$/,
  ],
  ['3s slow lb1-s1 5ms; 5s request c1 load 10/s', /requests per second succeeded/],
])('the harm of %j is reported as %s', (plan, text) => {
  expect(headlineOfPool(plan).text).toMatch(text);
});

test.each([
  [60, '5s request s1 fail 10%; 9s request s2 fail 100%; 11s request s2 fail off'],
  [60, '3s request s1 fail 20%; 8s crash lb1; 10s restart lb1'],
  [60, '3s loss 0.1%'],
  [30, '4s lossy lb1-s1 2%'],
  [90, '3s request s1 slowdown 2'],
  [110, '3s crash s1'],
])('at %i per second with %j, a fault without any effect is not blamed at any other time', (rate, plan) => {
  const { scenario } = assembleNew(balancer, {
    network: { latency: '1-2ms' },
    settings: { rate },
    plan: plan.split('; '),
  });
  const { result } = measure(balancer, scenario, 18_000);
  const planned = result.marks.filter(({ kind }) => kind === 'plan');
  for (let at = 1_250; at < 17_000; at += 500) {
    if (planned.some((mark) => Math.abs(mark.at - at) < 1_000)) continue;
    const harmless = { at, kind: 'plan', skipped: false, choice: parse('duplication 1%') } as const;
    const marks = [...planned, harmless].toSorted((a, b) => a.at - b.at);
    const { text, lines } = headlineOfReport(balancer, scenario, { ...result, marks }, 'en');
    expect(text + lines[0]!.text.replace(/This overlapped with .*? s\./g, '')).not.toContain('duplication');
  }
});

test('a fault that only lowered throughput is not charged with timeouts that needed a second fault', () => {
  const { text, lines } = headlineOfPool('2s slow c1-lb1 800ms; 6s slow lb1-s1 800ms');
  expect(text + lines[0]!.text).toContain('timed out');
  expect(text + lines[0]!.text).not.toMatch(/timed out[^.]*at 2 s\.|at 2 s, [^.]* requests/);
});

test('a fault that overlaps two incidents is mentioned once', () => {
  const { text, lines } = headlineOfPool('1s duplication 1%; 3s crash s1; 6s crash s2');
  expect((text + lines[0]!.text).match(/duplication/g)).toHaveLength(1);
});

test('the timeouts of a backlog that was already growing are not blamed on a fault', () => {
  const { kind, lines } = headlineOfPool('4s duplication 1%', { rate: 200 });
  expect(kind).toBe('overload');
  expect(lines[0]!.text).not.toContain('duplication');
});

test('each of two outages is charged with its own harm, and the costlier one leads although it is shorter', () => {
  const plan = '2s pause lb1\n3500ms resume lb1\n6s crash lb1\n7s restart lb1';
  const { result, headline } = measure(balancer, balancerScenario({ rate: 60, clientTimeout: 2_500 }, plan), 10_000);
  expect(headline.text).toBe('Balancer lb1 was down for 1 s, because it crashed.');
  expect(headline.lines[0]!.text).toMatch(
    new RegExp(`^After lb1 crashed, .* ${result.unknown} requests .* After lb1 was paused, [^,]* to 0 per second\\.$`),
  );
});

test('the end of the users’ initial burst is not blamed on a fault', () => {
  const config = { loop: 'closed', users: 120, think: 1_000, shards: 1 };
  expect(measure(store, storeScenario(config, '1200ms slow c1-lb1 2ms')).headline.kind).toBe('healthy');
});

test('a crash is charged with the slow requests that it interrupts', () => {
  const { text, lines } = headlineOfPool('5s crash s2; 5100ms restart s2', { serviceTime: 700, workers: 40 });
  expect(text).toMatch(/^s2 was down for 100 ms, and \d+ requests/);
  expect(lines[0]!.text).not.toContain('In the whole run');
});

test('a leader that stays down does not collect the failures of later crashes', () => {
  const scenario = storeScenario({ rate: 60, shards: 1 }, '1500ms crash leader:s1\n3s crash r1,r2');
  expect(measure(store, scenario).headline.lead).toBe('r1 and r2 have been down for 1 s');
});

test('a violation leads, and a run that was stopped says so', () => {
  const { run, result } = measure(
    balancer,
    balancer.measurable!.experiments.find(({ id }) => id === 'stale-load')!.scenario,
  );
  const { text, tone, lines } = headlineOfReport(
    balancer,
    run.spec.scenario,
    { ...result, stopped: 'cancelled' },
    'en',
  );
  expect(text).toBe('The property “No herding” was violated.');
  expect(tone).toBe('bad');
  expect(lines.at(-1)!.text).toContain('The run stopped early, at 4 s.');
});
