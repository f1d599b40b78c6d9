import { append, sequence } from '#base/sequence.ts';
import raft from '#protocols/raft/index.ts';
import { testClauses } from '#testing/ask/clauses.ts';

const disk = (...log: number[]) => ({ currentTerm: 5, log });
const logs = (...all: number[][]) => ({ disks: all.map((log) => disk(...log)) });
const appendEntries = (prevLogIndex: number, prevLogTerm: number, entry: object, term = 5) => ({
  type: 'AppendEntries',
  term,
  prevLogIndex,
  prevLogTerm,
  entries: [{ index: prevLogIndex + 1, ...entry }],
});
const candidate = (...granted: string[]) => ({ role: 'candidate', votes: { granted, refused: [] } });
const VOTE = { type: 'RequestVoteResponse', term: 5, granted: true };
const LEADER = { role: 'leader' };
const REMOVE = { command: { op: 'remove', node: 'n1' } };
const CONFIG = { term: 1, kind: 'config' };
const ALL = ['n1', 'n2', 'n3'];

/** Entry 1 of term 1 is a committed configuration. */
const changedTo = (voters: string[], old: string[] | null = null, commitTerm = 1) => ({
  observed: {
    committed: append(sequence(), { term: 1, commitTerm }),
    configs: [{}, { index: 1, config: { voters, old } }],
  },
});

testClauses(
  raft,
  'lost 1@1',
  'guarded',
  logs([1], [1], []),
  {
    'only a minority has it': { disks: [disk(1), {}, {}] },
    'a copy is not synced': { synced: { n2: disk() } },
    'a copy is on a learner': { ...logs([1], [1], [], []), config: { learners: 'n2' } },
    'a more up-to-date log lacks it': logs([1], [1], [2]),
    'that log is not synced yet': { ...logs([1], [1], [2]), synced: { n3: disk() } },
    'a later leader lacks it': { memory: { n3: LEADER } },
    'a conflicting entry is in flight': { mail: [['n1', 'n3', appendEntries(0, 0, { term: 2 })]] },
    'a conflicting snapshot is in flight': {
      mail: [['n1', 'n3', { type: 'InstallSnapshot', term: 5, snapshot: { lastIndex: 1, lastTerm: 2 } }]],
    },
    'a candidate without it has a guard’s vote': {
      ...logs([1], [1], [1], [], []),
      memory: { n5: candidate('n5', 'n3') },
    },
    'such a vote is in flight': { memory: { n3: candidate('n3') }, mail: [['n2', 'n3', VOTE]] },
    'that candidate is in the entry’s own term': { memory: { n3: { ...candidate('n3', 'n2'), currentTerm: 1 } } },
    'a log has an uncommitted configuration': {
      memory: {
        n1: {
          log: {
            base: 0,
            baseTerm: 0,
            entries: [
              { index: 1, term: 1 },
              { index: 2, ...CONFIG },
            ],
          },
        },
      },
    },
    'a configuration is in flight': { mail: [['n1', 'n2', appendEntries(1, 1, CONFIG)]] },
    'a request to change the members is in flight': { mail: [['c1', 'n1', { type: 'ClientRequest', ...REMOVE }]] },
    'a client may repeat such a request': { memory: { c1: { current: REMOVE } } },
    'a client has queued such a request': { memory: { c1: { current: { command: { op: 'get' } }, queue: [REMOVE] } } },
    'a new server is catching up': { memory: { n1: { ...LEADER, leading: { change: {} } } } },
    'a safety rule is off': { off: ['up-to-date'] },
    'the servers started with different members': { disks: [disk(1), disk(1), { members: ['n3'] }] },
    'one position has two initial commands': { disks: [disk(1), { log: [{ term: 1, command: 'put y 1' }] }, disk()] },
    'a term begins at two indexes': logs([1, 2], [1, 1, 2], []),
    'a term follows two different terms': logs([1, 1, 3], [1, 2, 3], []),
    'an initial term has had a second leader': { observed: { leaders: { 1: 'n3' } } },
  },
  {
    'half of an even cluster has it': logs([1], [1], [], []),
    'the leader has it': { memory: { n1: LEADER } },
    'a conflicting entry in flight is from a deposed leader': {
      mail: [['n1', 'n3', appendEntries(0, 0, { term: 2 }, 2)]],
    },
    'a candidate has only its own vote': { memory: { n3: candidate('n3') } },
    'a refusal is in flight': { memory: { n3: candidate('n3') }, mail: [['n2', 'n3', { ...VOTE, granted: false }]] },
    'an old vote is in flight': { memory: { n3: candidate('n3') }, mail: [['n2', 'n3', { ...VOTE, term: 4 }]] },
    'a vote for another server is in flight': { memory: { n3: candidate('n3') }, mail: [['n2', 'n1', VOTE]] },
    'a candidate with it has a guard’s vote': { memory: { n1: candidate('n1', 'n2') } },
    'a request to transfer leadership is in flight': {
      mail: [['c1', 'n1', { type: 'ClientRequest', command: { op: 'transfer', node: 'n2' } }]],
    },
    'a rule for liveness is off': { off: ['pre-vote'] },
    'the current terms are omitted': { disks: [{ log: [1] }, { log: [1] }, {}] },
  },
);

testClauses(
  raft,
  'lost 1@1',
  'guarded',
  logs([1, 3], [1, 3], [2]),
  {
    'a repair can stop below the conflicting log': logs([1, 3], [1, 1, 4], [2]),
    'the first half of such a repair is in flight': { mail: [['n2', 'n1', appendEntries(1, 1, { term: 1 })]] },
  },
  { 'the leader without it is from an older term': { memory: { n3: { ...LEADER, currentTerm: 2 } } } },
);

testClauses(
  raft,
  'lost 2@1',
  'guarded',
  { ...logs([1, 1], [1, 1], [1]), ...changedTo(ALL) },
  {
    'its holders have been removed': changedTo(['n3']),
    'the committed configuration is joint': changedTo(ALL, ['n3']),
    'the step that committed the configuration was torn': changedTo(ALL, null, 3),
  },
  {
    'the logs are compacted up to it': {
      memory: Object.fromEntries(
        ALL.map((id) => [id, { log: { base: 1, baseTerm: 1, entries: id === 'n3' ? [] : [{ index: 2, term: 1 }] } }]),
      ),
    },
  },
);

testClauses(raft, 'committed 1@1', 'guarded', logs([2], [2], [1]), {
  'its log is the most up to date': logs([2], [2], [1, 3]),
  'its server leads a later term': { memory: { n3: LEADER } },
});

testClauses(
  raft,
  'committed 1@1',
  'gone',
  { ...logs([1], [], []), now: { n1: disk() } },
  {
    'a log still has it': { now: {} },
    'it is still in flight': { mail: [['n1', 'n2', appendEntries(0, 0, { term: 1 })]] },
  },
);

testClauses(
  raft,
  'leader n3',
  'outvoted',
  logs([1, 3], [1, 3], [1, 2]),
  {
    'a voter’s log is only as up to date': logs([1, 3], [1, 2], [1, 2]),
    'a voter’s last entry is not synced': { synced: { n2: disk(1) } },
    'its own unsynced entry is newer': { ...logs([1, 3], [1, 3], [1, 2, 4]), synced: { n3: disk(1, 2) } },
    'a leader can bring it up to date': { memory: { n1: LEADER } },
    'a message can bring it up to date': { mail: [['n1', 'n3', appendEntries(1, 1, { term: 3 })]] },
    'a message can set a voter’s log back': { mail: [['n1', 'n2', appendEntries(1, 1, { term: 1 })]] },
    'a vote is in flight': { memory: { n3: candidate('n3') }, mail: [['n2', 'n3', VOTE]] },
    'it has missed a change of membership': { ...logs([1, 3], [1, 3], []), ...changedTo(ALL) },
  },
  {
    'it no longer follows the leader': { memory: { n1: { ...LEADER, currentTerm: 3 } } },
    'a message repeats the start of a voter’s log': { mail: [['n1', 'n2', appendEntries(0, 0, { term: 1 })]] },
    'a message extends a voter’s log': { mail: [['n1', 'n2', appendEntries(2, 3, { term: 3 })]] },
  },
);

testClauses(
  raft,
  'leader n3',
  'notVoter',
  { ...logs([1], [1], [1]), config: { learners: 'n3' } },
  {
    'a lost configuration in its log makes it a voter': {
      observed: { committed: append(sequence(), { term: 2, commitTerm: 2 }) },
      memory: { n3: { log: { base: 0, baseTerm: 0, entries: [{ index: 1, ...CONFIG }] } } },
    },
    'it may not know that its removal is committed': { config: {}, ...changedTo(['n1', 'n2']) },
  },
);
