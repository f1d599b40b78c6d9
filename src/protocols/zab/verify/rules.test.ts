/** Without each rule, a property is violated. */
import { testRules, type Proofs } from '#testing/checkers/rule-proofs.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';
import type { ZabRule } from '#protocols/zab/node/rules.ts';
import zab from '#protocols/zab/index.ts';
import type { ZabProperty } from './properties.ts';
import { FIXED_LATENCY, servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { randomZab, frequentElections } from './random-tests.ts';

/** Settings for quick elections without client sessions. */
const QUICK = { finalizeWait: 50, notificationMax: 200, tickTime: 100, sessions: false };

const PROOFS: Proofs<ZabRule, ZabProperty, never> = {
  'vote-from-log': { property: 'ProposalConsistency', seeds: 40 },
  // Raft's figure 8, adapted to ZAB: only n1 has 1.2, and only n3 has 2.1. If epochs are ignored, n1 is elected and
  // commits 1.2, and then n3 is elected.
  'vote-compares-epoch': {
    property: 'LeaderLogCompleteness',
    until: 3_000,
    scenario: {
      servers: servers(3),
      network: FIXED_LATENCY,
      config: QUICK,
      disks: {
        n1: { acceptedEpoch: 1, log: ['1.1', '1.2'] },
        n2: { currentEpoch: 2, log: ['1.1'] },
        n3: { currentEpoch: 2, log: ['1.1', '2.1'] },
      },
    },
    plan: `
      1ms    crash n3
      1000ms crash n1
      1100ms restart n3`,
  },
  // Only n1 has 1.1. The others agree on n5 before they learn that.
  'finalize-wait': {
    property: 'BestElected',
    until: 400,
    seeds: 20,
    scenario: {
      config: { tickTime: 400 },
      network: { ...DEFAULT_NETWORK, latency: [8, 80] },
      disks: { n1: { log: ['1.1'] } },
    },
    plan: '',
  },
  // n1 follows n3, which it elected in round 2; n3 loses its memory and is elected by n2 in round 1. Then n2 comes late.
  'compare-leader-and-epoch-only': {
    property: 'JoinInTime',
    until: 5_500,
    scenario: { servers: servers(3), network: FIXED_LATENCY, config: { ...QUICK, initLimit: 5 } },
    plan: `
      0ms    partition n3 | n1,n2,c1
      5ms    crash n3
      75ms   crash n2
      76ms   heal
      800ms  restart n3
      865ms  crash n3
      872ms  restart n3
      872ms  restart n2
      2000ms crash n2
      2100ms restart n2`,
  },
  'majority-quorum': { property: 'CommittedLogDurability', seeds: 20 },
  'persist-accepted-epoch': { property: 'MessageOnDisk', seeds: 20 },
  // n3 has accepted epoch 5, which the others know nothing about.
  'refuse-old-epoch': {
    property: 'Epochs',
    until: 2_000,
    scenario: { servers: servers(3), network: FIXED_LATENCY, disks: { n3: { acceptedEpoch: 5 } } },
    plan: `
      0ms   partition n3 | n1,n2,c1
      5ms   crash n3
      890ms heal
      900ms restart n3`,
  },
  // n1 accepts epoch 1 from n2 and, after a crash, also from n3, which proposed it earlier. n3's vote arrives late.
  'ack-epoch-once': {
    property: 'Leadership2',
    until: 2_000,
    scenario: { servers: servers(3), network: FIXED_LATENCY, config: { ...QUICK, initLimit: 20 } },
    plan: `
      0ms   cut n1-n2,n2-n3
      5ms   crash n2
      12ms  fire n3 notify
      13ms  hold n3>n1#3
      145ms drop n3>n1#6
      147ms crash n1
      158ms mend n1-n2
      160ms restart n1
      160ms restart n2
      325ms crash n1
      326ms cut n1-n2
      327ms restart n1
      328ms release n3>n1#3`,
  },
  'quorum-of-ack-epoch': { property: 'Leadership2', seeds: 30, from: 28 },
  // n3 has a newer history, but joins after n1 and n2 have elected n2. n1 is slow to acknowledge the epoch.
  'leader-abdicates': {
    property: 'LeaderNewest',
    until: 1_500,
    scenario: { servers: servers(3), network: FIXED_LATENCY, disks: { n3: { log: ['1.1'] } } },
    plan: `
      0ms   partition n3 | n1,n2,c1
      5ms   crash n3
      200ms heal
      211ms slow n1>n2 150ms
      212ms restart n3`,
  },
  'observers-not-counted': { property: 'Leadership2', seeds: 40, from: 370, generate: frequentElections },
  'diff-by-membership': { property: 'ProcessConsistency', seeds: 30, from: 11 },
  truncate: { property: 'ProcessConsistency', seeds: 30, from: 39 },
  'ack-newleader-after-txns': { property: 'SyncOrder', seeds: 20 },
  'current-epoch-after-txns': { property: 'SyncOrder', seeds: 20 },
  'persist-snapshot': { property: 'ProcessConsistency', seeds: 20 },
  'snapshot-only-committed': { property: 'SnapshotCommitted', seeds: 20 },
  'fsync-before-ack': { property: 'MessageOnDisk', seeds: 20 },
  'propose-to-forwarding-set': { property: 'ProposalConsistency', seeds: 20, from: 13 },
  // n4 acknowledges, loses its connection, and has to truncate what it acknowledged; then n1's acknowledgement arrives.
  'acks-end-with-connection': {
    property: 'CommittedLogDurability',
    until: 1_800,
    scenario: { network: FIXED_LATENCY, config: { sessions: false } },
    plan: `
      590ms slow n5>n1 400ms
      590ms slow n5>n2,n5>n3 700ms
      600ms request c1>n5 put x 1
      650ms reset n4-n5
      715ms deliver n5>n4#54
      716ms hold n5>n4`,
  },
  'commit-in-order': { property: 'TotalOrder', seeds: 20, from: 36 },
  'counter-rollover': { property: 'Epochs', seeds: 20, from: 9 },
  'leader-gives-up-without-quorum': { property: 'LeaderInReach', seeds: 20 },
  // n1 takes a snapshot while c is being appended to. It then recovers from the snapshot and repeats an append that it
  // already contains.
  'idempotent-txns': {
    property: 'SameState',
    until: 3_000,
    scenario: {
      servers: servers(3),
      network: FIXED_LATENCY,
      config: { sessions: false, snapshotEvery: 3, snapshotPause: 60 },
    },
    plan: `
      500ms  request c1>n3 put a 1
      600ms  request c1>n3 put b 1
      700ms  request c1>n3 put c 1
      780ms  request c1>n3 append c 2
      840ms  request c1>n3 append c 3
      1100ms crash n1
      1200ms restart n1`,
  },
  'session-table': { property: 'ExactlyOnce', seeds: 20 },
  'sync-through-leader': { property: 'SyncBarrier', seeds: 20, from: 7 },
};

testRules(zab, randomZab, PROOFS);
