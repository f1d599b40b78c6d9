/** The scenarios, in picker order. A test replays each one and checks the claims in its description. */
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { defineScenarios, without } from '#protocols/shared/kit/scenarios/scenarios.ts';
import { FIXED_LATENCY, servers, type PresetSpec } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { TwoPhaseRule } from '#protocols/two-phase/node/rules.ts';
import type { TwoPhaseProperty } from '#protocols/two-phase/verify/properties.ts';
import { STORY_SPECS } from './stories.ts';

/** Overrides for the default setup of coordinator n1, participants n2 to n4 and one client. */
type TwoPhaseSpec = PresetSpec<TwoPhaseRule, TwoPhaseProperty>;

/** The stores at the start: x at n2, y at n3, z at n4. */
const RICH: Scenario['disks'] = { n2: { store: { x: '10' } }, n3: { store: { y: '10' } }, n4: { store: { z: '10' } } };

/** A transaction that commits, and one that aborts, because n4 does not find the expected value. */
function oneOfEach(presumption: string): TwoPhaseSpec {
  return {
    disks: RICH,
    config: { presumption },
    panels: ['logs', 'costs'],
    plan: `
      100ms request c1>n1 transfer x y 5; add z 1
      600ms request c1 transfer x y 1; check z 0`,
    until: 1_100,
  };
}

/** n1 is isolated and crashes after it has decided to commit, so the decision exists only on its disk. */
const beforeAnyCommit = `
  100ms request c1>n1 put x 1; put y 2; put z 3
  145ms cut n1>n2,n1>n3,n1>n4
  155ms crash n1`;

const comesBack = `
  1600ms mend n1-n2,n1-n3,n1-n4
  1600ms restart n1`;

const coordinatorCrash: TwoPhaseSpec = { plan: `${beforeAnyCommit}${comesBack}`, until: 2_600 };

/** The decision reaches only n2. */
const toOneOnly = `
  100ms request c1>n1 put x 1; put y 2; put z 3
  145ms cut n1>n3,n1>n4
  155ms crash n1`;

const heuristic = (decision: string): TwoPhaseSpec => ({
  plan: `${beforeAnyCommit}\n900ms request n3 heuristic ${decision}${comesBack}`,
  until: 2_600,
});

const TWO = { otherCoordinators: 'n2' };

/** COMMIT to n3 is lost; participants in doubt ask only n1. */
const lostCommit = `
  100ms request c1>n1 put x 1; put y 2; put z 3
  145ms cut n1>n3
  300ms mend n1>n3`;

const alone = { cooperative: false };

/** PREPARE to n4 is late: n4 has not voted when n2 asks it. */
const notVoted: TwoPhaseSpec = {
  plan: `
    100ms request c1>n1 put x 1; put y 2; put z 3
    125ms hold n1>n4
    500ms release n1>n4`,
  until: 1_000,
};

const SPECS = {
  // Runs without faults: the records and messages of each variant, and lock waits.
  'one-transaction': {
    unlisted: true,
    servers: servers(3),
    clients: ['c1', 'c2'],
    plan: '100ms request c1>n1 put x 1; put y 2',
    until: 300,
  },
  'no-vote': {
    disks: RICH,
    plan: '100ms request c1>n1 transfer x y 50; add z 1\n600ms request c1 get x; get y; get z',
    until: 1_000,
  },
  /** Two clients run workloads that sometimes need the same keys. */
  transactions: {
    clients: ['c1', 'c2'],
    network: { ...DEFAULT_NETWORK, latency: [15, 30] },
    disks: RICH,
    plan: `
      20ms  request c1>n1 put x 1; put y 2; put z 3
      40ms  request c1 workload 260ms
      60ms  request c2>n1 transfer x y 1
      100ms request c2 workload 340ms`,
    until: 4_140,
  },
  'lock-wait': {
    clients: ['c1', 'c2', 'c3'],
    disks: RICH,
    plan: `
      100ms request c1>n1 transfer x y 5
      104ms request c2>n1 transfer x z 1
      108ms request c3>n1 get x; get y`,
    until: 600,
  },
  /** n2 receives c1's transaction first and n3 receives c2's, so each transaction holds a lock that the other needs. */
  deadlock: {
    clients: ['c1', 'c2'],
    disks: RICH,
    plan: `
      100ms request c1>n1 transfer x y 5
      105ms slow n1>n3 60ms
      105ms request c2>n1 transfer y x 1
      112ms slow n1>n3 off`,
    until: 1_000,
  },
  'read-only-vote': {
    disks: RICH,
    plan: `
      100ms request c1>n1 get x; get y; add z 1
      500ms request c1 get x; get y; get z`,
    until: 900,
  },
  'presumed-nothing': oneOfEach('nothing'),
  'presumed-abort': oneOfEach('abort'),
  'presumed-commit': oneOfEach('commit'),
  // Blocking, and the ways around it.
  'coordinator-crash': coordinatorCrash,
  'cooperative-succeeds': { plan: `${toOneOnly}${comesBack}`, until: 2_600 },
  /** n2, the only participant that knows the decision, becomes unreachable too. */
  'cooperative-fails': { plan: `${toOneOnly}\n165ms cut n2-n3,n2-n4\n1500ms mend n2-n3,n2-n4`, until: 2_600 },
  'not-voted-peer': notVoted,
  'not-voted-peer-broken': without('abort-answer-binds', 'AC1', notVoted),
  'crash-before-vote': {
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      135ms crash n2`,
    until: 900,
  },
  'participant-recovery': {
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      145ms crash n3
      700ms restart n3`,
    config: { cooperative: false },
    until: 1_200,
  },
  'paxos-commit': { ...coordinatorCrash, config: { paxosCommit: true }, panels: ['acceptors'] },
  /** n1 has decided, but its messages are late: others assume that it has crashed. */
  'slow-coordinator-broken': without('backup-checks-committed', 'DecidedOnce', {
    also: ['slow-coordinator'],
    panels: ['acceptors'],
    config: { paxosCommit: true },
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      145ms hold n1>n2,n1>n3,n1>n4
      1200ms release n1>n2,n1>n3,n1>n4`,
    until: 1_800,
  }),
  /** n4's vote takes so long that n2 takes over without it. */
  'late-vote-broken': without('acceptor-promise', 'DecidedOnce', {
    also: ['late-vote'],
    panels: ['acceptors'],
    config: { paxosCommit: true },
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      135ms hold n4>n1,n4>n2,n4>n3
      690ms release n4>n1,n4>n2,n4>n3`,
    until: 1_200,
  }),
  // Logs and memory: what must be forced, what may be forgotten, and which locks are taken again.
  'early-forget': without('remember-until-all-acks', 'AC1', {
    also: ['early-forget-cured'],
    config: alone,
    plan: lostCommit,
    until: 900,
  }),
  /** The power fails right after n1 has sent its decision. */
  'commit-not-forced': without('force-commit-record', 'AC1', {
    also: ['commit-forced'],
    config: alone,
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      145ms cut n1>n3
      152ms crash n1 lose 9
      300ms mend n1>n3
      300ms restart n1`,
    until: 900,
  }),
  /** n4 votes no, and the power fails before n1 hears of it. */
  'collecting-not-forced': without('force-collecting-record', 'AC1', {
    also: ['collecting-forced'],
    config: { ...alone, presumption: 'commit' },
    plan: `
      100ms request c1>n1 put x 1; put y 2; check z 1
      145ms crash n1 lose 9
      300ms restart n1`,
    until: 900,
  }),
  /** COMMIT to n2 is lost, and n2 restarts in doubt; then another client needs the same key. */
  'locks-lost': without('recovery-retakes-locks', 'Serializable', {
    also: ['locks-retaken'],
    clients: ['c1', 'c2'],
    disks: RICH,
    config: alone,
    plan: `
      100ms request c1>n1 add x 5; add y 5
      145ms cut n1>n2
      180ms crash n2
      190ms restart n2
      205ms mend n1>n2
      206ms request c2>n1 add x 1; add z 1`,
    until: 900,
  }),
  /** The power fails at n2 while its yes is in flight. */
  'prepared-in-memory': without('force-prepared-record', 'EndSafe', {
    also: ['prepared-on-disk'],
    config: alone,
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      145ms crash n2 lose 9
      300ms restart n2`,
    until: 900,
  }),
  // Counting and timeouts: votes that arrive twice, late, or for a finished transaction.
  /** n4's yes arrives when the coordinator has given up, and before n4 has learned that. */
  'mind-changed': without('decision-irreversible', 'DecidedOnce', {
    also: ['mind-kept'],
    config: { presumption: 'nothing' },
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      135ms slow n4>n1 700ms
      160ms slow n4>n1 off
      725ms cut n1>n4
      835ms mend n1>n4`,
    until: 1_300,
  }),
  /** The yes votes of n2 and n3 arrive twice; n4's no is slightly slower. */
  'votes-doubled': without('count-each-vote-once', 'AC2', {
    also: ['votes-counted-once'],
    disks: RICH,
    plan: `
      100ms request c1>n1 put x 1; put y 2; check z 1
      135ms slow n4>n1 60ms
      139ms duplication 100%
      145ms duplication 0%`,
    until: 600,
  }),
  'majority-commits': {
    disks: RICH,
    off: ['unanimous'],
    plan: '100ms request c1>n1 put x 1; put y 2; check z 1',
    until: 500,
    violates: 'AC2',
  },
  /** COMMIT to n3 is lost. */
  impatient: {
    off: ['no-unilateral-abort-after-yes'],
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      145ms cut n1>n3
      500ms mend n1>n3`,
    until: 900,
    violates: 'AC1',
  },
  /** PREPARE to n4 is late, n4 gives up, and its no vote is lost. */
  'late-prepare': without('late-prepare-refused', 'AC1', {
    also: ['late-prepare-cured'],
    config: { prepareTimeout: 200 },
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      125ms hold n1>n4
      315ms cut n4>n1
      395ms mend n4>n1
      400ms release n1>n4`,
    until: 1_000,
  }),
  /** n4's vote is slow, and n2 asks in the meantime. */
  'recovery-aborts-live': without('recovery-skips-live', 'AC1', {
    also: ['recovery-skips-live'],
    config: { cooperative: false },
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      135ms slow n4>n1 400ms
      160ms slow n4>n1 off`,
    until: 900,
  }),
  /** The power fails at n1 before it decides, and c1 retries after the restart. */
  'tid-reuse': without('fresh-tid', 'BegunOnce', {
    also: ['fresh-tid'],
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      135ms hold n2>n1
      155ms crash n1 lose 9
      200ms restart n1
      700ms release n2>n1`,
    until: 2_200,
  }),
  // Several coordinators: n1 and n2, so that n3 and n4 own the keys.
  'two-coordinators': {
    clients: ['c1', 'c2'],
    config: TWO,
    plan: `
      100ms request c1>n1 put x 1; put y 2
      145ms cut n1>n3,n1>n4
      155ms crash n1
      200ms request c2>n2 put z 3; put w 4
      400ms request c2 add x 5
      1500ms mend n1>n3,n1>n4
      1500ms restart n1
      1800ms request c2 add x 5`,
    until: 2_200,
  },
  'two-coordinators-deadlock': {
    clients: ['c1', 'c2'],
    config: TWO,
    disks: { n3: { store: { x: '10' } }, n4: { store: { y: '10' } } },
    plan: `
      100ms request c1>n1 transfer x y 5
      105ms slow n1>n4 100ms
      115ms slow n1>n4 off
      130ms request c2>n2 transfer y x 1`,
    until: 1_000,
  },
  /** n1's reply to c1 is lost. */
  'asked-elsewhere': without('ask-one-coordinator', 'DecidedOnce', {
    also: ['asked-again'],
    config: { ...TWO, retryAfter: 800 },
    plan: `
      100ms request c1>n1 add x 5; add y 5
      145ms cut n1>c1
      300ms mend n1>c1`,
    until: 1_700,
  }),
  // What an operator can do about blocking.
  'heuristic-right': heuristic('commit'),
  'heuristic-wrong': { ...heuristic('abort'), violates: 'HeuristicDamage' },
  // Replies to clients.
  /** n4 does not get its work. c1 retries, and the retry arrives after a power failure at n1. */
  'request-forgotten': {
    off: ['answer-after-durable'],
    violates: 'AnsweredOnce',
    config: { retryAfter: 400 },
    plan: `
      100ms request c1>n1 put x 1; put y 2; put z 3
      105ms cut n1>n4
      200ms hold c1>n1
      750ms crash n1 lose 9
      800ms mend n1>n4
      800ms restart n1
      900ms release c1>n1
      1200ms request c1 get x; get y; get z`,
    until: 1_400,
  },
  /** Only n3 reaches n1 again, and learns that its operator was wrong. Then n2 and n4 ask it. */
  'guess-told': {
    off: ['guesses-stay-local'],
    violates: 'AC1',
    plan: `${beforeAnyCommit}
      900ms request n3 heuristic abort
      1600ms mend n1>n3
      1600ms restart n1
      2700ms mend n1>n2,n1>n4`,
    until: 3_400,
  },
  ...STORY_SPECS,
} satisfies { readonly [id: string]: TwoPhaseSpec };

export type ScenarioId = keyof typeof SPECS;

export const TWO_PHASE_SCENARIOS = defineScenarios(
  { protocol: 'two-phase', servers: servers(4), clients: ['c1'], network: FIXED_LATENCY },
  SPECS,
);
