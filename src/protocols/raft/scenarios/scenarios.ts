/** The scenarios, in the order of the picker. A test replays each to its end and checks what its texts claim. */
import type { RaftRule } from '#protocols/raft/node/rules.ts';
import { defineScenarios } from '#protocols/shared/kit/scenarios/scenarios.ts';
import { FIXED_LATENCY, servers, type PresetSpec } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { RaftProperty } from '#protocols/raft/verify/properties.ts';
import { DISK_SPECS } from './disks.ts';
import { FIRST_SCENARIOS, USUAL_SCENARIO } from './first-election.ts';
import { LEASE_SPECS } from './leases.ts';
import { PRE_VOTE_SPECS } from './pre-votes.ts';
import { RECOVERY_SPECS } from './recovery.ts';
import { SITE_SPECS } from './sites.ts';
import { FEW_ATTEMPTS, STORY_SPECS } from './stories.ts';

type RaftSpec = PresetSpec<RaftRule, RaftProperty>;

/** Settings for scenarios whose plan triggers the elections. Timeouts are long, and no server ignores a candidate. */
export const MANUAL_ELECTIONS = { preVote: false, checkQuorum: false, electionTimeout: 1_000 };

/**
 * Figure 8 at stage (b): n1 was the leader in term 2 and n5 in term 3. As in the paper, a new leader appends no no-op.
 */
const figure8: RaftSpec = {
  clients: [],
  network: FIXED_LATENCY,
  config: MANUAL_ELECTIONS,
  off: ['noop-at-start'],
  disks: {
    n1: { currentTerm: 3, log: [1, 2] },
    n2: { currentTerm: 3, log: [1, 2] },
    n3: { currentTerm: 3, log: [1] },
    n4: { currentTerm: 3, log: [1] },
    n5: { currentTerm: 3, log: [1, 3] },
  },
  plan: `
    5ms   cut n1-n4
    1ms   crash n5
    20ms  fire n1 election
    300ms crash n1
    310ms restart n5
    330ms fire n5 election
    370ms fire n5 election
    600ms restart n1`,
  until: 900,
};

/** n1 is isolated together with c1. The others elect a leader and c2 writes 2. Then c1 reads from n1. */
function cutOffRead(read: string, more = ''): string {
  return `
    20ms   fire n1 election
    200ms  request c1>n1 put x 1
    600ms  partition n1,c1 | n2,n3,n4,n5,c2
    620ms  fire n2 election
    700ms  request c2>n2 put x 2
    1000ms request c1>n1 get x ${read}
    ${more}`;
}

/** Without check-quorum, the old leader does not notice that it is isolated. */
const noCheckQuorum = { clients: ['c1', 'c2'], config: { checkQuorum: false, preVote: false } };

const SPECS = {
  // Elections and log replication: electing, losing, isolating and disrupting a leader, and repairing logs.
  replication: {
    unlisted: true,
    plan: `
      20ms  fire n1 election
      150ms slow n1-n5 60-90ms
      250ms request c1>n1 put x 1
      300ms request c1 put y 2
      320ms request c1 append x 3`,
    until: 900,
  },
  'leader-crash': {
    unlisted: true,
    plan: `
      20ms  fire n1 election
      200ms request c1>n1 put x 1
      600ms crash leader
      650ms request c1 put y 2
      1600ms restart n1`,
    until: 2_400,
  },
  /** Four servers and two simultaneous candidates. The link delays decide whose request arrives first. */
  'split-vote': {
    servers: servers(4),
    clients: [],
    config: { preVote: false },
    network: FIXED_LATENCY,
    seed: 3,
    plan: `
      80ms  slow n1-n4,n2-n3 60ms
      100ms fire n1 election
      100ms fire n2 election
      200ms slow n1-n4,n2-n3 off`,
    until: 900,
  },
  'minority-leader': {
    clients: ['c1', 'c2'],
    network: FIXED_LATENCY,
    ...FEW_ATTEMPTS,
    plan: `
      20ms   fire n1 election
      200ms  request c1>n1 put x 1
      600ms  partition n1,n2,c1 | n3,n4,n5,c2
      680ms  request c1>n1 put x 2
      880ms  fire n5 election
      1100ms request c2>n5 put x 3
      1520ms heal`,
    until: 2_000,
  },
  'cut-off-leader': {
    clients: ['c1', 'c2'],
    plan: `
      20ms   fire n1 election
      200ms  request c1>n1 put x 1
      600ms  partition n1,n2,c1 | n3,n4,n5,c2
      620ms  request c1>n1 put z 4
      1100ms request c2>leader put y 9
      1700ms heal`,
    until: 2_600,
  },
  'disruptive-server': {
    plan: `
      20ms   fire n1 election
      200ms  request c1>n1 put x 1
      600ms  partition n5 | n1,n2,n3,n4,c1
      2200ms heal`,
    off: ['pre-vote'],
    until: 3_000,
    violates: 'NoNeedlessElection',
    also: ['disruptive-server-cured'],
  },
  /** n1 is the leader of the figure, n2 to n7 are its followers (a) to (f). */
  'figure-7': {
    servers: servers(7),
    config: { preVote: false },
    formerly: { config: {} },
    disks: {
      n1: { currentTerm: 7, log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6] },
      n2: { currentTerm: 7, log: [1, 1, 1, 4, 4, 5, 5, 6, 6] },
      n3: { currentTerm: 7, log: [1, 1, 1, 4] },
      n4: { currentTerm: 7, log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6] },
      n5: { currentTerm: 7, log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7] },
      n6: { currentTerm: 7, log: [1, 1, 1, 4, 4, 4, 4] },
      n7: { currentTerm: 7, log: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3] },
    },
    plan: `
      20ms  fire n1 election
      400ms request c1>n1 put x 1`,
    until: 1_000,
  },
  'figure-8': figure8,
  'figure-8-broken': {
    ...figure8,
    off: ['current-term-commit', 'noop-at-start'],
    violates: 'LeaderCompleteness',
  },
  // Clients: what a read may return, and what happens to a request that is sent twice.
  'stale-read': { ...noCheckQuorum, plan: cutOffRead('local'), until: 1_200, violates: 'ReadSafety' },
  'read-index': { ...noCheckQuorum, plan: cutOffRead('read-index', '1500ms heal'), until: 2_000 },
  ...LEASE_SPECS,
  snapshot: {
    config: { snapshotEvery: 8 },
    plan: `
      20ms   fire n1 election
      200ms  request c1>n1 workload 60ms
      500ms  crash n5
      2300ms restart n5
      2500ms request c1 workload off`,
    until: 3_000,
  },
  /** The network briefly delivers every message twice. */
  'duplicate-request-broken': {
    network: FIXED_LATENCY,
    off: ['session-table'],
    plan: `
      20ms  fire n1 election
      200ms request c1>n1 put y 1
      499ms duplication 100%
      500ms request c1>n1 append x a
      505ms duplication 0%
      900ms request c1 get x`,
    until: 1_200,
    violates: 'ExactlyOnce',
    also: ['duplicate-request'],
  },
  // Membership changes and leadership transfer.
  'single-server-change': {
    servers: servers(4),
    config: { voters: 'n1,n2,n3' },
    plan: `
      20ms   fire n1 election
      200ms  request c1>n1 put x 1
      500ms  request c1 add n4
      1000ms request c1 remove n1
      1600ms request c1 put y 2`,
    until: 2_400,
  },
  /** n2 does not learn that n3 is a voter, and is missing an entry that n3 has, so only n3 can be elected. */
  'new-voter-waits': {
    servers: servers(3),
    config: { voters: 'n1,n2', sessions: false },
    network: FIXED_LATENCY,
    off: ['timer-for-new-voters'],
    plan: `
      20ms  fire n1 election
      200ms request c1>n1 put x 1
      300ms request c1>n1 add n3
      345ms cut n1-n2
      355ms crash n1`,
    until: 6_000,
    violates: 'LeaderInTime',
    also: ['new-voter-waits-cured'],
  },
  'joint-consensus': {
    config: { voters: 'n1,n2,n3' },
    plan: `
      20ms   fire n1 election
      200ms  request c1>n1 put x 1
      450ms  slow n1-n4,n1-n5 60-80ms
      500ms  request c1 members n3,n4,n5
      1200ms request c1 put y 2`,
    until: 2_400,
  },
  /**
   * n1 adds n5 but reaches only n5. n2, elected by n3 and n4, removes n1 but reaches only n3. Then n4 and n5 elect n1.
   * Neither leader had a majority of the other's configuration.
   */
  'bug-of-2015': {
    clients: ['c1', 'c2'],
    network: FIXED_LATENCY,
    config: { ...MANUAL_ELECTIONS, voters: 'n1,n2,n3,n4', retryAfter: 5_000 },
    off: ['config-after-own-commit'],
    plan: `
      20ms  fire n1 election
      150ms cut n1-n2,n1-n3,n1-n4
      160ms request c1>n1 add n5
      300ms fire n2 election
      311ms cut n2>n4
      350ms request c2>n2 remove n1
      500ms mend n1-n4
      600ms fire n1 election`,
    until: 900,
    violates: 'LeaderCompleteness',
    also: ['bug-of-2015-cured'],
  },
  'leadership-transfer': {
    plan: `
      20ms  fire n1 election
      200ms request c1>n1 put x 1
      500ms request c1 transfer n3
      700ms request c1 put y 2`,
    until: 1_300,
  },
  /** Unlike after a crash, no server waits for an election timeout. */
  'leader-leaves': {
    plan: `
      20ms  fire n1 election
      200ms request c1>n1 put x 1
      580ms request n1 stop
      600ms request c1 put y 2`,
    until: 1_200,
  },
  // State that a server forgets, and messages that arrive too late.
  /**
   * n3 is isolated, so the majority is just n2 and the leader. Then the power fails. The write is the first entry in
   * the log.
   */
  'lost-writes': {
    servers: servers(3),
    network: FIXED_LATENCY,
    config: { ...MANUAL_ELECTIONS, sessions: false },
    off: ['fsync-before-ack', 'noop-at-start'],
    plan: `
      20ms  fire n1 election
      150ms cut n1-n3
      200ms request c1>n1 put x 1
      400ms crash n1
      400ms crash n2 lose 9
      420ms restart n2
      500ms fire n2 election
      900ms mend n1-n3
      900ms restart n1`,
    until: 1_500,
    violates: 'LeaderCompleteness',
    also: ['lost-writes-cured'],
  },
  /**
   * n1 and n2 are candidates in term 1, and n3 votes for n1. Then n3 asks for pre-votes, hears from n1, steps down and
   * forgets its vote. n2's held request arrives last. The logs are empty, so no candidate is refused because of its
   * log.
   */
  'double-vote': {
    servers: servers(3),
    clients: [],
    network: FIXED_LATENCY,
    off: ['keep-vote-on-step-down', 'noop-at-start'],
    plan: `
      10ms  hold n2>n3,n3>n2
      20ms  fire n1 election
      20ms  fire n2 election
      55ms  cut n1>n2
      80ms  fire n3 election
      130ms release n2>n3,n3>n2`,
    until: 250,
    violates: 'ElectionSafety',
  },
  /**
   * The message with the first entry is delayed. The entry is resent with the second one, and the original message
   * arrives last.
   */
  'reordered-append': {
    servers: servers(3),
    network: FIXED_LATENCY,
    config: { ...MANUAL_ELECTIONS, sessions: false },
    off: ['keep-matching-suffix'],
    plan: `
      20ms  fire n1 election
      60ms  cut n1-n3
      300ms slow n1>n2 400ms
      300ms request c1>n1 put x 1
      330ms slow n1>n2 off
      350ms request c1>n1 put y 2`,
    until: 1_000,
    violates: 'CommittedOnQuorum',
    also: ['reordered-append-cured'],
  },
  /** n2 starts an election first but is missing an entry that n3 has. It can never win, and n3 needs its vote. */
  'pre-vote-standoff': {
    servers: servers(3),
    clients: [],
    disks: {
      n1: { currentTerm: 1, log: [1, 1] },
      n2: { currentTerm: 1, log: [1] },
      n3: { currentTerm: 1, log: [1, 1] },
    },
    off: ['candidates-answer-pre-votes'],
    plan: `
      5ms  crash n1
      20ms fire n2 election`,
    until: 5_000,
    violates: 'LeaderInTime',
    also: ['pre-vote-standoff-cured'],
  },
  /** n3 has seen term 9 but is missing entries. The leader, n1, has crashed. */
  'pre-vote-migration': {
    servers: servers(3),
    clients: [],
    disks: {
      n1: { currentTerm: 2, log: [1, 1, 2] },
      n2: { currentTerm: 2, log: [1, 1, 2] },
      n3: { currentTerm: 9, log: [1] },
    },
    plan: '5ms crash n1',
    until: 1_500,
  },
  /** With this seed, n3 is the first leader in both Raft and ZAB, and no vote is split. */
  'stuck-disk': {
    servers: servers(3),
    seed: 2,
    config: { preVote: false },
    plan: `
      600ms  request c1>leader put x 1
      1000ms slow disk leader stuck
      1050ms request c1>leader put x 2`,
    until: 1_600,
    unvaried: true,
    partner: 'zab',
  },
  ...PRE_VOTE_SPECS,
  ...DISK_SPECS,
  ...RECOVERY_SPECS,
  ...SITE_SPECS,
  ...STORY_SPECS,
} satisfies { readonly [id: string]: RaftSpec };

export type ScenarioId = keyof typeof SPECS | 'first-election';

export const RAFT_SCENARIOS = [...FIRST_SCENARIOS, ...defineScenarios(USUAL_SCENARIO, SPECS)].map((preset) =>
  preset.id in DISK_SPECS ? { ...preset, breaksAssumption: true as const } : preset,
);
