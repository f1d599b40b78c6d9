/**
 * Generates runs with two and three faults, and compares each fault's errors in the headline with a count from the
 * routers' and balancers' own notes.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { headlineOfReport } from '#app/narration/verdicts/load-headline.ts';
import { sum } from '#base/numbers.ts';
import { Rng } from '#base/rng.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import balancer from '#protocols/balancer/index.ts';
import store from '#protocols/store/index.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { balancerScenario } from '#testing/subjects/balancer-run.ts';
import { measuredRun } from '#testing/runs/measured-run.ts';

const UNTIL_MS = 10_000;
const LOAD = { loop: 'open', rate: 40, clientTimeout: 1_000 };

interface Fault {
  /** A shard, or a server of the balancer. */
  readonly part: string;
  readonly node: string;
  readonly how: 'crash' | 'pause';
  readonly from: Millis;
  readonly to: Millis | null;
}

/** The faults hit different parts and overlap. With an even seed, one of them is never repaired. */
function drawFaults(seed: number, suffix: string): readonly Fault[] {
  const rng = new Rng(seed);
  const count = 2 + rng.below(2);
  const [first, lasting] = [rng.below(4), seed % 2 === 0 ? rng.below(count) : -1];
  return Array.from({ length: count }, (_, index) => {
    const part = `s${1 + ((first + index) % 4)}`;
    const from = 2_000 + 1_400 * index + rng.below(300);
    const to = index === lasting ? null : from + 1_800 + rng.below(1_200);
    return { part, node: part + suffix, how: rng.pick(['crash', 'pause'] as const), from, to };
  });
}

function planOf(faults: readonly Fault[]): string {
  const lines = faults.flatMap(({ node, how, from, to }): [Millis, string][] => [
    [from, `${how} ${node}`],
    ...(to === null ? [] : [[to, `${how === 'crash' ? 'restart' : 'resume'} ${node}`] as [Millis, string]]),
  ]);
  return lines
    .toSorted((a, b) => a[0] - b[0])
    .map(([at, line]) => `${at}ms ${line}`)
    .join('\n');
}

/** The requests that ended without success, with the shard or server that was last chosen for each. */
function errorsIn({ protocol }: ProtocolPlugin, scenario: Scenario): readonly { part: unknown; at: Millis }[] {
  const parts = new Map<unknown, unknown>();
  const errors = [];
  for (const { effects, world } of play(protocol, scenario, clockSchedulerUntil(scenario, UNTIL_MS), 500_000))
    for (const effect of world.now < UNTIL_MS ? effects : []) {
      if (effect.type !== 'note') continue;
      const { id, shard, server, outcome } = effect.with;
      if (effect.note === 'routes-call' || effect.note === 'picks-server') parts.set(id, shard ?? server);
      if (effect.note === 'load-ends' && outcome !== 'ok') errors.push({ part: parts.get(id), at: world.now });
    }
  return errors;
}

function headlineOf(plugin: ProtocolPlugin, scenario: Scenario, until = UNTIL_MS) {
  const report = measuredRun(plugin, scenario, { until, warmUp: 1_000 });
  const { text, lines } = headlineOfReport(plugin, scenario, report, 'en');
  const sentences = [text, ...lines.map((line) => line.text)].join(' ').split(/(?<=\.) /);
  const errorsOf = (node: string): number => {
    const pattern = new RegExp(`^(?:After )?${node} .*?(\\d+) requests? \\(`);
    return Number(sentences.flatMap((one) => pattern.exec(one)?.[1] ?? [])[0] ?? 0);
  };
  const untraced = Number(/(\d+) errors? cannot be traced to a single fault/.exec(sentences.join(' '))?.[1] ?? 0);
  return { report, text, sentences, errorsOf, untraced };
}

function checkFaults(plugin: ProtocolPlugin, scenario: Scenario, faults: readonly Fault[]): void {
  const { report, text, sentences, errorsOf, untraced } = headlineOf(plugin, scenario);
  const errors = errorsIn(plugin, scenario);
  // Once a shard is back, its waiting requests share the routers' retries with those of a shard that is still down.
  const isUnclear = ({ part, at }: (typeof errors)[number]): boolean => {
    const back = report.outages.find(({ name }) => name === part)?.to ?? Infinity;
    const bucket = at - (at % 100);
    return back < bucket && report.outages.some(({ from, to }) => from < bucket && back < to);
  };
  const expected = faults.map(({ part }) => errors.filter((one) => one.part === part && !isUnclear(one)).length);
  expect(untraced).toBe(errors.length - sum(expected));
  expect(Math.min(...expected)).toBeGreaterThan(0);
  expect(
    faults.map(({ node }) => errorsOf(node)),
    sentences.join('\n'),
  ).toEqual(expected);
  const lasting = faults.find(({ to }) => to === null);
  if (lasting !== undefined) expect(text).toMatch(new RegExp(`^(?:Shard )?${lasting.part} has been `));
}

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];

test.each(SEEDS)('in a store with seed %i, each fault has the errors of its shard, and a lasting one leads', (seed) => {
  const faults = drawFaults(seed, 'a');
  const config = { ...LOAD, shards: 4, copies: 2, keyDistribution: 'uniform' };
  checkFaults(store, { ...storeScenario(config, planOf(faults)), seed }, faults);
});

test.each(SEEDS)('in a pool with seed %i, each fault has the errors of its server, and a lasting one leads', (seed) => {
  const faults = drawFaults(seed, '');
  checkFaults(balancer, { ...balancerScenario({ ...LOAD, servers: 4 }, planOf(faults)), seed }, faults);
});

test('the requests that waited through two outages of a shard are not charged to either', () => {
  const plan = '2s crash s1a\n3s restart s1a\n4200ms crash s1b\n7s restart s1b';
  const scenario = storeScenario({ ...LOAD, shards: 1, copies: 2, serviceTime: 20, clientTimeout: 2_500 }, plan);
  const { report, sentences, errorsOf, untraced } = headlineOf(store, scenario);
  expect(untraced, sentences.join('\n')).toBeGreaterThan(0);
  expect(errorsOf('s1a') + errorsOf('s1b') + untraced).toBe(report.unknown + report.failed + report.refused);
});

test('two faults that keep one shard down share its errors', () => {
  const plan = '2s crash s1a\n4s crash s1b\n5s restart s1a\n7s restart s1b';
  const { report, sentences } = headlineOf(store, storeScenario({ ...LOAD, shards: 1, copies: 2 }, plan));
  expect(sentences[1]).toMatch(
    new RegExp(`^After “crash s1a” at 2 s and “crash s1b” at 4 s, .* ${report.unknown} requests`),
  );
});

test('a fault is not charged with more timeouts than it causes alone', () => {
  const config = { loop: 'closed', users: 100, think: 1_000, shards: 4, copies: 2, clientTimeout: 2_500 };
  const alone = headlineOf(store, storeScenario(config, '2s crash s1a\n5s restart s1a'));
  const both = headlineOf(store, storeScenario(config, '2s crash s1a\n4s crash s4a\n5s restart s1a'));
  expect(both.text).toBe('Shard s4 has been down for 6 s, because 1 of 2 copies is not a majority.');
  expect(both.errorsOf('s1a')).toBeGreaterThan(0);
  expect(both.errorsOf('s1a')).toBeLessThanOrEqual(alone.report.unknown);
});
