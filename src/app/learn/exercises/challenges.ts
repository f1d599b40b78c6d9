/** The challenges, from easy to hard. Their ids appear in links and in stored progress. Their text is in `strings/`. */
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { Goal } from '#model/story/guide.ts';
import type { Millis } from '#model/protocol.ts';

interface ChallengeSpec {
  readonly protocol: string;
  /** Defaults to seed 1, no clients and a latency of 10 ms. */
  readonly scenario: ScenarioParts;
  /** The settings of earlier releases. Attempts that have them still count. */
  readonly formerSettings?: ScenarioParts['settings'];
  /** The time at which the user takes over. */
  readonly begins: Millis;
  readonly goal: Goal;
  /** The shortest known solution as plan lines, or null if there is none. */
  readonly solution: readonly string[] | null;
}

const N1_LEADS = '20 fire n1 election';
/** Slows down elections, so that the user has time to trigger them manually. */
const SLOW_ELECTIONS = { preVote: false, checkQuorum: false, electionTimeout: 1000, sessions: false };
const STEADY_RAFT = { servers: 5, clients: 1, settings: { sessions: false }, plan: [N1_LEADS] };

const SPECS = {
  'first-leader': {
    protocol: 'raft',
    scenario: { servers: 5 },
    begins: 0,
    goal: 'leads n3 and never (leads n1 or leads n2 or leads n4 or leads n5)',
    solution: ['0 fire n3 election'],
  },
  'hand-over': {
    protocol: 'raft',
    scenario: STEADY_RAFT,
    begins: 200,
    goal: 'leads n3 and hand without crash,pause,cut,partition',
    solution: ['200 request c1>n1 transfer n3'],
  },
  'two-leaders': {
    protocol: 'raft',
    // With check-quorum, an isolated leader steps down before its successor is elected.
    scenario: { ...STEADY_RAFT, settings: { checkQuorum: false, sessions: false } },
    formerSettings: STEADY_RAFT.settings,
    begins: 200,
    goal: 'leaders 2 and calm',
    solution: ['200 pause n1'],
  },
  'two-leaders-one-term': {
    protocol: 'raft',
    scenario: { servers: 4, off: ['majority-quorum'] },
    begins: 0,
    goal: 'leaders 2 same-epoch',
    solution: ['0 partition n1,n2 | n3,n4'],
  },
  'no-leader': {
    protocol: 'raft',
    scenario: STEADY_RAFT,
    begins: 200,
    goal: 'leaders 0 for 1s and hand without crash,pause',
    solution: ['200 loss 100%'],
  },
  'crashes-only': {
    protocol: 'raft',
    scenario: { ...STEADY_RAFT, seed: 3 },
    begins: 200,
    goal: 'leads n3 and hand only crash',
    solution: ['300 crash n1'],
  },
  'disruptive-server': {
    protocol: 'raft',
    scenario: { ...STEADY_RAFT, off: ['pre-vote'] },
    begins: 200,
    goal: 'broken NoNeedlessElection',
    solution: ['200 slow n1>n5 400ms'],
  },
  'unknown-outcome': {
    protocol: 'raft',
    scenario: {
      servers: 3,
      clients: 1,
      settings: { sessions: false },
      plan: [N1_LEADS, '200 request c1>n1 put x tea'],
    },
    begins: 200,
    goal: 'c1.1 = unknown and stored tea on 2',
    solution: ['200 cut n1>c1'],
  },
  'coordinator-crashes': {
    protocol: 'two-phase',
    scenario: {
      servers: 4,
      clients: 2,
      plan: [
        '100 request c1>n1 put x 1; put y 1; put z 1',
        '600 restart n1',
        '700 request c2>n1 put x 2; put y 2; put z 2',
      ],
    },
    begins: 100,
    goal: [
      ...['n2', 'n3', 'n4'].map((node) => `(note commits ${node} and down n1) before 600`),
      '(seen Blocked and down n1 and not note commits and not note aborts) after 700 for 1s',
      'hand only crash',
    ].join(' and '),
    solution: ['155 crash n1', '745 crash n1'],
  },
  'truncated-entry': {
    protocol: 'raft',
    scenario: STEADY_RAFT,
    begins: 200,
    goal: 'note log-truncated n1 and calm',
    solution: ['200 slow n1>n2,n1>n3,n1>n4,n1>n5 600ms', '200 request c1>n1 put x 1'],
  },
  'chosen-unknown': {
    protocol: 'paxos',
    scenario: {
      servers: 5,
      clients: 1,
      settings: { proposers: 'n1,n2', acceptors: 'n3,n4,n5', learners: 'n1' },
      plan: ['10 request c1>n1 propose tea'],
    },
    begins: 10,
    goal: '(seen Chosen and never decides) for 200ms',
    solution: ['45 crash n1'],
  },
  'three-siblings': {
    protocol: 'ring',
    scenario: { servers: 4, clients: 3 },
    begins: 0,
    goal: 'any values 3 and hand only request',
    solution: ['0 request c1 put x a', '0 request c2 put x b', '0 request c3 put x c', '200 request c1 get x'],
  },
  'last-writer-loses': {
    protocol: 'ring',
    scenario: { servers: 3, clients: 2, settings: { sloppy: false, syncEvery: 0, conflicts: 'last-writer-wins' } },
    begins: 0,
    goal: 'seen AcknowledgedLost',
    solution: ['0 clock n3 jump 5s', '0 request c1>n3 put x old', '100 request c2>n2 put x new'],
  },
  'stale-read': {
    protocol: 'zab',
    scenario: { servers: 3, clients: 2 },
    begins: 600,
    goal: 'wrong and calm',
    solution: ['600 slow n3>n1 500ms', '600 request c1>n2 put x 1', '750 request c2>n1 get x'],
  },
  'slow-network': {
    protocol: 'three-phase',
    scenario: { servers: 3, clients: 1, plan: ['10 request c1>n1 put x 1; put y 2'] },
    begins: 10,
    goal: 'broken AC1 and hand only latency,slow',
    solution: ['31 latency 400ms'],
  },
  'expired-lease': {
    protocol: 'raft',
    scenario: { ...STEADY_RAFT, clients: 2, settings: { sessions: false, reads: 'lease', electionTimeout: 300 } },
    begins: 200,
    goal: 'broken Lease',
    solution: ['200 clock n1 rate 0.1', '200 partition n1 | n2,n3,n4,n5', '1000 request c1>n1 get x'],
  },
  'lost-write': {
    protocol: 'raft',
    scenario: {
      servers: 3,
      clients: 1,
      settings: SLOW_ELECTIONS,
      off: ['fsync-before-ack', 'noop-at-start'],
      plan: [N1_LEADS],
    },
    begins: 200,
    goal: 'any = ok then broken LeaderCompleteness',
    solution: ['200 cut n1-n3', '200 request c1>n1 put x 1', '300 crash n2 lose 9', '300 restart n2'],
  },
  'figure-8': {
    protocol: 'raft',
    scenario: {
      servers: 5,
      settings: SLOW_ELECTIONS,
      off: ['current-term-commit', 'noop-at-start'],
      disks: {
        n1: { currentTerm: 3, log: [1, 2] },
        n2: { currentTerm: 3, log: [1, 2] },
        n3: { currentTerm: 3, log: [1] },
        n4: { currentTerm: 3, log: [1] },
        n5: { currentTerm: 3, log: [1, 3] },
      },
    },
    begins: 0,
    goal: 'broken LeaderCompleteness',
    solution: ['0 cut n2-n5'],
  },
  'bug-of-2015': {
    protocol: 'raft',
    scenario: {
      servers: 5,
      clients: 2,
      settings: { ...SLOW_ELECTIONS, voters: 'n1,n2,n3,n4', retryAfter: 5000 },
      off: ['config-after-own-commit'],
      plan: [N1_LEADS],
    },
    begins: 150,
    goal: 'broken Electable',
    solution: [
      '150 partition n1 | n2,n3,n4',
      '160 request c1>n1 add n5',
      '300 fire n2 election',
      '311 cut n2>n4',
      '350 request c2>n2 remove n1',
    ],
  },
  'break-raft': {
    protocol: 'raft',
    scenario: { servers: 3, clients: 2, plan: [N1_LEADS] },
    begins: 200,
    goal: 'broken ElectionSafety or broken LeaderAppendOnly or broken LogMatching or broken LeaderCompleteness or broken StateMachineSafety',
    solution: null,
  },
} satisfies { readonly [id: string]: ChallengeSpec };

export type ChallengeId = keyof typeof SPECS;

export interface Challenge extends ChallengeSpec {
  readonly id: ChallengeId;
  /** Starts at 1. */
  readonly number: number;
}

export const CHALLENGES: readonly Challenge[] = Object.entries(SPECS).map(
  ([id, spec]: [string, ChallengeSpec], index) => ({
    ...spec,
    scenario: { seed: 1, clients: 0, network: { latency: '10ms' }, ...spec.scenario },
    id: id as ChallengeId,
    number: index + 1,
  }),
);
