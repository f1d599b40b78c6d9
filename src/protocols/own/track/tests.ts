/**
 * The tests of "Build Raft yourself". They rely only on what the starter code fixes: a timer named `election` with a
 * timeout of 150 to 300 ms, a heartbeat every 50 ms, `leads`, `decide` and the replies to clients.
 */
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import type { Test, Tests } from '#model/own-tests.ts';
import { TRACK_STEPS, type TrackStep } from '#model/track.ts';
import { trackGoalStrings, trackTestStrings, type GoalId, type TestId } from './strings/en.ts';
import { allClocks, FIVE, onlyClock, split, THREE, timeline, type Item } from './timeline.ts';

type Entry = Test & { readonly goal?: GoalId };
type Table = { readonly [id in TestId]?: Entry };

/** Leaves enough time for a second attempt, in case the candidate's first term is already taken. */
const elect = (id: string, servers = THREE): Item => [onlyClock(id, servers), `fire ${id} election`, 500];
const put = (to: string, value: number): Item => [`request c1>${to} put x ${value}`, 350];
/** Lets the remaining servers elect a leader, and then reads x as operation c2.1. */
const finalRead = (servers = THREE): Item => [allClocks(servers), 1_000, 'request c2 get x', 1_200];
const stableLeader = (time: string): string =>
  THREE.map((id) => `((leads ${id} and not leaders 2) for ${time})`).join(' or ');

const GOALS: { readonly [id in GoalId]: string } = {
  stableLeader: stableLeader('1s'),
  newLeader: 'leads n2 or leads n3',
  oneOfTwoLeaders: `leaders 2 then ((${stableLeader('500ms')}) after 1600ms)`,
  anyLeader: 'leads',
  n1Leads: 'leads n1',
  n2Leads: 'leads n2',
  n3Leads: 'leads n3',
  n1LeadsAgain: 'leaders 0 then leads n1 after 900ms',
  writeAndRead: 'c1.1 = ok and c2.1 = ok 1',
  read: 'c2.1 = ok',
  read1: 'c2.1 = ok 1',
  read2: 'c2.1 = ok 2',
  read4: 'c2.1 = ok 4',
};

const run = (goal: GoalId, ...items: readonly Item[]): Entry => ({ ...timeline(items), goal });

/** No timer fires by itself, and n1 and n3 can reach only n2. */
const N2_IN_THE_MIDDLE = [onlyClock(null), 'cut n1-n3'];
/** n1 commits x = 1 while n3 is cut off. */
const WRITE_WITHOUT_N3 = [elect('n1'), split('n1,n2 | n3'), put('n1', 1)];
/** n1 appends x = 1 after it has been cut off. */
const WRITE_ON_N1_ONLY = [elect('n1'), split('n1 | n2,n3'), put('n1', 1)];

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
    ['cut n1>n2', 'fire n1 election', 'fire n3 election', 50, 'fire n3 election', 100],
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
    [WRITE_ON_N1_ONLY, 'crash n3', 'heal', 'cut n1>n2', 'fire n2 election', 100],
    ['heal', 700],
  ),
  randomNetwork: { random: 10, faults: ['partition', 'latency', 'loss', 'duplication', 'pause'] },
};

/** n2 crashes after this many effects of the step in which it votes for n1. Then n3 asks for its vote in that term. */
const crashWhileVoting = (effects: number): Test =>
  timeline(
    [N2_IN_THE_MIDDLE, 'hold n1>n2', 'fire n1 election', 30, `deliver n1>n2#1 cut ${effects}`, 50],
    ['restart n2', 'fire n3 election', 100],
  );

/**
 * The same for the step in which n2 accepts a write. It is the fifth message from n1, after two requests for votes and
 * two heartbeats. For a leader that sends its messages differently, this is only a test of a crashed leader.
 */
const crashWhileAppending = (effects: number): Test =>
  timeline(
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
const leadsTwice = (delay: Item): Entry => ({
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
  randomElections: { random: 200, elections: true },
  randomFaults: { random: 20 },
};

const TESTS: { readonly [step in TrackStep]: Table } = {
  'raft-1': ELECTION,
  'raft-2': REPLICATION,
  'raft-3': PERSISTENCE,
  'raft-4': LATE_MESSAGES,
};

/** The tests that this step adds. Each hint begins with what the test does. */
function testsAddedBy(step: TrackStep, language: Language): Tests {
  return Object.fromEntries(
    Object.entries(TESTS[step]).map(([id, { goal, ...test }]) => {
      const { title, story, advice } = trackTestStrings[language][id as TestId];
      const expected = goal && { expect: GOALS[goal], expectInWords: trackGoalStrings[language][goal] };
      return [title, { ...test, ...expected, hint: joinSentences([story, advice]) }];
    }),
  );
}

/** The tests of this step and of all earlier ones, in order. */
export function trackTests(step: TrackStep, language: Language): Tests {
  const steps = TRACK_STEPS.slice(0, TRACK_STEPS.indexOf(step) + 1);
  return Object.fromEntries(steps.flatMap((each) => Object.entries(testsAddedBy(each, language))));
}
