/**
 * Tests what the deep search draws, and that its runs replay. `bench/find-bug.test.ts` tests what it finds.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { Rng } from '#base/rng.ts';
import { findNamedPackets, withMatchedPackets } from '#checks/fuzz/packet-lines.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import { parsePlan, print, printPlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import { drawCluster, type Subject } from './cluster.ts';
import { confirm, planOf } from './confirm.ts';
import { DeepFuzzer } from './deep-fuzzer.ts';
import { Search } from './search.ts';
import { STYLES, type Style } from './styles.ts';
import type { Walk } from './walk.ts';

async function subjectOf(protocol: string, settings?: Scenario['config']): Promise<Subject> {
  const plugin = await plugins.find(({ name }) => name === protocol)!.load();
  return { plugin, tests: await plugin.randomTests(), off: [], settings };
}

function walksOf(subject: Subject, style: Style, events: number): readonly Walk[] {
  const search = new Search(subject, 1, new Set());
  const walks: Walk[] = [];
  for (;;)
    for (const walk of style(search)) {
      walks.push(walk);
      if (search.events >= events) return walks;
    }
}

const choicesIn = (walks: readonly Walk[]): readonly Choice[] =>
  walks.flatMap(({ lines }) => lines.map(([, one]) => one));
const sprint = STYLES[0]!;

test.each(plugins.map(({ name }) => name))('%s declares its faults, and its clusters have requests', async (name) => {
  const { faults, accesses } = drawCluster(await subjectOf(name), new Rng(1));
  expect(faults).not.toEqual([]);
  expect(accesses).not.toEqual([]);
});

test('the search draws every kind of fault, request and small cluster', async () => {
  const walks = walksOf(await subjectOf('raft'), sprint, 12_000);
  const lines = choicesIn(walks).map(print).join('\n');
  const wanted = [
    /^pause/m,
    /^(deliver|fire) .* cut \d/m,
    /^client/m,
    /^crash c/m,
    /^request c\d>n/m,
    /^hold/m,
    /^drop/m,
  ];
  expect(wanted.filter((pattern) => !pattern.test(lines))).toEqual([]);
  const plans = walks.map((walk) => choicesIn([walk]).map(print).join());
  expect(plans.some((plan) => /(add|remove|members) (n\d).*(add|remove|members) .*\1 \2/.test(plan))).toBe(true);
  // The ring's own tests have at least three servers.
  const ring = await subjectOf('ring');
  const sizes = Array.from({ length: 80 }, (_, seed) => drawCluster(ring, new Rng(seed)).scenario.servers.length);
  expect(sizes).toEqual(expect.arrayContaining([1, 2]));
});

test('no style draws a fault that the subject has not declared, or changes a pinned setting', async () => {
  const subject = await subjectOf('paxos', { giveUpAfter: 777 });
  const calm = (seed: number) => {
    const own = subject.tests(seed, []);
    const plan = own.scenario.plan.filter(([, { type }]) => type === 'request');
    return { ...own, scenario: { ...own.scenario, network: DEFAULT_NETWORK, plan } };
  };
  const tests = Object.assign(calm, { deep: { faults: () => ['pause'] as const } });
  const walks = STYLES.flatMap((style) => walksOf({ ...subject, tests }, style, 1_500));
  expect(new Set(choicesIn(walks).map(({ type }) => type))).toEqual(new Set(['request', 'client', 'pause', 'resume']));
  expect(new Set(walks.map(({ cluster }) => cluster.scenario.config['giveUpAfter']))).toEqual(new Set([777]));
});

test('a run in which messages arrive again becomes a plan that reaches the same state', async () => {
  const subject = await subjectOf('paxos');
  const walks = walksOf(subject, sprint, 4_000).filter(({ lines }) => lines.some(([, , again]) => again));
  const stateOf = ({ now, prng, nodes }: World) => [now, prng, Object.values(nodes).map(({ state }) => state)];
  expect(walks.length).toBeGreaterThan(10);
  for (const walk of walks) {
    const scenario = { ...walk.cluster.scenario, plan: parsePlan(printPlan(planOf(walk))) };
    const length = walk.world.seq + scenario.plan.length - walk.lines.length;
    const { world } = [...play(subject.plugin.protocol, scenario, clockScheduler(scenario), length)].at(-1)!;
    expect(stateOf(world)).toEqual(stateOf(walk.world));
  }
  expect(confirm(walks[0]!)).toBeNull();
});

test('a seed does not depend on the seeds before it, or on the size of the slices', async () => {
  const { plugin, tests } = await subjectOf('paxos');
  const start = (from: number) => new DeepFuzzer(plugin, tests, { off: ['record-promise'], from, step: 1 });
  const both = start(1);
  expect(both.advance(Infinity)?.seed).toBe(1);
  const alone = start(2);
  let found = null;
  while (found === null) found = alone.advance(1);
  expect(both.advance(Infinity)).toEqual(found);
});

test('a correct protocol passes, and some of its runs are audited', async () => {
  const { plugin, tests } = await subjectOf('paxos');
  const fuzzer = new DeepFuzzer(plugin, tests, { off: [], from: 1, step: 1 });
  expect(fuzzer.advance(3_000)).toBeNull();
  expect(fuzzer.tally.audit.audited).toBeGreaterThan(0);
  expect(fuzzer.tally.audit.audited).toBeLessThan(fuzzer.tally.runs);
});

test('a plan line follows its packet when shrinking removes an earlier line', async () => {
  const { plugin, tests } = await subjectOf('two-phase');
  const plan = parsePlan('1ms request c1 put x 1\n1s request c1 put x 2\n1001ms drop c1>n1#2');
  const scenario = { ...tests(2, []).scenario, config: {}, network: DEFAULT_NETWORK, plan };
  const named = findNamedPackets(plugin.protocol, { scenario, script: [], length: 200 });
  const [shorter, scheduler] = withMatchedPackets({ ...scenario, plan: plan.slice(1) }, named);
  const losses = [...play(plugin.protocol, shorter, scheduler, 200)].flatMap((moment) => moment.losses);
  expect(losses.map(({ packet }) => packet.id)).toEqual(['c1>n1#1']);
  expect(printPlan(shorter.plan)).toContain('drop c1>n1#1');
});

test('election timers fire early only in Raft clusters that use no lease', async () => {
  const timersWith = async (reads: string) => drawCluster(await subjectOf('raft', { reads }), new Rng(1)).earlyTimers;
  expect(await timersWith('log')).toContain('election');
  expect(await timersWith('lease')).not.toContain('election');
});
