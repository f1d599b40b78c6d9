/**
 * The rules that a scenario can switch off, one per row of the table of published bugs. Each has its source and the
 * properties that detect its absence.
 */
import type { RaftRule } from '#protocols/raft/node/rules.ts';
import { rulesIn, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import type { RaftProperty } from './properties.ts';

const RULES = {
  // Elections
  'vote-once': { source: 'Raft §3.4', guards: ['ElectionSafety', 'VoteOnce', 'Monotone'], isEssential: true },
  'majority-quorum': {
    source: 'Raft §3.4',
    guards: ['ElectionSafety', 'CommittedOnQuorum', 'Electable'],
    risks: ['CommittedOnQuorum', 'Electable'],
    isEssential: true,
  },
  'persist-vote': { source: 'Raft figure 3.1', guards: ['ElectionSafety', 'VoteOnce', 'MessageOnDisk', 'Monotone'] },
  'persist-term': { source: 'Raft figure 3.1', guards: ['ElectionSafety', 'MessageOnDisk', 'Monotone'] },
  'up-to-date': {
    source: 'Raft §3.6.1',
    guards: ['LeaderCompleteness', 'StateMachineSafety', 'Electable'],
    isEssential: true,
  },
  'up-to-date-term': { source: 'Raft §3.6.1', guards: ['LeaderCompleteness', 'StateMachineSafety'] },
  'up-to-date-length': { source: 'Raft §3.6.1', guards: ['LeaderCompleteness', 'StateMachineSafety'] },
  'count-each-vote-once': { source: 'Raft §3.4', guards: ['ElectionSafety'] },
  'count-own-term-votes': { source: 'Raft §3.4', guards: ['ElectionSafety'] },
  'keep-vote-on-step-down': { source: 'Raft §3.4', guards: ['ElectionSafety', 'VoteOnce', 'Monotone'] },
  'pre-vote': { source: 'Raft §9.6', guards: ['NoNeedlessElection'] },
  'candidates-answer-pre-votes': { source: 'Raft §9.6; rabbitmq/ra #439', guards: ['LeaderInTime'] },
  'pre-vote-heeds-leader': { source: 'Raft §9.6; braft #366', guards: ['NoNeedlessElection'] },
  'pre-vote-checks-log': { source: 'Raft §9.6; ClickHouse/NuRaft #134', guards: ['LeaderInTime'] },
  'pre-vote-for-last-leader': { source: 'Raft §9.6; hashicorp/raft #606', guards: ['LeaderInTime'] },
  'transfer-skips-pre-vote': { source: 'Raft §3.10; KAFKA-20895', guards: ['TransferInTime'] },
  'check-quorum': { source: 'Raft §6.2', guards: ['LeaderInReach'] },
  stickiness: { source: 'Raft §4.2.3', guards: ['NoNeedlessElection', 'Lease', 'ReadSafety'] },
  'stickiness-across-terms': { source: 'Raft §4.2.3, §6.4.1', guards: ['Lease', 'ReadSafety'], since: 2 },
  'timer-reset-only-on-grant': { source: 'Raft §3.4', guards: ['LeaderInTime'] },
  'refused-append-counts': { source: 'Raft §3.4; redpanda #30817', guards: ['TimeoutSinceLeader'] },
  // Replication and commitment
  'prev-log-check': {
    source: 'Raft §3.5',
    guards: ['LogMatching', 'StateMachineSafety', 'MatchTruth'],
    isEssential: true,
  },
  'truncate-conflicts': {
    source: 'Raft §3.5',
    guards: ['StateMachineSafety', 'LogMatching', 'MatchTruth', 'Electable', 'CommitInLog'],
  },
  'keep-matching-suffix': {
    source: 'Raft §3.5',
    guards: ['Electable', 'CommittedOnQuorum', 'MatchTruth', 'CommitInLog', 'LeaderCompleteness'],
  },
  'match-what-was-sent': { source: 'Raft §3.5', guards: ['MatchTruth', 'StateMachineSafety', 'CommittedOnQuorum'] },
  'ignore-stale-refusals': { source: 'Raft §3.5', guards: ['Monotone'] },
  'refuse-old-term': {
    source: 'Raft §3.3',
    guards: ['LeaderCompleteness', 'StateMachineSafety', 'LogMatching', 'MatchTruth', 'CommittedOnQuorum', 'Electable'],
  },
  'clamp-commit': { source: 'Raft §3.5', guards: ['StateMachineSafety', 'CommittedOnQuorum', 'LeaderCompleteness'] },
  'current-term-commit': {
    source: 'Raft §3.6.2, figure 3.7',
    guards: ['StateMachineSafety', 'LeaderCompleteness', 'Electable'],
    isEssential: true,
  },
  'fsync-before-ack': {
    source: 'Raft figure 3.1',
    guards: ['StateMachineSafety', 'LeaderCompleteness', 'CommittedOnQuorum', 'Electable', 'MatchTruth'],
  },
  'noop-at-start': { source: 'Raft §6.4', guards: ['OwnTermCommits'] },
  // Membership
  'config-after-own-commit': {
    source: 'Raft §4.1, erratum of 2015',
    guards: ['LeaderCompleteness', 'StateMachineSafety', 'Electable', 'OneConfiguration'],
  },
  'one-config-at-a-time': { source: 'Raft §4.1', guards: ['OneConfiguration', 'ElectionSafety'] },
  'joint-both-majorities': { source: 'Raft §4.3', guards: ['ElectionSafety', 'CommittedOnQuorum', 'Electable'] },
  'removed-leader-not-counted': { source: 'Raft §4.2.2', guards: ['CommittedOnQuorum'] },
  'timer-for-new-voters': { source: 'Raft §4.2.1', guards: ['LeaderInTime'], since: 2 },
  // Reads
  'read-own-term': { source: 'Raft §6.4', guards: ['ReadSafety'] },
  'read-round': { source: 'Raft §6.4', guards: ['ReadSafety'] },
  'read-own-context': { source: 'Raft §6.4', guards: ['ReadSafety'] },
  'lease-ends-on-transfer': { source: 'Raft §6.4.1, §3.10', guards: ['Lease', 'ReadSafety'] },
  'lease-checked-again': { source: 'Raft §6.4.1', guards: ['Lease'] },
  // Sessions and snapshots
  'session-table': { source: 'Raft §6.3', guards: ['ExactlyOnce'] },
  'snapshot-sessions': { source: 'Raft §6.3, chapter 5', guards: ['ExactlyOnce'] },
  'snapshot-config': { source: 'Raft chapter 5', guards: ['OneConfiguration'] },
} as const satisfies RuleTable<RaftRule, RaftProperty>;

export const RAFT_RULES = rulesIn(RULES);
