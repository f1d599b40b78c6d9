/** Without each rule, a property is violated. */
import { testRules, type Proofs } from '#testing/checkers/rule-proofs.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { FIXED_LATENCY } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { TwoPhaseRule } from '#protocols/two-phase/node/rules.ts';
import { runAndCheck } from '#testing/runs/run-and-check.ts';
import { describe, expect, test } from 'vitest';
import twoPhase from '#protocols/two-phase/index.ts';
import type { TwoPhaseProperty } from './properties.ts';
import type { ScenarioId } from '#protocols/two-phase/scenarios/scenarios.ts';
import { randomTwoPhase } from './random-tests.ts';

const PROOFS: Proofs<TwoPhaseRule, TwoPhaseProperty, ScenarioId> = {
  unanimous: { property: 'AC2', scenarioId: 'majority-commits' },
  'count-each-vote-once': { property: 'AC2', scenarioId: 'votes-doubled' },
  'decision-irreversible': { property: 'DecidedOnce', scenarioId: 'mind-changed' },
  'no-unilateral-abort-after-yes': { property: 'AC1', scenarioId: 'impatient' },
  'force-prepared-record': { property: 'EndSafe', scenarioId: 'prepared-in-memory' },
  'force-commit-record': { property: 'AC1', scenarioId: 'commit-not-forced' },
  'force-collecting-record': { property: 'AC1', scenarioId: 'collecting-not-forced' },
  'ack-after-durable': { property: 'WAL', seeds: 10 },
  'remember-until-all-acks': { property: 'AC1', scenarioId: 'early-forget' },
  'presume-rightly': { property: 'ForgetSafe', seeds: 20 },
  'recovery-retakes-locks': { property: 'Serializable', scenarioId: 'locks-lost' },
  'locks-until-decision': { property: 'InDoubtLocks', seeds: 10 },
  'recovery-skips-live': { property: 'AC1', scenarioId: 'recovery-aborts-live' },
  'late-prepare-refused': { property: 'AC1', scenarioId: 'late-prepare' },
  'abort-answer-binds': { property: 'AC1', scenarioId: 'not-voted-peer-broken' },
  'fresh-tid': { property: 'BegunOnce', scenarioId: 'tid-reuse' },
  'resend-decision': { property: 'EndInTime', seeds: 20 },
  inquire: { property: 'AC5', seeds: 20 },
  'backup-checks-committed': { property: 'DecidedOnce', scenarioId: 'slow-coordinator-broken' },
  'acceptor-majority': {
    property: 'WAL',
    seeds: 20,
    generate: (seed, off) => randomTwoPhase(seed, off, { paxosCommit: true }),
  },
  'acceptor-promise': { property: 'DecidedOnce', scenarioId: 'late-vote-broken' },
  'ask-one-coordinator': { property: 'DecidedOnce', scenarioId: 'asked-elsewhere' },
  'answer-after-durable': { property: 'AnsweredOnce', scenarioId: 'request-forgotten' },
  // The rule does not undo the damage at the operator's own server.
  'guesses-stay-local': { property: 'AC1', scenarioId: 'guess-told', remains: 'HeuristicDamage' },
};

testRules(twoPhase, randomTwoPhase, PROOFS);

test('the scenario for a rule has only that rule off', () => {
  for (const [rule, proof] of Object.entries(PROOFS))
    if ('scenarioId' in proof)
      expect(twoPhase.scenarios.find(({ id }) => id === proof.scenarioId)!.scenario.off).toEqual([rule]);
});

/** Duplicates of n4's messages arrive long after its power failure: WORK as n1>n4#4 and PREPARE as n1>n4#8. */
const COPIES = `
  100ms request c1>n1 put x 1; put y 2; put z 3
  112ms duplicate n1>n4#3
  112ms hold n1>n4#4
  131ms duplicate n1>n4#7
  131ms hold n1>n4#8`;
const COPIES_COME = `
  1300ms release n1>n4#4
  1320ms release n1>n4#8`;

describe('a power failure does not let a participant vote yes', () => {
  test.each([
    [
      'after acknowledging an abort',
      { presumption: 'commit', cooperative: false },
      `131ms hold n1>n4#7
       1000ms drop n1>n4#7
       1100ms crash n4 lose 9
       1200ms restart n4`,
    ],
    [
      'after voting no on a PREPARE timeout',
      { presumption: 'commit', cooperative: false, prepareTimeout: 200 },
      `131ms drop n1>n4#7
       1100ms crash n4 lose 9
       1200ms restart n4`,
    ],
    [
      'after voting no because it lost its work',
      { presumption: 'commit', cooperative: false },
      `132ms crash n4
       135ms restart n4
       1100ms crash n4 lose 9
       1200ms restart n4`,
    ],
    [
      'after acknowledging an abort of unknown work',
      { presumption: 'commit', cooperative: false },
      `131ms drop n1>n4#7
       132ms crash n4
       200ms restart n4`,
    ],
    [
      'after telling a peer in doubt to abort',
      { presumption: 'abort', prepareTimeout: 200, voteTimeout: 5_000 },
      `131ms drop n1>n4#7
       300ms cut n4>n1
       1100ms crash n4 lose 9
       1200ms restart n4
       1250ms mend n4>n1`,
    ],
  ])('%s', (_what, config, plan) => {
    const scenario: Scenario = {
      ...twoPhase.scenarios.find(({ id }) => id === 'transactions')!.scenario,
      clients: ['c1'],
      disks: {},
      network: FIXED_LATENCY,
      config,
      plan: parsePlan(`${COPIES}\n${plan}\n${COPIES_COME}`).toSorted(([a], [b]) => a - b),
    };
    const broken = (off: readonly TwoPhaseRule[]) =>
      runAndCheck(twoPhase, { ...scenario, off }, 8_000, undefined, () => false).violated.map(
        ({ property }) => property,
      );
    expect(broken(['answer-after-durable'])).toContain('AC1');
    expect(broken([])).toEqual([]);
  });
});
