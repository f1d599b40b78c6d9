/** Without each rule, a property is violated. */
import { testRules, type Proofs } from '#testing/checkers/rule-proofs.ts';
import type { RaftRule } from '#protocols/raft/node/rules.ts';
import { expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import type { RaftProperty } from './properties.ts';
import { LATER_RULES } from '#protocols/raft/node/corrections.ts';
import { MANUAL_ELECTIONS, type ScenarioId } from '#protocols/raft/scenarios/scenarios.ts';
import { FIXED_LATENCY, servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { RAFT_RULES } from './rules.ts';
import { randomRaft } from './random-tests.ts';

const IDS = RAFT_RULES.map(({ id }) => id);

const PROOFS: Proofs<RaftRule, RaftProperty, ScenarioId> = {
  'vote-once': { property: 'VoteOnce', seeds: 20 },
  'majority-quorum': { property: 'CommittedOnQuorum', seeds: 20 },
  'persist-vote': { property: 'MessageOnDisk', seeds: 20 },
  'persist-term': { property: 'MessageOnDisk', seeds: 20 },
  'up-to-date': { property: 'LeaderCompleteness', seeds: 60 },
  // n1 has a long tail from term 1. n2 and n3 have a shorter one from term 2, and commit it in term 3.
  'up-to-date-term': {
    property: 'LeaderCompleteness',
    until: 400,
    scenario: {
      servers: servers(3),
      config: MANUAL_ELECTIONS,
      network: FIXED_LATENCY,
      disks: {
        n1: { currentTerm: 2, log: [1, 1, 1, 1] },
        n2: { currentTerm: 2, log: [1, 2] },
        n3: { currentTerm: 2, log: [1, 2] },
      },
    },
    plan: `
      5ms   cut n1-n2,n1-n3
      20ms  fire n2 election
      200ms crash n2
      210ms mend n1-n3
      220ms fire n1 election
      250ms fire n1 election`,
  },
  'up-to-date-length': { property: 'LeaderCompleteness', seeds: 60 },
  // Two candidates with one vote each, delivered twice.
  'count-each-vote-once': {
    property: 'ElectionSafety',
    until: 300,
    scenario: { config: MANUAL_ELECTIONS, network: FIXED_LATENCY },
    plan: `
      5ms   crash n5
      80ms  slow n1-n4,n2-n3 60ms
      99ms  duplication 100%
      100ms fire n1 election
      100ms fire n2 election`,
  },
  // n2 votes for n1 in term 1 and for n3 in term 2. Its first vote reaches n1 when n1 is a candidate in term 2.
  'count-own-term-votes': {
    property: 'ElectionSafety',
    until: 300,
    scenario: { servers: servers(3), config: MANUAL_ELECTIONS, network: FIXED_LATENCY },
    plan: `
      5ms   cut n1-n3
      15ms  slow n2>n1 100ms
      20ms  fire n1 election
      55ms  cut n1>n2
      60ms  fire n1 election
      70ms  fire n3 election
      100ms fire n3 election`,
  },
  'keep-vote-on-step-down': { property: 'ElectionSafety', scenarioId: 'double-vote', alsoOff: ['noop-at-start'] },
  'pre-vote': { property: 'NoNeedlessElection', scenarioId: 'disruptive-server' },
  'candidates-answer-pre-votes': { property: 'LeaderInTime', scenarioId: 'pre-vote-standoff' },
  // Only n5 does not hear from n1; when it does, its term is newer.
  'pre-vote-heeds-leader': {
    property: 'NoNeedlessElection',
    until: 2_500,
    scenario: {},
    plan: `
      20ms   fire n1 election
      700ms  cut n1>n5
      1500ms mend n1-n5`,
  },
  'pre-vote-checks-log': { property: 'LeaderInTime', scenarioId: 'pre-vote-log-behind' },
  'pre-vote-for-last-leader': { property: 'LeaderInTime', scenarioId: 'pre-vote-last-leader' },
  'transfer-skips-pre-vote': { property: 'TransferInTime', scenarioId: 'leader-leaves-in-vain' },
  'check-quorum': { property: 'LeaderInReach', scenarioId: 'cut-off-leader' },
  // n5 does not hear from n1. The others do, but vote for n5 anyway.
  stickiness: {
    property: 'NoNeedlessElection',
    until: 1_500,
    scenario: {},
    plan: '20ms fire n1 election\n700ms cut n1>n5',
  },
  'stickiness-across-terms': { property: 'ReadSafety', scenarioId: 'lease-across-terms' },
  'refused-append-counts': { property: 'TimeoutSinceLeader', scenarioId: 'refused-append' },
  // n5 can never win, but its clock is fast, so it always times out before the others.
  'timer-reset-only-on-grant': {
    property: 'LeaderInTime',
    until: 6_000,
    plan: '1ms clock n5 rate 4',
    scenario: {
      disks: Object.fromEntries(servers(5).map((id) => [id, { currentTerm: 1, log: id === 'n5' ? [] : [1, 1] }])),
    },
  },
  'prev-log-check': { property: 'StateMachineSafety', seeds: 100 },
  'truncate-conflicts': { property: 'MatchTruth', seeds: 60 },
  'keep-matching-suffix': { property: 'CommittedOnQuorum', scenarioId: 'reordered-append' },
  'match-what-was-sent': { property: 'MatchTruth', seeds: 120 },
  'ignore-stale-refusals': { property: 'Monotone', seeds: 20 },
  // An entry from term 1 is held on its way to n3. Meanwhile, n2 and n3 commit an entry from term 2 at that index.
  'refuse-old-term': {
    property: 'CommittedOnQuorum',
    until: 500,
    scenario: { servers: servers(3), config: MANUAL_ELECTIONS, network: FIXED_LATENCY },
    plan: `
      20ms  fire n1 election
      100ms cut n1-n2,n3>n1
      100ms hold n1>n3
      110ms request c1>n1 put x 1
      200ms fire n2 election
      300ms release n1>n3`,
  },
  'clamp-commit': { property: 'StateMachineSafety', seeds: 120 },
  'current-term-commit': { property: 'LeaderCompleteness', scenarioId: 'figure-8', alsoOff: ['noop-at-start'] },
  'fsync-before-ack': { property: 'LeaderCompleteness', scenarioId: 'lost-writes' },
  'noop-at-start': { property: 'OwnTermCommits', scenarioId: 'pre-vote-migration' },
  'config-after-own-commit': { property: 'LeaderCompleteness', scenarioId: 'bug-of-2015' },
  'one-config-at-a-time': { property: 'OneConfiguration', seeds: 80 },
  // n1 can reach only the new members.
  'joint-both-majorities': {
    property: 'CommittedOnQuorum',
    until: 500,
    scenario: { config: { ...MANUAL_ELECTIONS, voters: 'n1,n2,n3' }, network: FIXED_LATENCY },
    plan: `
      20ms  fire n1 election
      150ms cut n1-n2,n1-n3
      160ms request c1>n1 members n1,n4,n5`,
  },
  'removed-leader-not-counted': { property: 'CommittedOnQuorum', seeds: 60 },
  'timer-for-new-voters': { property: 'LeaderInTime', scenarioId: 'new-voter-waits' },
  'read-own-term': { property: 'ReadSafety', seeds: 120 },
  'read-round': { property: 'ReadSafety', scenarioId: 'read-index' },
  'read-own-context': { property: 'ReadSafety', scenarioId: 'read-index' },
  // TimeoutNow reaches n3 late. By the time n3 is elected, n1 has aborted the transfer, and it does not learn of the
  // election.
  'lease-ends-on-transfer': {
    property: 'Lease',
    until: 800,
    scenario: { clients: ['c1', 'c2'], config: { reads: 'lease' }, network: FIXED_LATENCY },
    plan: `
      20ms  fire n1 election
      200ms request c1>n1 put x 1
      400ms request c1>n1 get x
      470ms request c1>n1 transfer n3
      495ms slow n1>n3 100ms
      605ms cut n2>n1,n3>n1,n4>n1,n5>n1
      660ms request c2>n1 get x`,
  },
  'lease-checked-again': { property: 'Lease', scenarioId: 'lease-pause' },
  'session-table': { property: 'ExactlyOnce', scenarioId: 'duplicate-request-broken' },
  'snapshot-sessions': { property: 'ExactlyOnce', seeds: 60 },
  'snapshot-config': { property: 'OneConfiguration', seeds: 60 },
};

testRules(raft, randomRaft, PROOFS);

test('LATER_RULES lists exactly the rules added after format 1', () => {
  expect(RAFT_RULES.filter(({ since = 1 }) => since > 1).map(({ id }) => id)).toEqual(LATER_RULES);
});

test('every rule that a note refers to exists', () => {
  const named = Object.values(raft.notes).flatMap(({ rule }) => rule ?? []);
  expect(named.filter((rule) => !(IDS as readonly string[]).includes(rule))).toEqual([]);
});
