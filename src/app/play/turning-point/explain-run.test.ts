/**
 * What the rounds and the conclusion tell about the faults that a user makes in a subject's first story.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { ToldRun } from '#app/narration/rounds/tell-run.ts';
import { transcriptOf } from '#app/narration/rounds/transcript.ts';
import { assemble } from '#app/share/scenario.ts';
import type { Concluder, EndOfRun } from '#model/story/conclusion.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import { traceUntil } from '#model/trace.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { ALL_ROUNDS, runExperiment, type Step } from '#testing/narration/experiment.ts';
import { explainRun } from './explain-run.ts';

async function explain(plugin: ProtocolPlugin, ...steps: readonly Step[]): Promise<ToldRun> {
  const lab = await runExperiment(plugin, steps);
  const trace = lab.trace();
  lab.dispose();
  return expectQuoteShown(await explainRun(plugin, trace, 'en'));
}

function expectQuoteShown(told: ToldRun): ToldRun {
  const point = told.ending.turningPoint;
  if (point !== undefined) expect(told.rounds[point.round - 1]!.text).toContain(point.text);
  return told;
}

const textsOf = ({ rounds }: ToldRun): readonly string[] => rounds.map(({ text }) => text);

describe('the turning point', () => {
  test('is printed as the first fact, and its rule as the last', async () => {
    const told = await explain(raft, 6, 'drop n3>n1#7', 2, 'drop n3>n2', 'crash n3', 'fire n1 election');
    const { round, text } = told.ending.turningPoint!;
    expect(text).toBe('n2 refuses to vote for n1, whose log is less up to date.');
    expect(told.rounds[round - 1]!.text).toContain(text);
    const [, first, ...others] = transcriptOf(told, 'en')
      .split('Conclusion |')[1]!
      .trim()
      .split(/\n +=> /);
    expect(first).toBe(`Round ${round}: ${text}`);
    expect(others.at(-1)).toMatch(/^Without the rule “Only up-to-date candidates”: The committed write x = 1 was lost/);
  });

  test.each([
    [['up-to-date'], 'up-to-date-length'],
    [['up-to-date', 'up-to-date-length'], 'up-to-date'],
  ])('prefers a rule with a plain harm: if only the checker speaks without %j, it names %s', async (rules, rule) => {
    const tables = await raft.roundTable!();
    const own = await tables.en.concluder!();
    const isSilent = ({ scenario }: EndOfRun): boolean => rules.some((one) => scenario.off.includes(one));
    const concluder: Concluder = {
      ...own,
      harmsIn: () => ({}),
      summarise: (end) => (isSilent(end) ? { statements: [] } : own.summarise(end)),
    };
    const plugin = {
      ...raft,
      roundTable: async () => ({ ...tables, en: { ...tables.en, concluder: async () => concluder } }),
    };
    const { ending } = await explain(plugin, 6, 'drop n3>n1#7', 2, 'drop n3>n2', 'crash n3', 'fire n1 election');
    expect(ending.withoutRule?.rule).toBe(rule);
  });

  test('counts the faults in a user’s plan, but not those of a built-in scenario', async () => {
    const plan = ['0s fire n3 election', '300ms crash n1', '400ms request c1>n3 put x 2', '600ms restart n1'];
    const { scenario } = assemble(raft, { servers: 3, plan });
    const own = await explainRun(raft, traceUntil(scenario, [], 200), 'en');
    expect(own.ending.turningPoint?.text).toMatch(/^n1 stores entr.* from n3/);
    const listing = { ...raft, scenarios: [{ ...openingScenario(raft), scenario }] };
    expect((await explainRun(listing, traceUntil(scenario, [], 200), 'en')).ending.turningPoint).toBeUndefined();
  });

  test('follows the latest action', async () => {
    const { ending } = await explain(raft, ALL_ROUNDS, 'partition n1 | n2,n3,c1', ALL_ROUNDS, 'heal');
    expect(ending.turningPoint?.text).toMatch(/^n3 hears of term \d+ from n1 and stops being the leader/);
    expect(ending.withoutRule).toBeUndefined();
  });

  test('is not a step that an earlier conclusion has explained', async () => {
    const split = [2, 'partition n1,n2 | n3,n4,n5,c1', ALL_ROUNDS];
    expect((await explain(paxos, ...split)).ending.turningPoint?.text).toContain('n3 starts ballot 1:n3');
    for (const action of ['request c1>n4 propose cake', 'crash n4'])
      expect((await explain(paxos, ...split, action)).ending.turningPoint).toBeUndefined();
    const { ending } = await explain(twoPhase, 3, 'pause n4', ALL_ROUNDS, 'resume n4');
    expect(ending.turningPoint?.text).toBe('n4 aborts and releases its locks.');
  });

  test('can be a step that the undisturbed run took only before the fault', async () => {
    const { ending } = await explain(raft, ALL_ROUNDS, 'crash n3');
    expect(ending.turningPoint?.text).toContain('becomes a candidate for term 2');
  });

  test('is the catch-up of a restarted Raft follower', async () => {
    const { ending } = await explain(raft, ALL_ROUNDS, 'crash n1', 'request c1>n3 put x 2', ALL_ROUNDS, 'restart n1');
    expect(ending.turningPoint?.text).toMatch(/^n1 stores entr.* from n3/);
  });

  test('is the DIFF for a restarted ZAB follower, and not its first contact', async () => {
    const { scenario } = openingScenario(zab);
    const plan = [...scenario.plan, ...parsePlan('500ms crash n1\n520ms request c1>n3 put x 2\n700ms restart n1')];
    const { ending } = await explainRun(zab, traceUntil({ ...scenario, plan }, [], 150), 'en');
    expect(ending.turningPoint?.text).toMatch(/x.=.2.*DIFF/);
  });

  test('is not a retry that reaches no server', async () => {
    const told = await explain(paxos, 1, 'partition n1 | n2,n3,n4,n5,c1', ALL_ROUNDS, 'heal');
    expect(textsOf(told).join()).toContain('n1 still lacks promises');
    expect(told.ending.turningPoint?.text ?? '').not.toContain('n1 still lacks promises');
  });

  test.each([[[2, 'crash n2']], [[2, 'crash n3']], [[3, 'pause n4']]])(
    'is the timeout, and not the fruitless inquiry before it: %j',
    async (steps) => {
      const told = await explain(twoPhase, ...steps);
      expect(textsOf(told).join()).toContain('may not decide alone');
      expect(told.ending.turningPoint?.text).toContain('in time, so it decides to abort');
    },
  );

  test('is not a retry that also occurs without faults', async () => {
    const told = await explain(zab, '1ms', 'crash n1');
    expect(textsOf(told).join()).toContain('n2 contacted n3 before n3 had finished its election');
    expect(told.ending.turningPoint).toBeUndefined();
  });

  test('is not a probe of the traffic', async () => {
    const outage = ['Traffic', '400ms', 'crash n1', 'crash n2', '900ms', 'Traffic'];
    const { ending } = await explain(raft, ALL_ROUNDS, ...outage, ALL_ROUNDS, 'Heal');
    expect(ending.turningPoint?.text ?? '').not.toContain('read');
  });

  test('is not a step after the read has succeeded', async () => {
    const told = await explain(ring, ALL_ROUNDS, 'crash n3', 'request c1>n1 get x');
    expect(textsOf(told).join()).toContain('suspects a failure');
    expect(told.ending.turningPoint).toBeUndefined();
  });

  test('is not the abort of an earlier transaction', async () => {
    const request = 'request c1>n1 put x 4; put y 5; put z 6';
    const aborted = [ALL_ROUNDS, 'crash n2', request, ALL_ROUNDS, 'Heal', ALL_ROUNDS];
    const committed = await explain(twoPhase, ...aborted, request);
    expect(textsOf(committed).join()).toContain('decides to abort');
    expect(committed.ending.text).toContain('committed');
    expect(committed.ending.turningPoint).toBeUndefined();
    const { ending } = await explain(twoPhase, ...aborted, 'crash n3', request);
    expect(ending.turningPoint?.text).toMatch(/n3.*decides to abort/);
  });

  test('is not a step that its round has no room for', async () => {
    const faults = ['1045ms cut n1-n3', '1065ms crash n1,n3', '2s heal', '2s restart n3', '3s restart n1'];
    const { scenario } = assemble(twoPhase, { servers: 3, plan: ['1s request c1 put x 1; put y 2', ...faults] });
    const trace = traceUntil({ ...scenario, network: { ...scenario.network, latency: [10, 10] } }, [], 200);
    const { ending } = expectQuoteShown(await explainRun(twoPhase, trace, 'en'));
    expect(ending.turningPoint!.text).not.toContain('redirects');
  });

  test('is absent without a fault, and if the servers are blocked', async () => {
    expect((await explain(twoPhase, ALL_ROUNDS, 'request c1>n1 put x 4')).ending.turningPoint).toBeUndefined();
    const { ending } = await explain(twoPhase, 4, 'crash n1');
    expect([ending.rank, ending.turningPoint]).toEqual(['blocked', undefined]);
  });

  test.each([
    [[5, 'drop n1>n3', 'crash n1'], 'may not decide alone', 'no-unilateral-abort-after-yes'],
    [[2, 'crash n3', 'restart n3'], 'has no record of the transaction', 'late-prepare-refused'],
    [[4, 'drop n2>n1'], 'in time, so it decides to abort', undefined],
  ])('has a rule unless the transaction aborts either way: %j', async (steps, text, rule) => {
    const { ending } = await explain(twoPhase, ...steps);
    expect(ending.turningPoint?.text).toContain(text);
    expect(ending.withoutRule?.rule).toBe(rule);
  });
});

test('without the rule, a violation that is over by the end gives its time', async () => {
  const steps = [4, 'crash n1', ALL_ROUNDS, 'restart n1'];
  const { rule } = (await explain(twoPhase, ...steps)).ending.withoutRule!;
  const story = openingScenario(twoPhase);
  const unprotected = { ...twoPhase, scenarios: [{ ...story, scenario: { ...story.scenario, off: [rule] } }] };
  const { rounds, ending } = await explain(unprotected, ...steps);
  const index = rounds.findIndex(({ kind }) => kind === 'violation');
  expect(ending.facts[0]!.text).toMatch(new RegExp(`^At ${rounds[index]!.at} ms: n2 is in doubt`));
});

describe('a late message', () => {
  test('leaves a Raft follower’s later entries alone', async () => {
    const { ending } = await explain(
      raft,
      6,
      'hold n3>n1#7',
      ALL_ROUNDS,
      'request c1>n3 put x 2',
      ALL_ROUNDS,
      'deliver n3>n1',
    );
    expect(ending.turningPoint?.text).toBe(
      'n1 already has entry 2 (x = 1) from n3. Nothing conflicts, so it keeps entry 3.',
    );
    expect(ending.withoutRule?.rule).toBe('keep-matching-suffix');
  });

  test('makes an acceptor repeat its promise', async () => {
    const { ending } = await explain(paxos, 1, 'duplicate n1>n2');
    expect(ending.turningPoint?.text).toContain('n2 repeats its promise for ballot 1:n1');
  });

  test('does not choose a value that is already chosen', async () => {
    const { ending } = await explain(paxos, 3, 'hold n1>n2', ALL_ROUNDS, 'release n1>n2');
    expect(ending.turningPoint?.text).toContain('That value was already chosen');
  });

  test('is ignored for a stated reason', async () => {
    const { ending } = await explain(twoPhase, 5, 'hold n1>n2', ALL_ROUNDS, 'release n1>n2');
    expect(ending.turningPoint?.text).toMatch(/^n2 ignores a decision.* c1’s transaction, but it is already committed/);
  });
});

test.each([
  [1, 'promise'],
  [3, 'vote'],
])('messages that Paxos loses after round %i leave a trace, although it takes no new step', async (presses, word) => {
  const { ending } = await explain(paxos, presses, 'drop n1>n2', 'drop n1>n3');
  expect(ending.facts[0]!.text).toBe(`No ${word} was needed from n2 or n3, because n1, n4 and n5 form a quorum.`);
});

test.each([
  ['a promise is lost after its phase', [3, 'drop n2>n1']],
  ['the proposer crashes with promises on their way', [3, 'crash n1']],
  ['a later ballot needs the acceptors that the first one missed', [1, 'drop n1>n2', 'drop n1>n3', 2, 'crash n1']],
])('Paxos does not say that an acceptor was not needed if %s', async (_, steps) => {
  const transcript = transcriptOf(await explain(paxos, ...steps), 'en');
  expect(transcript).toContain('The value tea is chosen');
  expect(transcript).not.toContain('was needed');
});

describe('the rounds', () => {
  test.each([
    [6, 'drop', 'n3 has no acknowledgement from n1 or n2, so it sends AppendEntries again.'],
    [6, 'hold', 'n3 has no acknowledgement from n1 or n2, so it sends AppendEntries again.'],
    [3, 'drop', 'n3 has sent AppendEntries again, and this time n1 and n2 store entries 1 and 2.'],
  ])('tell one retry after round %i and a %s', async (presses, verb, retry) => {
    const told = await explain(raft, presses, `${verb} n3>n1`, `${verb} n3>n2`);
    expect(textsOf(told).filter((text) => text.includes('AppendEntries again'))).toEqual([retry]);
  });

  test('leave out further retries', async () => {
    const told = await explain(raft, 6, 'drop n3>n1#7', 'crash n1');
    expect(textsOf(told).filter((text) => text.includes('AppendEntries again'))).toHaveLength(1);
  });

  test('tell both the vote and the abandoned ballot of a server with two roles', async () => {
    const drops = ['n2', 'n3', 'n4', 'n5'].map((node) => `drop n1>${node}`);
    const told = await explain(paxos, 3, ...drops, 'client c2 at n3', 'request c2>n3 propose cake', 1, 'drop n3>n1');
    expect(textsOf(told).find((text) => text.includes('abandons 1:n1'))).toMatch(/n1[^.]* accepts? cake/);
  });
});
