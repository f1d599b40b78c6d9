/**
 * Switches off each rule and checks that a property detects it, with random faults or in a scenario that passes
 * with the rule on. The table gives the depth at which TLC finds the same bug (3 acceptors, 2 values; breadth-first,
 * so this is the shortest trace). It also gives the first of 2,000 seeds (about 500 events each) that violates any
 * property and the first that violates Agreement, and the number of events until the scenario's violation.
 *
 *   rule                         TLC        first seed, property / Agreement     scenario, property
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
import { testRules, type Proofs } from '#testing/checkers/rule-proofs.ts';
import type { PaxosRule } from '#protocols/paxos/node/rules.ts';
import paxos from '#protocols/paxos/index.ts';
import type { ScenarioId } from '#protocols/paxos/scenarios/scenarios.ts';
import type { PaxosProperty } from './properties.ts';
import { randomPaxos } from './random-tests.ts';

const PROOFS: Proofs<PaxosRule, PaxosProperty, ScenarioId> = {
  'quorums-intersect': [
    { property: 'Agreement', scenarioId: 'split-grid-broken' },
    { property: 'Agreement', seeds: 20 },
  ],
  'record-promise': [
    { property: 'Agreement', scenarioId: 'below-promise' },
    { property: 'Agreement', seeds: 40 },
  ],
  'accept-not-below-promise': [
    { property: 'Agreement', scenarioId: 'below-promise' },
    { property: 'PromiseMonotone', seeds: 20 },
  ],
  'accept-raises-promise': [
    { property: 'Agreement', scenarioId: 'unraised-promise' },
    { property: 'AccInv', seeds: 20 },
  ],
  'acceptor-durable': [
    { property: 'Agreement', scenarioId: 'amnesia' },
    { property: 'Agreement', seeds: 20 },
  ],
  'separate-ballot-variables': [
    { property: 'Agreement', scenarioId: 'one-variable' },
    { property: 'AccInv', seeds: 20 },
  ],
  'fresh-ballot-after-restart': { property: 'Agreement', scenarioId: 'ballot-reuse' },
  'count-own-ballot': [
    { property: 'Agreement', scenarioId: 'stale-promise' },
    { property: 'ShowsSafe', seeds: 20 },
  ],
  'adopt-reported-value': [
    { property: 'Agreement', scenarioId: 'own-value' },
    { property: 'Agreement', seeds: 20 },
  ],
  'highest-reported-value': { property: 'Agreement', scenarioId: 'any-value' },
  'one-value-per-ballot': [
    { property: 'Agreement', scenarioId: 'two-values' },
    { property: 'OneValuePerBallot', seeds: 20 },
  ],
  'count-one-ballot': [
    { property: 'Learned', scenarioId: 'mixed-ballots' },
    { property: 'Learned', seeds: 20 },
  ],
  'read-finishes-round': [
    { property: 'ReadSafety', scenarioId: 'unfinished-read' },
    { property: 'ReadSafety', seeds: 40 },
  ],
  'back-off': { property: 'DecidedInTime', scenarioId: 'duel' },
};

testRules(paxos, randomPaxos, PROOFS);
