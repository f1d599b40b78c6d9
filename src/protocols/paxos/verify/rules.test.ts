/**
 * Each rule is switched off once, and a law notices: found by random faults within so many seeds, or in a lesson whose
 * other half keeps the rule. Beside the depths at which TLC finds the same faults (3 acceptors, 2 values; breadth-first,
 * so a depth is the shortest way there), what it takes here, measured: of 2,000 random tests of some 500 moments each the first
 * seed in which any law breaks, and in which Agreement does; and the moments of the lesson until the law that it is about breaks.
 *
 *   rule                         TLC        first seed, law / Agreement     lesson, law
 *   quorums-intersect            10         2 VotesSafe / 3                 32 Agreement
 *   record-promise               13         1 MsgInv / 22                   27 Agreement
 *   accept-not-below-promise     13         4 PromiseMonotone / 140         27 Agreement
 *   accept-raises-promise        18         4 AccInv / 533                  46 Agreement
 *   acceptor-durable             14         1 MsgInv / 7                    29 Agreement
 *   separate-ballot-variables    –          3 AccInv / 324                  40 Agreement
 *   fresh-ballot-after-restart   (crash)    496 OneValuePerBallot / none    38 Agreement
 *   count-own-ballot             (message)  1 ShowsSafe / 1,834             38 Agreement
 *   adopt-reported-value         13         4 ShowsSafe / 9                 28 Agreement
 *   highest-reported-value       18         105 ShowsSafe / 324             45 Agreement
 *   one-value-per-ballot         10         5 OneValuePerBallot / 5         20 Agreement
 *   count-one-ballot             (message)  4 Learned / none                44 Learned
 *   read-finishes-round          –          11 ReadSafety / none            28 ReadSafety
 *   back-off                     (lasso)    none                            1,061 DecidedInTime
 */
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { RandomTest } from '#model/plugin.ts';
import { judge } from '#testing/run-and-check.ts';
import { describe, expect, test } from 'vitest';
import paxos from '#protocols/paxos/index.ts';
import type { LessonId } from '#protocols/paxos/scenarios/scenarios.ts';
import { sweep } from '#testing/sweep.ts';
import type { PaxosLaw } from './properties.ts';
import type { PaxosRule } from './rules.ts';
import { randomPaxos } from './random-tests.ts';

const PAXOS_RULES = paxos.rules.map(({ id }) => id as PaxosRule);

/** `lesson`: its end with the rule; without it the law breaks there. `randomTest`: the law that random faults break, within so many seeds. */
interface Proof {
  readonly lesson: LessonId;
  readonly law: PaxosLaw;
  readonly randomTest: { readonly law: PaxosLaw; readonly seeds: number } | null;
}

const PROOFS: { readonly [R in PaxosRule]: Proof } = {
  'quorums-intersect': { lesson: 'split-grid-broken', law: 'Agreement', randomTest: { law: 'Agreement', seeds: 20 } },
  'record-promise': { lesson: 'below-promise', law: 'Agreement', randomTest: { law: 'Agreement', seeds: 40 } },
  'accept-not-below-promise': {
    lesson: 'below-promise',
    law: 'Agreement',
    randomTest: { law: 'PromiseMonotone', seeds: 20 },
  },
  'accept-raises-promise': { lesson: 'unraised-promise', law: 'Agreement', randomTest: { law: 'AccInv', seeds: 20 } },
  'acceptor-durable': { lesson: 'amnesia', law: 'Agreement', randomTest: { law: 'Agreement', seeds: 20 } },
  'separate-ballot-variables': { lesson: 'one-variable', law: 'Agreement', randomTest: { law: 'AccInv', seeds: 20 } },
  'fresh-ballot-after-restart': { lesson: 'ballot-reuse', law: 'Agreement', randomTest: null },
  'count-own-ballot': { lesson: 'stale-promise', law: 'Agreement', randomTest: { law: 'ShowsSafe', seeds: 20 } },
  'adopt-reported-value': { lesson: 'own-value', law: 'Agreement', randomTest: { law: 'Agreement', seeds: 20 } },
  'highest-reported-value': { lesson: 'any-value', law: 'Agreement', randomTest: null },
  'one-value-per-ballot': {
    lesson: 'two-values',
    law: 'Agreement',
    randomTest: { law: 'OneValuePerBallot', seeds: 20 },
  },
  'count-one-ballot': { lesson: 'mixed-ballots', law: 'Learned', randomTest: { law: 'Learned', seeds: 20 } },
  'read-finishes-round': {
    lesson: 'unfinished-read',
    law: 'ReadSafety',
    randomTest: { law: 'ReadSafety', seeds: 40 },
  },
  'back-off': { lesson: 'duel', law: 'DecidedInTime', randomTest: null },
};

type Run = Pick<RandomTest, 'scenario' | 'until'>;

function breaks({ scenario, until }: Run, law: PaxosLaw, scheduler = clockScheduler(scenario)): boolean {
  const { broken } = judge(paxos, scenario, until, scheduler, (now) =>
    now.broken.some((verdict) => verdict.law === law),
  );
  for (const verdict of broken)
    expect(paxos.words.en.laws[verdict.law]!.violation(verdict.terms)).not.toMatch(/undefined|null|NaN|object/);
  return broken.some((verdict) => verdict.law === law);
}

const lessonOf = (id: LessonId) => paxos.lessons.find((lesson) => lesson.id === id)!;

describe('without the rule a law is broken', () => {
  test.each(PAXOS_RULES)('%s, in a lesson', (rule) => {
    const { lesson, law } = PROOFS[rule];
    expect(paxos.rules.find(({ id }) => id === rule)!.guards).toContain(law);
    const { scenario, until } = lessonOf(lesson);
    expect(breaks({ scenario: { ...scenario, off: [rule] }, until }, law)).toBe(true);
  });

  sweep(PAXOS_RULES.filter((rule) => PROOFS[rule].randomTest !== null))('%s, in a random test', (rule) => {
    const { law, seeds } = PROOFS[rule].randomTest!;
    expect(paxos.rules.find(({ id }) => id === rule)!.guards).toContain(law);
    const randomTests = Array.from({ length: seeds }, (_, i) => randomPaxos(i + 1, [rule]));
    expect(randomTests.some((randomTest) => breaks(randomTest, law, withTornSteps(randomTest)))).toBe(true);
  });
});

describe('with the rule the same plan breaks none', () => {
  test.each(PAXOS_RULES)('%s', (rule) => {
    const { scenario, until } = lessonOf(PROOFS[rule].lesson);
    expect(judge(paxos, { ...scenario, off: [] }, until).broken).toEqual([]);
  });
});
