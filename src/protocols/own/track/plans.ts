/** What each test of "Build Raft yourself" does, and what it expects. */
import type { RandomRunsTest } from '#model/own-tests.ts';
import type { TrackStep } from '#model/track.ts';
import type { GoalId, TestId } from './strings/en.ts';
import { allClocks, FIVE, forgetLeader, FOUR, onlyClock, split, THREE, type Item } from './timeline.ts';

export interface Directed {
  readonly items: Item;
  readonly servers?: number;
  readonly goal?: GoalId;
  readonly isGoalPlainOnly?: true;
  readonly isAdvisory?: true;
  /** For rules whose effect cannot be told apart from a correct variation's by looking at leaders and clients alone. */
  readonly forbids?: readonly string[];
}

type Table = { readonly [id in TestId]?: Directed | RandomRunsTest };

/** Leaves enough time for a second attempt, in case the candidate's first term is already taken. */
const elect = (id: string, servers = THREE): Item => [
  forgetLeader(servers),
  onlyClock(id, servers),
  `fire ${id} election`,
  500,
  { ifPatient: 300 },
];
const put = (to: string, value: number): Item => [`request c1>${to} put x ${value}`, 350];
/** Lets the remaining servers elect a leader, and then reads x as operation c2.1. */
const finalRead = (servers = THREE): Item => [allClocks(servers), 1_000, 'request c2 get x', 1_200];

const run = (goal: GoalId, ...items: readonly Item[]): Directed => ({ items, goal });
const safely = (...items: readonly Item[]): Directed => ({ items });
const forbid = (forbids: readonly string[], test: Directed): Directed => ({ ...test, forbids });

/** Only a Raft that needs no patience elects n2 within one round trip, right after the last heartbeat. */
export const PROBE = run(
  'n2Leads',
  ['latency 20ms', elect('n1'), 'crash n1', 25, forgetLeader()],
  [onlyClock('n2'), 'fire n2 election', 45, { ifPatient: 500 }],
);

/** No timer fires by itself, and n1 and n3 can reach only n2. */
const N2_IN_THE_MIDDLE = [onlyClock(null), 'cut n1-n3'];
/** n1 commits x = 1 while n3 is cut off. */
const WRITE_WITHOUT_N3 = [elect('n1'), split('n1,n2 | n3'), put('n1', 1)];
/** n1 appends x = 1 after it has been cut off. */
const WRITE_ON_N1_ONLY = [elect('n1'), split('n1 | n2,n3'), put('n1', 1)];
/** n3 has two of eleven entries. Compared as text, "2" comes after "11". */
const ELEVEN_WRITES = [
  [elect('n1'), put('n1', 1), put('n1', 2), split('n1,n2 | n3')],
  [3, 4, 5, 6, 7, 8, 9, 10, 11].map((value) => [`request c1>n1 put x ${value}`, 170]),
];

const ELECTION: Table = {
  firstLeader: run('stableLeader', 2_000),
  crashedLeader: run('newLeader', elect('n1'), 'crash n1', allClocks(), 1_200),
  oldLeader: run('oneOfTwoLeaders', [elect('n1'), split('n1 | n2,n3'), elect('n2')], [allClocks(), 'heal', 1_200]),
  failedElection: run('anyLeader', split('n1 | n2 | n3'), 700, 'heal', 1_200),
  twoCandidates: run('anyLeader', N2_IN_THE_MIDDLE, 'fire n1 election', 'fire n3 election', 200),
  lateCandidate: run('n1Leads', onlyClock('n1'), 'cut n1-n3', 'fire n1 election', 150, 'fire n3 election', 100),
  lateVote: run(
    'n3Leads',
    [N2_IN_THE_MIDDLE, 'hold n2>n1', 'fire n1 election', 50],
    ['cut n1>n2', 'fire n1 election', 'fire n3 election', 50, { ifPatient: 50 }, 'fire n3 election', 100],
    ['release n2>n1', 100],
  ),
  duplicateVote: {
    servers: 5,
    ...run(
      'n3Leads',
      [onlyClock(null, FIVE), split('n1,n2 | n3,n4,n5'), 'duplication 100%'],
      ['fire n1 election', 'fire n3 election', 200],
    ),
  },
  rivals: safely(onlyClock(null), split('n1,n2 | n3'), 'fire n1 election', 'fire n2 election', 200),
  scatteredVotes: {
    servers: 5,
    ...run(
      'noLeader',
      [onlyClock(null, FIVE), split('n1,n2 | n3,n4,n5'), 'fire n1 election', 100],
      [split('n1,n3 | n2,n4,n5'), 'fire n1 election', 100, 'heal'],
    ),
  },
  evenElection: {
    servers: 4,
    ...run(
      'noLeader',
      onlyClock(null, FOUR),
      split('n1,n2 | n3,n4'),
      'fire n1 election',
      'fire n3 election',
      100,
      'heal',
    ),
  },
  loserFollows: forbid(
    ['stayedCandidate'],
    run('n1StaysLeader', 'cut n3>n1,n3>n2', 'fire n1 election', 'fire n3 election', 100, 'heal', 1_200),
  ),
  // With pre-votes, n2 and n3 rightly stay with n1, so only the plain version expects a new leader.
  deafLeader: {
    ...forbid(
      ['restartForOldLeader'],
      run('newLeader', elect('n1'), 'cut n2>n1,n3>n1', allClocks(), 'fire n2 election', 'fire n3 election', 2_000),
    ),
    isGoalPlainOnly: true,
  },
  higherTerm: forbid(
    ['ignoredTerm', 'stayedLeader'],
    safely(
      [elect('n1'), split('n1 | n2 | n3'), 25, 'fire n3 election', 'fire n3 election', 'fire n3 election', 25],
      ['mend n2-n3', 'fire n2 election', 100, 'mend n1-n3', 120],
    ),
  ),
  missedElection: forbid(['ignoredTerm'], run('n1Leads', split('n1,n2 | n3'), elect('n1'), 'heal', 100)),
  oldVoteRequest: forbid(
    ['voteInOldTerm'],
    safely(
      [
        onlyClock(null),
        'cut n1-n3,n2-n3',
        'hold n1>n2',
        'fire n1 election',
        'fire n3 election',
        'fire n3 election',
        25,
      ],
      ['mend n2-n3', 'fire n2 election', 100, 'release n1>n2', 50],
    ),
  ),
  repeatedVoteRequest: forbid(
    ['refusedAgain'],
    safely(N2_IN_THE_MIDDLE, 'cut n2>n1', 'duplication 100%', 'fire n1 election', 100),
  ),
  promptLeader: forbid(
    ['voteWithoutRestart', 'lateHeartbeat'],
    run('n1Leads', onlyClock('n1'), 'fire n1 election', 200, 'heal'),
  ),
  loneCandidate: { servers: 1, isAdvisory: true, ...run('anyLeader', 1_000) },
};

const REPLICATION: Table = {
  writeAndRead: run('writeAndRead', 1_000, 'request c1 put x 1', 500, 'request c2 get x', 500),
  catchUp: run('read2', WRITE_WITHOUT_N3, put('n1', 2), 'crash n1', 'heal', elect('n2'), finalRead()),
  minority: run('read', WRITE_ON_N1_ONLY, elect('n2'), 'request c2>n2 get x', 300, onlyClock('n1'), 'heal', 300),
  staleRead: run(
    'read2',
    [elect('n1'), put('n1', 1), split('n1 | n2,n3')],
    [elect('n2'), put('n2', 2), 'request c2>n1 get x', 1_500],
  ),
  missedWrite: run('read1', WRITE_WITHOUT_N3, 'crash n1', 'heal', elect('n3'), finalRead()),
  longerLog: run(
    'read4',
    [WRITE_ON_N1_ONLY, put('n1', 2), put('n1', 3)],
    [elect('n2'), put('n2', 4), 'crash n2'],
    ['heal', onlyClock('n1'), 900, finalRead()],
  ),
  conflict: run('read2', [WRITE_ON_N1_ONLY, elect('n2'), put('n2', 2), 'crash n2'], ['heal', elect('n3'), finalRead()]),
  outdatedCandidate: run(
    'n2Leads',
    [WRITE_WITHOUT_N3, 'crash n1', 'heal'],
    ['clock n3 rate 2.5', 'fire n3 election', 50, 'clock n2 rate 1', 2_000],
  ),
  formerLeader: run(
    'n1LeadsAgain',
    [WRITE_ON_N1_ONLY, { ifPatient: [forgetLeader(), onlyClock('n1')] }],
    ['crash n3', 'heal', 'cut n1>n2', 'fire n2 election', 100],
    ['heal', 700],
  ),
  followersApply: forbid(['neverApplied', 'resentEntries'], run('write', elect('n1'), put('n1', 1), 400)),
  evenCommit: {
    servers: 4,
    ...forbid(['aheadOfLeader'], run('noWrite', elect('n1', FOUR), split('n1,n2 | n3,n4'), put('n1', 1), 'heal')),
  },
  // The pause is long enough for a leader that steps back, and then sends, one entry per heartbeat.
  farBehind: forbid(
    ['heartbeatWithoutRestart'],
    run(
      'read15',
      [elect('n1'), split('n1,n2 | n3'), Array.from({ length: 15 }, (_, i) => [`request c1>n1 put x ${i + 1}`, 150])],
      ['crash n1', 'heal', allClocks(), 3_000, 'request c2>n2 get x', 500],
    ),
  ),
  pendingRequest: run(
    'read',
    [elect('n1'), 'clock c1 rate 0.1', 'cut n2>n1,n3>n1', 'request c1>n1 append x a', 100],
    ['cut n1>n2,n1>n3', elect('n2'), 'heal', 100, 'clock c1 rate 1', finalRead()],
  ),
  firstRead: run(
    'read1',
    [elect('n1'), split('n1,n2 | n3'), 'hold n2>n1', 'request c1>n1 put x 1', 100, 'cut n1>n2', 'release n2>n1', 60],
    [
      'crash n1',
      'heal',
      forgetLeader(),
      onlyClock('n2'),
      'latency 10ms',
      'fire n2 election',
      15,
      'request c2>n2 get x',
      1_500,
    ],
  ),
  twoDigitCommit: run(
    'elevenWrites',
    [ELEVEN_WRITES, 'hold n2>n1', 70, 'cut n1>n2', 'request c1>n1 put x 12', 30, 'release n2>n1', 100],
    ['crash n1', 'heal', elect('n2'), 1_000, finalRead()],
  ),
  twoDigitIndex: run('elevenWrites', ELEVEN_WRITES, 'crash n1', 'heal', elect('n3'), allClocks(), 1_500, finalRead()),
  // A leader that ignores candidates rightly stays in office, so only the plain version expects n2 to win.
  twoDigitTerm: {
    ...run(
      'tenthElection',
      [elect('n1'), elect('n2'), put('n2', 1), split('n1,n2 | n3')],
      Array.from({ length: 4 }, () => [elect('n1'), elect('n2')]),
      [put('n2', 2), 'crash n2', 'heal', elect('n3'), allClocks(), 1_000, finalRead()],
    ),
    isGoalPlainOnly: true,
  },
  loneLeader: { servers: 1, isAdvisory: true, ...run('write', 1_000, put('n1', 1)) },
  randomNetwork: { random: 10, faults: ['partition', 'latency', 'loss', 'duplication', 'pause'] },
};

/** n2 crashes after this many effects of the step in which it votes for n1. Then n3 asks for its vote in that term. */
const crashWhileVoting = (effects: number): Directed =>
  safely(
    [N2_IN_THE_MIDDLE, 'hold n1>n2', 'fire n1 election', 30, `deliver n1>n2#1 cut ${effects}`, 50],
    ['restart n2', 'fire n3 election', 100],
  );

/**
 * The same for the step in which n2 accepts a write. It is the fifth message from n1, after two requests for votes and
 * two heartbeats. For a leader that sends its messages differently, this is only a test of a crashed leader.
 */
const crashWhileAppending = (effects: number): Directed =>
  safely(
    [N2_IN_THE_MIDDLE, 'fire n1 election', 100, 'hold n1>n2', 'request c1>n1 put x 1', 50],
    [`deliver n1>n2#5 cut ${effects}`, 50, 'crash n1', 'restart n2', 'heal'],
    [elect('n3'), 'request c2>n3 get x', 100],
  );

const PERSISTENCE: Table = {
  voteSurvives: run(
    'n1Leads',
    [N2_IN_THE_MIDDLE, 'fire n1 election', 100, 'cut n1-n2'],
    ['crash n2', 'restart n2', 'fire n3 election', 100],
  ),
  termSurvives: forbid(
    ['forgot'],
    safely(
      [split('n1,n2 | n3'), elect('n1'), 'heal', 100, 'crash n3', split('n1,n2 | n3'), 'restart n3', put('n1', 1)],
      ['crash n1', 'heal', 25, 'fire n3 election', 100, 'crash n2', 'restart n2', 10],
    ),
  ),
  followerLog: run('read1', WRITE_WITHOUT_N3, 'crash n1', 'crash n2', 'restart n2', 'heal', finalRead()),
  leaderLog: run('read1', WRITE_WITHOUT_N3, 'crash n1', 'crash n2', 'restart n1', 'heal', finalRead()),
  replacedEntry: run(
    'read2',
    [WRITE_ON_N1_ONLY, elect('n2'), split('n1,n2 | n3'), put('n2', 2)],
    ['crash n1', 'crash n2', 'restart n1', 'heal', finalRead()],
  ),
  tornVote1: crashWhileVoting(1),
  tornVote2: crashWhileVoting(2),
  tornVote3: crashWhileVoting(3),
  tornVote4: crashWhileVoting(4),
  tornAppend1: crashWhileAppending(1),
  tornAppend2: crashWhileAppending(2),
  tornAppend3: crashWhileAppending(3),
  randomCrashes: { random: 10, faults: ['crash'] },
};

/** n1 leads twice. In its first term it reaches only n2, and in its second only n4, so it must not commit its writes. */
const leadsTwice = (delay: Item): Directed => ({
  servers: 5,
  ...run(
    'read',
    [elect('n1', FIVE), split('n1,n2 | n3,n4,n5'), delay, [1, 2, 3, 4].map((value) => put('n1', value)), 'cut n1>n2'],
    [elect('n3', FIVE), 'mend n1-n3,n1-n4,n1-n5', put('n3', 5)],
    [elect('n1', FIVE), 'cut n1-n3,n1-n5,n4-n3,n4-n5', put('n1', 6), 'release n2>n1', 200],
    ['crash n1', 'crash n4', 'heal', finalRead(FIVE), 600],
  ),
});

const LATE_MESSAGES: Table = {
  figure8: run(
    'read',
    [WRITE_ON_N1_ONLY, elect('n3'), split('n1 | n2 | n3'), put('n3', 2)],
    [split('n1,n2 | n3'), onlyClock('n1'), 1_200, 'crash n1'],
    ['heal', onlyClock('n3'), 1_200, finalRead()],
  ),
  lateEntries: run(
    'read1',
    [elect('n1'), split('n1,n2 | n3'), 'slow n1>n2 500ms', 60, 'slow n1>n2 off', put('n1', 1)],
    [onlyClock(null), 300, 'crash n1', 'heal', finalRead()],
  ),
  lateAcknowledgement: run(
    'read',
    [elect('n1'), split('n1,n2 | n3'), 'hold n2>n1', 100, 'cut n1>n2', 'request c1>n1 put x 1', 50],
    ['release n2>n1', 100, 'crash n1', 'heal', finalRead()],
  ),
  longerFollower: run(
    'read',
    [WRITE_ON_N1_ONLY, elect('n2'), split('n1,n2 | n3'), 'hold n1>n2', 100],
    ['cut n2>n1', 'request c1>n2 put x 2', 50, 'release n1>n2', 100],
    ['crash n2', 'heal', finalRead()],
  ),
  oldAcknowledgement: leadsTwice('hold n2>n1'),
  secondTerm: leadsTwice([]),
  oldConfirmation: safely(
    [elect('n1'), put('n1', 1), 'hold n2>n1', 100, 'cut n1>n2,n1-n3'],
    [elect('n3'), put('n3', 2), 'request c2>n1 get x', 50, 'release n2>n1', 300],
  ),
  oldSnapshot: run(
    'read',
    [elect('n1'), split('n1,n2 | n3'), Array.from({ length: 22 }, (_, i) => [`request c1>n1 put x ${i + 1}`, 130])],
    ['heal', 'slow n1>n3 2000ms', 60, 'slow n1>n3 off', 1_500, 'cut n1-n2', put('n1', 23)],
    [onlyClock(null), 300, 'crash n1', 'heal', elect('n2'), finalRead()],
  ),
  // When n1 resigns depends on the code, so the request may come too early or too late. The rule covers those cases.
  resignedLeader: forbid(
    ['clearedVote'],
    safely(
      [onlyClock('n1'), 'hold n3>n1', 'cut n1>n3,n2-n3', 'fire n1 election', 'fire n3 election', 100],
      ['cut n1-n2', 600, 'mend n1>n3', 'release n3>n1', 1_500],
    ),
  ),
  randomElections: { random: 200, elections: true },
  randomEven: { random: 30, elections: true, track: { runs: 'even' } },
  randomFaults: { random: 20 },
  randomLongLogs: { random: 2, track: { runs: 'long' } },
};

export const PLANS: { readonly [step in TrackStep]: Table } = {
  'raft-1': ELECTION,
  'raft-2': REPLICATION,
  'raft-3': PERSISTENCE,
  'raft-4': LATE_MESSAGES,
};
