/** Tests that a seed gives the same run in every worker, and that planted faults are found. */
import { checkMoment, initialCheckState, NODE_THREW } from '#checks/properties.ts';
import { replay } from '#kernel/replay.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Trace } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { raftTests } from '#protocols/raft/verify/random-tests.ts';
import { gossipPlugin, gossipTests } from '#testing/toy-protocols/gossip-plugin.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { expect, test } from 'vitest';
import { sample } from '#testing/vitest/sample.ts';
import { Fuzzer, isDueToRules, runOf, type FoundViolation } from './fuzzer.ts';
import { Run, type Outcome, type RunOptions } from './run.ts';
import { withTornSteps } from './torn.ts';

async function whole(
  plugin: ProtocolPlugin,
  seed: number,
  off: readonly string[] = [],
  options: RunOptions = {},
): Promise<Outcome> {
  const randomTest = runOf(plugin, await plugin.randomTests(), seed, off);
  return new Run(plugin, randomTest, withTornSteps(randomTest), new Set(), options).advance(Infinity)!;
}

/** Fuzzes up to the given number of seeds. */
async function hunted(
  plugin: ProtocolPlugin,
  off: readonly string[],
  seeds: number,
  properties?: readonly string[],
): Promise<FoundViolation> {
  const hunt = new Fuzzer(plugin, await plugin.randomTests(), {
    off,
    from: 1,
    step: 1,
    ...(properties === undefined ? {} : { properties }),
  });
  hunt.last = seeds;
  return hunt.advance(Infinity)!;
}

/** The properties that are violated at the last moment of a trace, according to the plain checker. */
function violatedAtEnd(plugin: ProtocolPlugin, trace: Trace): readonly string[] {
  const moments = replay(plugin.protocol, trace);
  let now = initialCheckState(plugin, trace.scenario);
  for (let seq = 1; seq < moments.length; seq += 1)
    now = checkMoment(plugin, now, moments[seq]!, moments[seq - 1]!.world);
  return now.violated.filter(({ seq }) => seq === trace.length).map(({ property }) => property);
}

test('the fault planted in gossip is found, and its trace replays to the violation', async () => {
  const { verdict, trace, seed } = await hunted(gossipPlugin, [], 5);
  expect([verdict.property, seed]).toEqual(['Short Lists', 1]);
  expect(violatedAtEnd(gossipPlugin, trace)).toEqual(['Short Lists']);
});

test('an exception in a node is found when no properties are selected', async () => {
  const clumsy: ProtocolPlugin = {
    ...gossipPlugin,
    properties: [],
    randomTests: async () => (seed, off) => {
      const randomTest = gossipTests(seed, off);
      return {
        ...randomTest,
        scenario: { ...randomTest.scenario, plan: [[100, { type: 'request', node: 'c1', command: 'throw' }]] },
      };
    },
  };
  expect((await whole(clumsy, 1)).violation).toMatchObject({
    property: NODE_THREW,
    params: { node: 'c1', error: 'told to throw' },
  });
  expect((await whole(clumsy, 1, [], { properties: [] })).violation).toBeNull();
});

test.each([
  ['raft', raft],
  ['paxos', paxos],
] as const)('a seed gives the same run of %s with or without slicing', async (_name, plugin) => {
  const randomTests = await plugin.randomTests();
  for (const seed of [3, 6]) {
    const randomTest = runOf(plugin, randomTests, seed, []);
    const [once, sliced] = [new Set<string>(), new Set<string>()];
    const outcome = new Run(plugin, randomTest, withTornSteps(randomTest), once).advance(Infinity)!;
    const run = new Run(
      plugin,
      runOf(plugin, randomTests, seed, []),
      withTornSteps(runOf(plugin, randomTests, seed, [])),
      sliced,
    );
    let last = null;
    while (last === null) last = run.advance(37);
    expect(last).toEqual(outcome);
    expect(sliced).toEqual(once);
    expect(outcome.events).toBeGreaterThan(100);
  }
});

test('fuzzing in slices gives the same result as fuzzing at once', { tags: 'slow' }, async () => {
  const whole = await hunted(raft, ['up-to-date'], 60);
  const hunt = new Fuzzer(raft, raftTests, { off: ['up-to-date'], from: 1, step: 1 });
  let found = null;
  while (found === null) found = hunt.advance(500);
  expect(found).toEqual(whole);
});

test('the trace of a violation includes its interrupted steps', () => {
  const randomTest = (seed: number) => {
    const script: Trace['script'][number][] = [];
    const made = runOf(raft, raftTests, seed, ['persist-vote']);
    const { violation } = new Run(raft, { ...made, until: made.until }, withTornSteps(made, script), new Set(), {
      properties: ['MessageOnDisk'],
    }).advance(Infinity)!;
    return { scenario: made.scenario, script, violation };
  };
  const { scenario, script, violation } = [6, 12, 18, 24, 30]
    .map(randomTest)
    .find((made) => made.violation !== null && made.script.length > 0)!;
  const trace: Trace = {
    version: 1,
    scenario,
    script: script.filter(([seq]) => seq < violation!.seq),
    length: violation!.seq,
  };
  expect(violatedAtEnd(raft, trace)).toContain('MessageOnDisk');
});

test(
  'the clients’ guarantee is checked, and the run ends at the first non-linearizable read',
  { tags: 'slow' },
  async () => {
    const { verdict, trace } = await hunted(raft, ['read-round'], 400, ['linearizability']);
    expect(verdict.property).toBe('linearizability');
    expect(verdict.params).toMatchObject({ client: expect.stringMatching(/^c/) });
    const returned = replay(raft.protocol, trace)
      .at(-1)!
      .effects.filter(({ type }) => type === 'reply');
    expect(returned).toHaveLength(1);
  },
);

const SCRAMBLED = 3_029;

test('a random variant finds what neither random tests nor scenarios reach', () => {
  const hunt = new Fuzzer(raft, raftTests, {
    off: ['stickiness'],
    from: SCRAMBLED,
    step: 1,
    properties: ['NoNeedlessElection'],
  });
  hunt.last = SCRAMBLED;
  const { trace } = hunt.advance(Infinity)!;
  expect(violatedAtEnd(raft, trace)).toContain('NoNeedlessElection');
  expect(runOf(raft, raftTests, SCRAMBLED, ['vote-once']).scenario.plan.length).toBeGreaterThan(3);
});

test('a rule is not blamed for a violation that also happens with it on', () => {
  const { scenario, until } = raft.scenarios.find(({ id }) => id === 'stale-read')!;
  const violated = { ...scenario, off: ['vote-once'] };
  expect(isDueToRules(raft, { version: 1, scenario: violated, script: [], length: 0 }, 'ReadSafety', until)).toBe(
    false,
  );
  expect(isDueToRules(raft, { version: 1, scenario: violated, script: [], length: 0 }, 'VoteOnce', until)).toBe(true);
});

sweep(plugins)('with all rules on, the fuzzer plays the random tests of $name unchanged', async ({ load }) => {
  const plugin = await load();
  const randomTests = await plugin.randomTests();
  expect(runOf(plugin, randomTests, 7, []).scenario).toEqual(randomTests(7, []).scenario);
});

const seedsOf = (subject: string) => sample(`fuzzing ${subject}`, [2_001, 2_002, 2_003, 2_004], { oneIn: 8 });

sweep(plugins.flatMap((source) => seedsOf(source.name).map((seed) => [source.name, seed, source] as const)))(
  'with all rules on, %s violates no property or guarantee with seed %i',
  async (_name, seed, { load }) => {
    expect((await whole(await load(), seed)).violation).toBeNull();
  },
);
