/** Without each rule, a property is violated. */
import { testRules, type Proofs } from '#testing/checkers/rule-proofs.ts';
import type { MultiPaxosRule } from '#protocols/multi-paxos/node/rules.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import type { PaxosProperty } from './properties.ts';
import type { ScenarioId } from '#protocols/multi-paxos/scenarios/scenarios.ts';
import { FIXED_LATENCY, servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { MANUAL_ELECTIONS } from '#protocols/multi-paxos/scenarios/scenarios.ts';
import { randomPaxos } from './random-tests.ts';

const PROOFS: Proofs<MultiPaxosRule, PaxosProperty, ScenarioId> = {
  'promise-covers-all-slots': { property: 'Agreement', scenarioId: 'promise-for-all-broken' },
  'accept-not-below-promise': { property: 'PromiseMonotone', seeds: 40 },
  'accept-raises-promise': { property: 'VoteIsPromise', seeds: 20 },
  'persist-promise': { property: 'MessageOnDisk', seeds: 20 },
  'persist-accept': { property: 'MessageOnDisk', seeds: 20 },
  'report-votes': { property: 'PrepareComplete', seeds: 20 },
  'report-truncation': { property: 'Agreement', scenarioId: 'truncated-promise-broken' },
  'majority-quorum': { property: 'CommittedOnQuorum', seeds: 20 },
  // n2 promised 1.1, and its reply arrives when n1 is already at 2.1.
  'count-own-promises': {
    property: 'PromisedByQuorum',
    until: 200,
    scenario: { servers: servers(3), config: MANUAL_ELECTIONS, network: FIXED_LATENCY },
    plan: `
      15ms  hold n2>n1
      15ms  cut n1-n3
      20ms  fire n1 election
      50ms  cut n1>n2
      60ms  fire n1 election
      80ms  release n2>n1
      120ms request c1>n1 put x 1`,
  },
  'adopt-reported': { property: 'PrepareComplete', seeds: 20 },
  // x was abandoned in ballot 1.1, and n2 and n3 chose y in 1.2. n1 learns of both.
  'adopt-highest': {
    property: 'PrepareComplete',
    until: 300,
    scenario: {
      servers: servers(3),
      config: MANUAL_ELECTIONS,
      network: FIXED_LATENCY,
      disks: {
        n1: { promised: '1.2', accepted: { 1: '1.1 put x 1' } },
        n2: { promised: '1.2', accepted: { 1: '1.2 put y 2' } },
        n3: { promised: '1.2', accepted: { 1: '1.2 put y 2' } },
      },
    },
    plan: `
      1ms  crash n3
      20ms fire n1 election`,
  },
  'prepare-all-slots': { property: 'Agreement', scenarioId: 'known-slots-broken' },
  'fill-holes': { property: 'HolesFilled', scenarioId: 'hole' },
  // n2's vote from ballot 1.1 arrives when n1 is proposing in 2.1. No other server knows about it.
  'count-own-ballot': {
    property: 'CommittedOnQuorum',
    until: 500,
    scenario: { servers: servers(3), config: { ...MANUAL_ELECTIONS, retryAfter: 5_000 }, network: FIXED_LATENCY },
    plan: `
      20ms  fire n1 election
      200ms request c1>n1 put x 1
      205ms cut n1-n3
      215ms hold n2>n1
      300ms crash n1
      310ms restart n1
      315ms mend n1-n3
      320ms fire n1 election
      325ms cut n1>n2
      341ms cut n1>n3
      345ms release n2>n1`,
  },
  'fresh-ballot-after-restart': { property: 'BallotOwner', seeds: 20 },
  'window-enforced': { property: 'ConfigWindow', scenarioId: 'window-broken' },
  // n1 is briefly isolated, so its proposal is lost.
  'resend-proposals': {
    property: 'DecidedInTime',
    until: 8_000,
    scenario: { servers: servers(3), config: MANUAL_ELECTIONS, network: FIXED_LATENCY },
    plan: `
      20ms  fire n1 election
      200ms request c1>n1 put x 1
      205ms cut n1>n2,n1>n3
      215ms mend n1>n2,n1>n3`,
  },
  'back-off': { property: 'DecidedInTime', scenarioId: 'duel-broken' },
  'commit-own-ballot-only': { property: 'LogAgreement', scenarioId: 'stale-commit-broken' },
  'apply-in-order': { property: 'NoGapApply', seeds: 20 },
  deduplicate: { property: 'ExactlyOnce', scenarioId: 'duplicate-command-broken' },
  // n3 starts from n1's snapshot, and is the leader when c1 retries after getting no reply.
  'snapshot-sessions': {
    property: 'ExactlyOnce',
    until: 1_200,
    scenario: { servers: servers(3), config: { electionTimeout: 1_000, snapshotEvery: 2 }, network: FIXED_LATENCY },
    plan: `
      20ms  fire n1 election
      50ms  cut n1-n3,n2-n3
      500ms request c1>n1 append x a
      515ms cut n1>c1
      560ms mend n1-n3
      640ms crash n1
      640ms mend n2-n3
      650ms fire n3 election`,
  },
  'reconfigure-at-window': { property: 'ConfigWindow', scenarioId: 'reconfiguration' },
  'read-own-ballot': { property: 'ReadSafety', seeds: 40 },
  'read-round': { property: 'ReadSafety', scenarioId: 'read-round' },
  'lease-holds-promises': { property: 'Lease', scenarioId: 'lease' },
};

testRules(multiPaxos, randomPaxos, PROOFS);
