/** Runs by the seed are the same in every worker, and a planted fault is found. */
import { judgeMoment, initialJudgement } from '#checks/properties.ts';
import { replay } from '#kernel/replay.ts';
import type { Exhibit } from '#model/plugin.ts';
import type { Trace } from '#model/trace.ts';
import { exhibits } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { raftTests } from '#protocols/raft/verify/random-tests.ts';
import { gossipExhibit, gossipTests } from '#testing/gossip-plugin.ts';
import { sweep } from '#testing/sweep.ts';
import { expect, test } from 'vitest';
import { Fuzzer, isDueToRules, runOf, type FoundViolation } from './fuzzer.ts';
import { Run, NODE_THREW, type Outcome, type RunOptions } from './run.ts';
import { withTornSteps } from './torn.ts';

async function whole(
  exhibit: Exhibit,
  seed: number,
  off: readonly string[] = [],
  options: RunOptions = {},
): Promise<Outcome> {
  const randomTest = runOf(exhibit, await exhibit.randomTests(), seed, off);
  return new Run(exhibit, randomTest, withTornSteps(randomTest), new Set(), options).advance(Infinity)!;
}

/** Hunts at most so many seeds. */
async function hunted(
  exhibit: Exhibit,
  off: readonly string[],
  seeds: number,
  laws?: readonly string[],
): Promise<FoundViolation> {
  const hunt = new Fuzzer(exhibit, await exhibit.randomTests(), {
    off,
    from: 1,
    step: 1,
    ...(laws === undefined ? {} : { laws }),
  });
  hunt.last = seeds;
  return hunt.advance(Infinity)!;
}

/** The law that breaks at the very end of a trace, by the judge alone. */
function brokenAtEnd(exhibit: Exhibit, trace: Trace): readonly string[] {
  const moments = replay(exhibit.protocol, trace);
  let now = initialJudgement(exhibit, trace.scenario);
  for (let seq = 1; seq < moments.length; seq += 1)
    now = judgeMoment(exhibit, now, moments[seq]!, moments[seq - 1]!.world);
  return now.broken.filter(({ seq }) => seq === trace.length).map(({ law }) => law);
}

test('a law that gossip was made to break is found, and the trace replays to it', async () => {
  const { verdict, trace, seed } = await hunted(gossipExhibit, [], 5);
  expect([verdict.law, seed]).toEqual(['Short Lists', 1]);
  expect(brokenAtEnd(gossipExhibit, trace)).toEqual(['Short Lists']);
});

test('a node whose own code throws is found, where all that may go wrong counts', async () => {
  const clumsy: Exhibit = {
    ...gossipExhibit,
    laws: [],
    randomTests: async () => (seed, off) => {
      const randomTest = gossipTests(seed, off);
      return {
        ...randomTest,
        scenario: { ...randomTest.scenario, plan: [[100, { type: 'request', node: 'c1', command: 'throw' }]] },
      };
    },
  };
  expect((await whole(clumsy, 1)).violation).toMatchObject({
    law: NODE_THREW,
    terms: { node: 'c1', error: 'told to throw' },
  });
  expect((await whole(clumsy, 1, [], { laws: [] })).violation).toBeNull();
});

test.each([
  ['raft', raft],
  ['paxos', paxos],
] as const)('the same seed is the same run of %s, in slices or at once', async (_name, exhibit) => {
  const randomTests = await exhibit.randomTests();
  for (const seed of [3, 6]) {
    const randomTest = runOf(exhibit, randomTests, seed, []);
    const [once, sliced] = [new Set<string>(), new Set<string>()];
    const outcome = new Run(exhibit, randomTest, withTornSteps(randomTest), once).advance(Infinity)!;
    const run = new Run(
      exhibit,
      runOf(exhibit, randomTests, seed, []),
      withTornSteps(runOf(exhibit, randomTests, seed, [])),
      sliced,
    );
    let last = null;
    while (last === null) last = run.advance(37);
    expect(last).toEqual(outcome);
    expect(sliced).toEqual(once);
    expect(outcome.events).toBeGreaterThan(100);
  }
});

test('a hunt in slices comes to what it comes to at once', async () => {
  const whole = await hunted(raft, ['up-to-date'], 60);
  const hunt = new Fuzzer(raft, raftTests, { off: ['up-to-date'], from: 1, step: 1 });
  let found = null;
  while (found === null) found = hunt.advance(500);
  expect(found).toEqual(whole);
});

test('what is found with torn steps is written down with them', () => {
  const randomTest = (seed: number) => {
    const script: Trace['script'][number][] = [];
    const made = runOf(raft, raftTests, seed, ['persist-vote']);
    const { violation } = new Run(raft, { ...made, until: made.until }, withTornSteps(made, script), new Set(), {
      laws: ['MessageOnDisk'],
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
  expect(brokenAtEnd(raft, trace)).toContain('MessageOnDisk');
});

test(
  'the promise to clients is judged: a read without a round is not linearizable, and the run is cut at its return',
  { tags: 'slow' },
  async () => {
    const { verdict, trace } = await hunted(raft, ['read-round'], 400, ['linearizability']);
    expect(verdict.law).toBe('linearizability');
    expect(verdict.terms).toMatchObject({ client: expect.stringMatching(/^c/) });
    const returned = replay(raft.protocol, trace)
      .at(-1)!
      .effects.filter(({ type }) => type === 'reply');
    expect(returned).toHaveLength(1);
  },
);

const SCRAMBLED = 3_029;

test('what no random test and no lesson comes to is found among dozens of choices in a moment', () => {
  const hunt = new Fuzzer(raft, raftTests, {
    off: ['stickiness'],
    from: SCRAMBLED,
    step: 1,
    laws: ['NoNeedlessElection'],
  });
  hunt.last = SCRAMBLED;
  const { trace } = hunt.advance(Infinity)!;
  expect(brokenAtEnd(raft, trace)).toContain('NoNeedlessElection');
  expect(runOf(raft, raftTests, SCRAMBLED, ['vote-once']).scenario.plan.length).toBeGreaterThan(3);
});

test('a rule is not to blame for what happens with it as well', () => {
  const { scenario, until } = raft.lessons.find(({ id }) => id === 'stale-read')!;
  const broken = { ...scenario, off: ['vote-once'] };
  expect(isDueToRules(raft, { version: 1, scenario: broken, script: [], length: 0 }, 'ReadSafety', until)).toBe(false);
  expect(isDueToRules(raft, { version: 1, scenario: broken, script: [], length: 0 }, 'VoteOnce', until)).toBe(true);
});

test.each(exhibits)('with all rules on, the fuzzer plays the random tests of $name unchanged', async ({ load }) => {
  const exhibit = await load();
  const randomTests = await exhibit.randomTests();
  expect(runOf(exhibit, randomTests, 7, []).scenario).toEqual(randomTests(7, []).scenario);
});

sweep(exhibits.flatMap((source) => [2_001, 2_002, 2_003, 2_004].map((seed) => [source.name, seed, source] as const)))(
  'with all rules on, %s violates no property or guarantee with seed %i',
  async (_name, seed, { load }) => {
    expect((await whole(await load(), seed)).violation).toBeNull();
  },
);
