/** The myths, in display order. Their ids appear in URLs and must never change. */
import type { Claim, Evidence, RunEvidence } from './claim.ts';

/** Turns off sessions, so that a write is a single log entry. */
const NO_SESSIONS = { sessions: false };

const GIVES_UP = { giveUpAfter: 1_500 };

/** The same faults for each protocol: a write with two of five servers down, and another with three. */
const crashes = (protocol: string): RunEvidence => ({
  protocol,
  scenario: {
    servers: 5,
    config: GIVES_UP,
    plan: `
      5ms    crash n1
      5ms    crash n2
      1000ms request c1>leader put x 1
      1200ms crash n3
      1250ms request c1 put x 2`,
  },
  at: 'reply c1.2',
});

const steadyWrite = (protocol: string): RunEvidence => ({
  protocol,
  scenario: { servers: 5, config: NO_SESSIONS, plan: '20ms fire n1 election\n200ms request c1>n1 put x 1' },
  at: 'reply c1.1 ok',
});

const paxos = (servers: number, plan: string, at: RunEvidence['at']): RunEvidence => ({
  protocol: 'paxos',
  scenario: { servers, config: GIVES_UP, plan },
  at,
});

const PROPOSAL = '10ms request c1>n1 propose tea';

const lockService = (plan: string, at: string): RunEvidence => ({
  protocol: 'raft',
  scenario: {
    servers: 3,
    clients: 2,
    config: NO_SESSIONS,
    plan: `20ms fire n1 election\n100ms request c1>n1 put lock free\n${plan}`,
  },
  at,
});

/** c1 takes the lock and is paused. c2 takes it over and writes. Then c1 resumes and sends this command. */
const pausedOwner = (command: string): RunEvidence =>
  lockService(
    `200ms request c1>n1 cas lock free c1
     300ms request c1>n1 put file v0
     400ms pause c1
     500ms request c2>n1 cas lock c1 c2
     600ms request c2>n1 put file v2
     700ms resume c1
     710ms request c1>n1 ${command}
     800ms request c2>n1 get file`,
    'reply c2.3 ok',
  );

export const CLAIMS = {
  'all-acceptors': {
    topic: 'paxos',
    glossary: 'paxos',
    runs: {
      oneDown: paxos(3, `5ms crash n3\n${PROPOSAL}`, 'reply c1.1 ok'),
      twoDown: paxos(3, `5ms crash n3\n5ms crash n2\n${PROPOSAL}`, 'reply c1.1'),
    },
  },
  'own-value': {
    topic: 'paxos',
    glossary: 'paxos',
    runs: {
      ignored: { protocol: 'paxos', scenario: 'own-value', at: 'broken Agreement' },
      adopted: { protocol: 'paxos', scenario: 'own-value-cured', at: 'reply c2.1 ok' },
    },
  },
  'largest-value': {
    topic: 'paxos',
    glossary: 'paxos',
    runs: {
      proposals: {
        protocol: 'paxos',
        // n2 is not a learner, so it has to run its own ballot.
        scenario: {
          servers: 3,
          clients: 2,
          config: { learners: 'n1' },
          plan: '10ms request c1>n1 propose apple\n100ms request c2>n2 propose zebra',
        },
        at: 'reply c2.1 ok',
      },
    },
  },
  'three-roles': {
    topic: 'paxos',
    glossary: 'paxos',
    runs: { mixed: { protocol: 'paxos', scenario: 'mixed-ballots', at: 'broken Learned' } },
  },
  'random-leader': {
    topic: 'logs',
    glossary: 'raft',
    runs: { election: { protocol: 'raft', scenario: 'first-election', at: 'leads' } },
  },
  'all-followers': {
    topic: 'logs',
    glossary: 'raft',
    runs: {
      twoDown: {
        protocol: 'raft',
        scenario: {
          servers: 5,
          config: NO_SESSIONS,
          plan: '20ms fire n1 election\n150ms crash n4\n150ms crash n5\n200ms request c1>n1 put x 1',
        },
        at: 'note committed n1 index=2',
      },
    },
  },
  'last-entry': {
    topic: 'logs',
    glossary: 'raft',
    runs: { truncated: { protocol: 'raft', scenario: 'cut-off-leader', at: 'note log-truncated n1' } },
  },
  'zab-is-raft': {
    topic: 'logs',
    glossary: 'zab',
    runs: {
      synchronisation: { protocol: 'zab', scenario: 'diff-trunc-snap', at: 'note truncated n2' },
      election: { protocol: 'zab', scenario: 'epoch-first', at: 'leads' },
    },
  },
  'snapshot-restores': {
    topic: 'logs',
    glossary: 'raft',
    runs: { installed: { protocol: 'raft', scenario: 'snapshot', at: 'note snapshot-installed n5' } },
  },
  'executed-everywhere': {
    topic: 'logs',
    glossary: 'raft',
    runs: { answered: { protocol: 'raft', scenario: 'replication', at: 'reply c1.1 ok' } },
  },
  'paxos-tolerates-more': {
    topic: 'costs',
    glossary: 'multi-paxos',
    runs: { raft: crashes('raft'), multiPaxos: crashes('multi-paxos'), zab: crashes('zab') },
  },
  'raft-is-slower': {
    topic: 'costs',
    glossary: 'multi-paxos',
    runs: { raft: steadyWrite('raft'), multiPaxos: steadyWrite('multi-paxos') },
  },
  'two-phase-cost': {
    topic: 'costs',
    glossary: 'two-phase',
    runs: {
      messages: { protocol: 'two-phase', scenario: 'presumed-nothing', at: 'note forgets' },
      blocked: { protocol: 'two-phase', scenario: 'coordinator-crash', at: 'down n1' },
    },
  },
  'roles-times-votes': {
    topic: 'costs',
    glossary: 'paxos',
    runs: { single: paxos(5, PROPOSAL, 'reply c1.1 ok'), steady: steadyWrite('multi-paxos') },
  },
  'protocols-are-models': {
    topic: 'consistency',
    glossary: 'zab',
    runs: {
      plain: { protocol: 'zab', scenario: 'stale-read', at: 'reply c2.1 ok' },
      sync: { protocol: 'zab', scenario: 'sync', at: 'reply c2.1 ok' },
    },
  },
  'two-of-three': {
    topic: 'consistency',
    glossary: 'ring',
    runs: {
      answers: { protocol: 'ring', scenario: 'sloppy-stale', at: 'reply c2.1 ok' },
      refuses: { protocol: 'ring', scenario: 'strict-refuses', at: 'note gives-up' },
    },
  },
  'all-replicas-at-once': {
    topic: 'consistency',
    glossary: 'raft',
    runs: {
      read: {
        protocol: 'raft',
        scenario: {
          servers: 3,
          clients: 2,
          config: NO_SESSIONS,
          plan: `
            20ms  fire n1 election
            190ms slow n1>n3 120ms
            200ms request c1>n1 put x 1
            250ms request c2>n1 get x`,
        },
        at: 'reply c2.1 ok',
      },
    },
  },
  'eventual-deadline': {
    topic: 'consistency',
    glossary: 'ring',
    runs: { unrepaired: { protocol: 'ring', scenario: 'no-anti-entropy', at: 'broken TreesEqual' } },
  },
  'background-copies': {
    topic: 'consistency',
    glossary: 'ring',
    runs: {
      lost: {
        protocol: 'ring',
        scenario: {
          servers: 4,
          config: { writeQuorum: 1, sloppy: false },
          plan: `
            90ms  cut n3>n1,n3>n2,n3>n4
            100ms request c1>n3 put x 1
            150ms crash n3
            200ms request c1>n1 remove n3
            900ms request c1>n1 get x`,
        },
        at: 'reply c1.3 ok',
      },
    },
  },
  'check-then-lock': {
    topic: 'locks',
    glossary: 'raft',
    runs: {
      twoOwners: lockService(
        `200ms request c1>n1 get lock
         200ms request c2>n1 get lock
         300ms request c1>n1 put lock c1
         310ms request c2>n1 put lock c2`,
        'reply c2.2 ok',
      ),
      overwritten: pausedOwner('put file v1'),
      checked: pausedOwner('cas file v0 v1'),
    },
  },
  'lock-service-suffices': {
    topic: 'locks',
    glossary: 'chubby',
    runs: {
      lost: { protocol: 'chubby', scenario: 'paused-holder-unprotected', at: 'broken NoLostUpdate' },
      refused: { protocol: 'chubby', scenario: 'paused-holder', at: 'seen Refused' },
    },
  },
  'row-suffices': {
    topic: 'locks',
    glossary: 'row-lock',
    runs: { stuck: { protocol: 'row-lock', scenario: 'no-expiry', at: 'note row-busy' } },
  },
  'replica-keeps-lock': {
    topic: 'locks',
    glossary: 'redis-lock',
    runs: { failover: { protocol: 'redis-lock', scenario: 'failover-hole', at: 'note has-lock c2' } },
  },
  'unlock-deletes': {
    topic: 'locks',
    glossary: 'zookeeper-lock',
    runs: { late: { protocol: 'zookeeper-lock', scenario: 'late-unlock', at: 'broken EndsRightly' } },
  },
  'session-on-node': {
    topic: 'locks',
    glossary: 'zookeeper-lock',
    runs: {
      alive: {
        protocol: 'zookeeper-lock',
        scenario: {
          servers: 4,
          clients: 2,
          plan: `
            500ms  request c1 lock x
            600ms  request c2 lock x
            3500ms request c1 unlock x`,
        },
        at: 'note gives-back-lock c1',
      },
      crashed: { protocol: 'zookeeper-lock', scenario: 'holder-crashes', at: 'note has-lock c2' },
    },
  },
  'free-after-ttl': {
    topic: 'locks',
    glossary: 'consul-lock',
    runs: { crashed: { protocol: 'consul-lock', scenario: 'holder-crashes', at: 'note has-lock c2' } },
  },
  'nearest-node': {
    topic: 'placement',
    glossary: 'ring',
    runs: { rings: { example: 'article-ring', joins: 'node4' } },
  },
  'modulo-grows': { topic: 'placement', glossary: 'ring', runs: { grown: { example: 'article-modulo' } } },
} as const satisfies { readonly [id: string]: Claim };

export type ClaimId = keyof typeof CLAIMS;

export const CLAIM_IDS = Object.keys(CLAIMS) as readonly ClaimId[];

/** Returns a myth's runs with their names, in order. */
export function runsOf(id: ClaimId): readonly (readonly [name: string, evidence: Evidence])[] {
  return Object.entries<Evidence>(CLAIMS[id].runs);
}
