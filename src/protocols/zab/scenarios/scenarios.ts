/** The scenarios, in picker order. A test replays each one and checks the claims in its description. */
import { DEFAULT_NETWORK } from '#model/trace.ts';
import { defineScenarios, without } from '#protocols/shared/kit/scenarios/scenarios.ts';
import { FIXED_LATENCY, servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import * as forRules from './for-rules.ts';
import { CALM, STORY_SPECS } from './stories.ts';

const SPECS = {
  'one-write': {
    ...forRules.NO_SESSIONS,
    unlisted: true,
    clients: ['c1', 'c2'],
    plan: '600ms request c1>n3 put x 1',
    until: 700,
  },
  'leader-crash': {
    servers: servers(5),
    plan: `
      600ms  request c1 put x 1
      900ms  crash leader
      1000ms request c1 put y 2
      1900ms restart n5
      2400ms request c1 put z 3`,
    until: 2_900,
  },
  /**
   * Messages are slow, so that the user has time to read the Votes table. n1 and n3 have seen epoch 2. n2 has the most
   * transactions, but from epoch 1.
   */
  election: {
    servers: servers(5),
    clients: [],
    network: { ...DEFAULT_NETWORK, latency: [40, 120] },
    config: { finalizeWait: 300 },
    disks: {
      n1: { currentEpoch: 2, log: ['1.1', '1.2'] },
      n2: { log: ['1.1', '1.2', '1.3', '1.4'] },
      n3: { currentEpoch: 2, log: ['1.1', '1.2'] },
      n4: { acceptedEpoch: 2, log: ['1.1'] },
      n5: { log: ['1.1', '1.2', '1.3'] },
    },
    plan: `
      1400ms crash n3
      1500ms restart n3`,
    until: 2_800,
  },
  /**
   * An ensemble that has run before. All servers start at once. n3 has the longest history, and is the only one with
   * 1.4.
   */
  'first-epoch': {
    servers: servers(5),
    network: { ...DEFAULT_NETWORK, latency: [8, 25] },
    disks: {
      n1: { log: ['1.1', '1.2'] },
      n2: { log: ['1.1', '1.2', '1.3'] },
      n3: { log: ['1.1', '1.2', '1.3', '1.4'] },
      n4: { log: ['1.1', '1.2', '1.3'] },
      n5: { log: ['1.1'] },
    },
    plan: `
      540ms request c1 put y 1
      560ms request c1 workload 220ms`,
    until: 2_400,
  },
  /** The counterpart of `surviving-proposal`: no follower receives the proposal. */
  'skipped-proposal': {
    ...CALM,
    plan: `
      400ms  request c1>n3 put x 1
      600ms  partition n3,c1 | n1,n2
      610ms  request c1>n3 put x 2
      650ms  crash n3
      2000ms heal
      2000ms restart n3`,
    until: 2_200,
  },
  /**
   * n5 is the leader. n1 is missing the last transactions, n2 joins late with an extra one, n3 is older than n5's log,
   * and n4 is up to date.
   */
  'diff-trunc-snap': {
    ...forRules.NO_SESSIONS,
    servers: servers(5),
    disks: {
      n1: { currentEpoch: 2, log: ['1.1', '1.2', '1.3', '1.4', '2.1'] },
      n2: { log: ['1.1', '1.2', '1.3', '1.4', '2.1', '2.2', '2.3', '2.4'] },
      n3: { log: ['1.1', '1.2'] },
      n4: { log: ['1.1', '1.2', '1.3', '1.4', '2.1', '2.2', '2.3'] },
      n5: { log: ['1.1', '1.2', '1.3', '1.4', '2.1', '2.2', '2.3'], snapshot: '2.1', base: '1.3' },
    },
    plan: `
      0ms    partition n2 | n1,n3,n4,n5
      5ms    crash n2
      790ms  heal
      800ms  restart n2
      1300ms request c1>n2 put y 1`,
    until: 1_700,
  },
  'epoch-ignored': without('vote-compares-epoch', 'LeaderLogCompleteness', {
    ...forRules.epochFirst,
    also: ['epoch-first'],
  }),
  'zk-1732': {
    ...without('compare-leader-and-epoch-only', 'JoinInTime', { ...forRules.lateJoiner, also: ['late-joiner'] }),
    until: 9_000,
    panels: ['votes'],
  },
  'stale-read': forRules.readBehind(''),
  sync: forRules.readBehind(' sync'),
  'sync-skipped': without('sync-through-leader', 'SyncBarrier', forRules.readBehind(' sync')),
  'commit-out-of-order': without('commit-in-order', 'TotalOrder', {
    ...forRules.commitInOrder,
    also: ['commit-in-order'],
  }),
  'connection-lost': {
    plan: `
      600ms  request c1 put x 1
      900ms  reset n1-n3
      910ms  request c1>n2 put y 2`,
    until: 2_000,
  },
  /** A cut of 500 ms, and one that outlasts syncLimit (1000 ms). */
  'silent-link': {
    plan: `
      600ms  request c1 put x 1
      900ms  cut n1-n3
      1000ms request c1>n2 put y 2
      1400ms mend n1-n3
      1700ms cut n1-n3
      3600ms mend n1-n3`,
    until: 4_600,
  },
  'no-abdication': without('leader-abdicates', 'LeaderNewest', { ...forRules.abdication, also: ['abdication'] }),
  'no-quorum': forRules.noQuorum,
  'no-quorum-stays': without('leader-gives-up-without-quorum', 'LeaderInReach', forRules.noQuorum),
  /** n1's reply is in flight when the connection is reset. */
  'unknown-outcome': {
    network: FIXED_LATENCY,
    plan: `
      600ms  request c1>n1 append x a
      660ms  reset c1-n1
      1100ms request c1>n1 append x a
      1400ms request c1>n1 get x`,
    until: 1_700,
  },
  'duplicate-request-broken': without('session-table', 'ExactlyOnce', {
    ...forRules.duplicateRequest,
    also: ['duplicate-request'],
  }),
  /** n4 and n5 are observers. */
  observers: {
    servers: servers(5),
    config: { observers: 'n4,n5' },
    plan: `
      600ms  request c1>n4 put x 1
      900ms  crash n1
      1000ms request c1>n4 put y 2
      1300ms crash n2
      1400ms request c1>n4 put z 3`,
    until: 2_200,
  },
  /** Messages from n1 and n2 to n3 are held after the election, so the observer n4 is the first to connect to n3. */
  'zk-2959': {
    servers: servers(4),
    clients: [],
    network: FIXED_LATENCY,
    config: { observers: 'n4', cuts: 'reset' },
    off: ['observers-not-counted'],
    violates: 'Leadership2',
    plan: `
      100ms hold n1>n3,n2>n3
      700ms partition n3,n4 | n1,n2`,
    until: 1_800,
  },
  'zk-2845': without('vote-from-log', 'ProcessConsistency', { ...forRules.zk2845, also: ['zk-2845-cured'] }),
  'zk-3911': without('ack-newleader-after-txns', 'LeaderLogCompleteness', {
    ...forRules.zk3911,
    also: ['zk-3911-cured'],
  }),
  'zk-4643': without('current-epoch-after-txns', 'LeaderLogCompleteness', {
    ...forRules.zk4643,
    also: ['zk-4643-cured'],
  }),
  'zk-1549': without('snapshot-only-committed', 'SameState', { ...forRules.zk1549, also: ['zk-1549-cured'] }),
  'zk-1154': without('diff-by-membership', 'ProcessConsistency', { ...forRules.zk1154, also: ['zk-1154-cured'] }),
  'zk-3642': without('persist-snapshot', 'SyncOrder', { ...forRules.zk3642, also: ['zk-3642-cured'] }),
  'propose-to-synced': without('propose-to-forwarding-set', 'ProposalConsistency', {
    ...forRules.proposeWhileSyncing,
    also: ['propose-to-forwarding'],
  }),
  'forgotten-promise': without('persist-accepted-epoch', 'Leadership2', {
    ...forRules.promise,
    also: ['kept-promise'],
  }),
  'zk-1192': without('quorum-of-ack-epoch', 'Leadership2', { ...forRules.zk1192, also: ['zk-1192-cured'] }),
  'fuzzy-snapshot': forRules.fuzzySnapshot,
  'fuzzy-snapshot-broken': without('idempotent-txns', 'SameState', forRules.fuzzySnapshot),
  'zk-1277': without('counter-rollover', 'Epochs', { ...forRules.counterRollover, also: ['counter-rollover'] }),
  ...STORY_SPECS,
} as const satisfies { readonly [id: string]: forRules.ZabSpec };

export type ScenarioId = keyof typeof SPECS;

export const ZAB_SCENARIOS = defineScenarios(
  { protocol: 'zab', servers: servers(3), clients: ['c1'], network: DEFAULT_NETWORK },
  SPECS,
);
