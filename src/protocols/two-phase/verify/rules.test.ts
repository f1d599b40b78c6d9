/**
 * Each rule is switched off once, and a law notices: found by random faults within so many seeds, or in a lesson. A switch
 * that nobody would miss is no safety rule.
 */
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { FIXED_LATENCY } from '#protocols/kit/scenarios/scenario-spec.ts';
import { judge } from '#testing/run-and-check.ts';
import { describe, expect, test } from 'vitest';
import twoPhase from '#protocols/two-phase/index.ts';
import type { TwoPhaseLaw } from './properties.ts';
import type { LessonId } from '#protocols/two-phase/scenarios/scenarios.ts';
import { sweep } from '#testing/sweep.ts';
import { TWO_PHASE_RULES, type TwoPhaseRule } from './rules.ts';
import { randomTwoPhase, type ClusterNeeds } from './random-tests.ts';

/** `remains`: what is broken with the rule on all the same. */
type Proof =
  | { readonly law: TwoPhaseLaw; readonly seeds: number; readonly demand?: ClusterNeeds }
  | { readonly law: TwoPhaseLaw; readonly lesson: LessonId; readonly remains?: TwoPhaseLaw };

const RULES = TWO_PHASE_RULES.map(({ id }) => id);

const PROOFS: { readonly [R in TwoPhaseRule]: Proof } = {
  unanimous: { law: 'AC2', lesson: 'majority-commits' },
  'count-each-vote-once': { law: 'AC2', lesson: 'votes-doubled' },
  'decision-irreversible': { law: 'DecidedOnce', lesson: 'mind-changed' },
  'no-unilateral-abort-after-yes': { law: 'AC1', lesson: 'impatient' },
  'force-prepared-record': { law: 'EndSafe', lesson: 'prepared-in-memory' },
  'force-commit-record': { law: 'AC1', lesson: 'commit-not-forced' },
  'force-collecting-record': { law: 'AC1', lesson: 'collecting-not-forced' },
  'ack-after-durable': { law: 'WAL', seeds: 10 },
  'remember-until-all-acks': { law: 'AC1', lesson: 'early-forget' },
  'presume-rightly': { law: 'ForgetSafe', seeds: 20 },
  'recovery-retakes-locks': { law: 'Serializable', lesson: 'locks-lost' },
  'locks-until-decision': { law: 'InDoubtLocks', seeds: 10 },
  'recovery-skips-live': { law: 'AC1', lesson: 'recovery-aborts-live' },
  'late-prepare-refused': { law: 'AC1', lesson: 'late-prepare' },
  'abort-answer-binds': { law: 'AC1', lesson: 'not-voted-peer-broken' },
  'fresh-tid': { law: 'BegunOnce', lesson: 'tid-reuse' },
  'resend-decision': { law: 'EndInTime', seeds: 20 },
  inquire: { law: 'AC5', seeds: 20 },
  'backup-checks-committed': { law: 'DecidedOnce', lesson: 'slow-coordinator-broken' },
  'acceptor-majority': { law: 'WAL', seeds: 20, demand: { paxosCommit: true } },
  'acceptor-promise': { law: 'DecidedOnce', lesson: 'late-vote-broken' },
  'ask-one-coordinator': { law: 'DecidedOnce', lesson: 'asked-elsewhere' },
  'answer-after-durable': { law: 'AnsweredOnce', lesson: 'request-forgotten' },
  // What the operator has damaged at its own server stays damaged.
  'guesses-stay-local': { law: 'AC1', lesson: 'guess-told', remains: 'HeuristicDamage' },
};

function breaksInRandomTest(seed: number, rule: TwoPhaseRule, law: TwoPhaseLaw, demand: ClusterNeeds): boolean {
  const randomTest = randomTwoPhase(seed, [rule], demand);
  const { broken } = judge(twoPhase, randomTest.scenario, randomTest.until, withTornSteps(randomTest), (now) =>
    now.broken.some((verdict) => verdict.law === law),
  );
  for (const verdict of broken)
    expect(twoPhase.words.en.laws[verdict.law]!.violation(verdict.terms)).not.toMatch(/undefined|null|NaN|object/);
  return broken.some((verdict) => verdict.law === law);
}

function brokenIn(id: LessonId): readonly string[] {
  const { scenario, until } = twoPhase.lessons.find((lesson) => lesson.id === id)!;
  const { broken } = judge(twoPhase, scenario, until, undefined, () => false);
  for (const verdict of broken)
    expect(twoPhase.words.en.laws[verdict.law]!.violation(verdict.terms)).not.toMatch(/undefined|null|NaN|object/);
  return broken.map(({ law }) => law);
}

describe('without the rule a law is broken', () => {
  sweep(RULES)('%s', (rule) => {
    const proof = PROOFS[rule];
    expect(twoPhase.rules.find(({ id }) => id === rule)!.guards).toContain(proof.law);
    if ('lesson' in proof) {
      expect(twoPhase.lessons.find(({ id }) => id === proof.lesson)!.scenario.off).toEqual([rule]);
      return expect(brokenIn(proof.lesson)).toContain(proof.law);
    }
    const found = Array.from({ length: proof.seeds }, (_, i) => i + 1).find((seed) =>
      breaksInRandomTest(seed, rule, proof.law, proof.demand ?? {}),
    );
    expect(found).toBeDefined();
  });
});

describe('with the rule the same story breaks none', () => {
  const inLessons = RULES.flatMap((rule) => ('lesson' in PROOFS[rule] ? [[rule, PROOFS[rule]] as const] : []));
  test.each(inLessons)('%s', (_rule, { lesson, remains }) => {
    const { scenario, until } = twoPhase.lessons.find(({ id }) => id === lesson)!;
    const { broken } = judge(twoPhase, { ...scenario, off: [] }, until, undefined, () => false);
    expect(broken.map(({ law }) => law)).toEqual(remains === undefined ? [] : [remains]);
  });
});

/** Each message to n4 comes a second time, long after the power has failed there: its work as n1>n4#4, PREPARE as n1>n4#8. */
const COPIES = `
  100ms request c1>n1 put x 1; put y 2; put z 3
  112ms duplicate n1>n4#3
  112ms hold n1>n4#4
  131ms duplicate n1>n4#7
  131ms hold n1>n4#8`;
const COPIES_COME = `
  1300ms release n1>n4#4
  1320ms release n1>n4#8`;

describe('a participant that has not voted yes keeps to what it has said, also after a power failure', () => {
  test.each([
    [
      'that it has aborted, as it was told',
      { presumption: 'commit', cooperative: false },
      `131ms hold n1>n4#7
       1000ms drop n1>n4#7
       1100ms crash n4 lose 9
       1200ms restart n4`,
    ],
    [
      'no, for nobody asked for its vote',
      { presumption: 'commit', cooperative: false, prepareTimeout: 200 },
      `131ms drop n1>n4#7
       1100ms crash n4 lose 9
       1200ms restart n4`,
    ],
    [
      'no, for it had lost its work',
      { presumption: 'commit', cooperative: false },
      `132ms crash n4
       135ms restart n4
       1100ms crash n4 lose 9
       1200ms restart n4`,
    ],
    [
      'that it has aborted, though it had no trace of the work',
      { presumption: 'commit', cooperative: false },
      `131ms drop n1>n4#7
       132ms crash n4
       200ms restart n4`,
    ],
    [
      'to a peer in doubt that it has aborted',
      { presumption: 'abort', prepareTimeout: 200, voteTimeout: 5_000 },
      `131ms drop n1>n4#7
       300ms cut n4>n1
       1100ms crash n4 lose 9
       1200ms restart n4
       1250ms mend n4>n1`,
    ],
  ])('%s', (_what, config, plan) => {
    const scenario: Scenario = {
      ...twoPhase.lessons.find(({ id }) => id === 'transactions')!.scenario,
      clients: ['c1'],
      disks: {},
      network: FIXED_LATENCY,
      config,
      plan: parsePlan(`${COPIES}\n${plan}\n${COPIES_COME}`).toSorted(([a], [b]) => a - b),
    };
    const broken = (off: readonly TwoPhaseRule[]) =>
      judge(twoPhase, { ...scenario, off }, 8_000, undefined, () => false).broken.map(({ law }) => law);
    expect(broken(['answer-after-durable'])).toContain('AC1');
    expect(broken([])).toEqual([]);
  });
});
