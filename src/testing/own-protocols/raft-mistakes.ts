/** Mistakes that students make, as edits to the solution of "Build Raft yourself". Tests and benchmarks plant them. */
import type { TrackStep } from '#model/track.ts';
import {
  CHECK_QUORUM,
  SNAPSHOTS,
  editSolution,
  HAS_COMMITTED_IN_TERM,
  READ_INDEX,
  STICKY,
  type Edit,
} from './raft-variations.ts';

export interface Mistake {
  readonly name: string;
  /** The step whose tests must find it. */
  readonly step: TrackStep;
  /** The rule that the hint must name, or null if it only describes the run. */
  readonly cause: string | null;
  readonly source: string;
}

function plant(step: TrackStep, name: string, cause: string | null, ...edits: readonly Edit[]): Mistake {
  return { name, step, cause, source: editSolution(edits) };
}

const SEND_VOTE = "node.send(from, { type: 'Vote', term: state.currentTerm, granted });";
const ACKNOWLEDGE = "node.send(from, { type: 'Appended', term, success: true, matchIndex: index });";
const APPEND = 'state.log.push({ term: state.currentTerm, request });';
const UP_TO_DATE = 'lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= state.log.length)';
const REPLACE_ENTRY = 'state.log = [...state.log.slice(0, index - 1), entry]';
const FOLLOWER_PERSISTS: Edit = ['node.persist(); commit(', 'commit('];

/** The directed tests were written to find these, which between them break the rules of Figure 2 one by one. */
export const KNOWN_MISTAKES: readonly Mistake[] = [
  plant('raft-1', 'the election timeout is fixed', 'fixedTimeout', ["'election', 150, 300", "'election', 200"]),
  plant('raft-1', 'heartbeats do not restart the timer', 'heartbeatWithoutRestart', [
    'leader = from; resetElectionTimer(node);',
    'leader = from;',
  ]),
  plant('raft-1', 'votedFor is never cleared', 'keptVote', ['state.votedFor = null;', '']),
  plant(
    'raft-1',
    'a leader never steps down',
    'ignoredTerm',
    ['term <= state.currentTerm', "$& || state.role === 'leader'"],
    ['term < state.currentTerm', "$& || state.role === 'leader'"],
  ),
  plant('raft-1', 'a candidate never retries', 'noTimer', [
    'resetElectionTimer(node); const lastLogIndex',
    'const lastLogIndex',
  ]),
  plant('raft-1', 'a server votes twice in a term', 'votedTwice', ['&& (state.votedFor ?? from) === from', '']),
  plant('raft-1', 'every AppendEntries clears votedFor', 'clearedVote', [
    'state.leader = from;',
    '$& state.votedFor = null;',
  ]),
  plant('raft-1', 'votes from an earlier term count', 'tooFewVotes', [
    "'candidate' || term !== state.currentTerm",
    "'candidate'",
  ]),
  plant('raft-1', 'a duplicated vote counts', 'tooFewVotes', ['&& !state.votes.includes(from)', '']),
  plant('raft-1', 'a candidate does not increase its term', null, ['state.currentTerm += 1;', '']),
  plant('raft-1', 'a candidate does not record its own vote', 'noOwnVote', [
    'state.votedFor = node.id;',
    'state.votedFor = null;',
  ]),
  plant('raft-1', 'a candidate does not count its own vote', null, ['votes = [node.id]', 'votes = []']),
  plant('raft-1', 'a candidate keeps the votes of its last election', 'tooFewVotes', [
    'votes = [node.id]',
    'votes = [...new Set([...state.votes, node.id])]',
  ]),
  plant('raft-1', 'a refused vote counts', 'tooFewVotes', ['granted && !state.votes', '!state.votes']),
  plant('raft-1', 'half of the votes win', 'tooFewVotes', [
    'votes.length >= node.majority',
    'votes.length >= node.servers.length / 2',
  ]),
  plant('raft-1', 'a candidate ignores the leader of its term', 'stayedCandidate', [
    "state.role = 'follower'; state.leader = from;",
    "if (state.role === 'candidate') return; $&",
  ]),
  plant('raft-1', 'a candidate obeys the leader of its term, but stays a candidate', 'stayedCandidate', [
    "state.role = 'follower'; state.leader = from;",
    'state.leader = from;',
  ]),
  plant('raft-1', 'outdated heartbeats restart the timer', 'restartForOldLeader', [
    'if (term < state.currentTerm)',
    "if (state.role !== 'leader') resetElectionTimer(node); $&",
  ]),
  plant('raft-1', 'RequestVote does not update the term', null, [
    'observeTerm(node, term); const ownTerm',
    'const ownTerm',
  ]),
  plant('raft-1', 'Vote does not update the term', 'ignoredTerm', [
    "observeTerm(node, term); if (state.role !== 'candidate'",
    "if (state.role !== 'candidate'",
  ]),
  plant('raft-1', 'AppendEntries does not update the term', 'ignoredTerm', [
    'observeTerm(node, term); const reject',
    'const reject',
  ]),
  plant('raft-1', 'Appended does not update the term', 'ignoredTerm', [
    "observeTerm(node, term); if (state.role !== 'leader'",
    "if (state.role !== 'leader'",
  ]),
  plant('raft-1', 'a higher term does not change the role', 'stayedLeader', [
    "state.role = 'follower'; state.leader = null;",
    '',
  ]),
  plant('raft-1', 'a server votes in an earlier term', 'voteInOldTerm', [
    'granted = term === state.currentTerm &&',
    'granted =',
  ]),
  plant('raft-1', 'a repeated request for a vote is refused', 'refusedAgain', [
    '(state.votedFor ?? from) === from',
    'state.votedFor === null',
  ]),
  plant('raft-1', 'a granted vote does not restart the timer', 'voteWithoutRestart', [
    'resetElectionTimer(node); } node.send(from',
    '} node.send(from',
  ]),
  plant('raft-1', 'a new leader waits before its first heartbeat', 'lateHeartbeat', [
    "('election'); replicate(node);",
    "('election'); node.setTimer('heartbeat', 50);",
  ]),
  plant('raft-1', 'a leader sends only one heartbeat', null, ["node.setTimer('heartbeat', 50);", '']),
  plant('raft-1', 'a follower never times out', 'noTimer', ['start: resetElectionTimer,', '']),

  plant('raft-2', 'nextIndex never decreases', 'neverBackedUp', ['nextIndex[from]! - 1', 'nextIndex[from]!']),
  plant('raft-2', 'the leader replies before the commit', 'repliedEarly', [
    APPEND,
    "$& if (request.command.op === 'put') node.reply(request);",
  ]),
  plant('raft-2', 'a follower obeys a leader of an earlier term', 'obeyedOldLeader', [
    'term < state.currentTerm',
    'false',
  ]),
  plant('raft-2', 'the leader serves reads locally', 'readTooEarly', [
    APPEND,
    "if (request.command.op === 'get') return node.reply(request, keyValue.execute(state.data, request.command)[1]); $&",
  ]),
  plant('raft-2', 'voters do not compare logs', 'outdatedCandidate', [UP_TO_DATE, 'true']),
  plant('raft-2', 'voters compare only the last terms', 'outdatedCandidate', [UP_TO_DATE, 'lastLogTerm >= ownTerm']),
  plant('raft-2', 'voters compare only log lengths', 'outdatedCandidate', [
    UP_TO_DATE,
    'lastLogIndex >= state.log.length',
  ]),
  plant('raft-2', 'heartbeats skip the log check', 'acceptedMismatch', [
    'termAt(state, prevLogIndex) !== prevLogTerm',
    'prevLogIndex > state.log.length || (entries.length > 0 && $&)',
  ]),
  plant('raft-2', 'a refused vote restarts the timer', 'restartForRefusal', [
    SEND_VOTE,
    "if (state.role !== 'leader') resetElectionTimer(node); $&",
  ]),
  plant('raft-2', 'a former leader has no election timer', 'noTimer', [
    "('heartbeat'); resetElectionTimer(node);",
    "('heartbeat');",
  ]),
  plant('raft-2', 'voters that ignore early candidates do not compare logs', 'outdatedCandidate', ...STICKY, [
    UP_TO_DATE,
    'true',
  ]),
  plant('raft-2', 'a follower keeps a conflicting entry', 'wrongLog', [
    'termAt(state, index) !== entry.term',
    'index > state.log.length',
  ]),
  plant('raft-2', 'a follower appends entries that it already has', 'wrongLog', [
    `if (termAt(state, index) !== entry.term) ${REPLACE_ENTRY}`,
    'state.log.push(entry)',
  ]),
  plant('raft-2', 'followers never commit', 'neverApplied', ['commit(node, Math.min(leaderCommit, index));', '']),
  plant('raft-2', 'followers commit whatever they store', 'aheadOfLeader', ['Math.min(leaderCommit, index)', 'index']),
  plant(
    'raft-2',
    'a follower commits past the entries that match',
    'committedUnmatched',
    ['Math.min(leaderCommit, index)', 'Math.min(leaderCommit, state.log.length)'],
    ['function replicate(node: Node', '$&, isEmpty = false'],
    ['heartbeat: replicate', 'heartbeat: (node) => replicate(node, true)'],
    ['entries: state.log', 'entries: isEmpty ? [] : state.log'],
    ['advanceCommitIndex(node);', '$& if (matchIndex < state.log.length) replicate(node);'],
  ),
  plant('raft-2', 'nextIndex does not advance', 'resentEntries', [
    'state.nextIndex[from] = state.matchIndex[from] + 1;',
    '',
  ]),
  plant('raft-2', 'the leader never commits', null, ['advanceCommitIndex(node);', '']),
  plant('raft-2', 'half of the servers commit', 'tooFewCopies', [
    'copies >= node.majority',
    'copies >= node.servers.length / 2',
  ]),
  plant(
    'raft-2',
    'the timer restarts only if the log matches',
    'heartbeatWithoutRestart',
    ['leader = from; resetElectionTimer(node);', 'leader = from;'],
    ['let index = prevLogIndex;', 'resetElectionTimer(node); $&'],
  ),
  plant('raft-2', 'a deposed leader redirects its pending requests', 'redirectedPending', [
    "node.cancelTimer('heartbeat');",
    '$& for (const { request } of state.log.slice(state.commitIndex)) node.redirect(request, null);',
  ]),
  plant('raft-2', 'a new leader serves reads before it has committed an entry', 'readTooEarly', ...READ_INDEX, [
    HAS_COMMITTED_IN_TERM,
    'true',
  ]),

  plant('raft-3', 'a new term is not persisted by itself', 'forgot', [
    'state.leader = null; node.persist();',
    'state.leader = null;',
  ]),
  plant('raft-3', 'votedFor is not persistent', 'forgot', ["'votedFor', 'log']", "'log']"]),
  plant('raft-3', 'currentTerm is not persistent', 'forgot', ["['currentTerm',", '[']),
  plant('raft-3', 'the log is not persistent', 'forgot', [", 'log']", ']']),
  plant('raft-3', 'a follower does not persist entries', 'forgot', FOLLOWER_PERSISTS),
  plant('raft-3', 'the leader does not persist entries', 'forgot', [`${APPEND} node.persist();`, APPEND]),
  plant(
    'raft-3',
    'the vote is sent before it is persisted',
    'voteBeforePersist',
    ['state.votedFor = from; node.persist();', 'state.votedFor = from;'],
    [SEND_VOTE, '$& node.persist();'],
  ),
  plant(
    'raft-3',
    'a follower acknowledges entries before it persists them',
    'acknowledgedBeforePersist',
    FOLLOWER_PERSISTS,
    [ACKNOWLEDGE, '$& node.persist();'],
  ),
  plant(
    'raft-3',
    'a follower persists its log only when it grows',
    'forgot',
    ['let index = prevLogIndex;', '$& const length = state.log.length;'],
    ['node.persist(); commit(', 'if (state.log.length > length) node.persist(); commit('],
  ),

  plant('raft-4', 'entries of earlier terms are committed', 'committedOldTerm', [
    '&& termAt(state, index) === state.currentTerm',
    '',
  ]),
  plant('raft-4', 'a follower always truncates its log', 'wrongLog', [
    'let index = prevLogIndex;',
    '$& state.log = state.log.slice(0, index);',
  ]),
  plant('raft-4', 'the leader takes matchIndex from its own log', 'tooFewCopies', [
    'Math.max(matchIndex, state.matchIndex[from]!)',
    'state.log.length',
  ]),
  plant('raft-4', 'a follower acknowledges its whole log', 'acknowledgedUnmatched', [
    'matchIndex: index',
    'matchIndex: state.log.length',
  ]),
  plant('raft-4', 'acknowledgements of an earlier term count', 'tooFewCopies', [
    "'leader' || term !== state.currentTerm",
    "'leader'",
  ]),
  plant('raft-4', 'matchIndex is kept after an election', 'tooFewCopies', [
    'matchIndex[id] = 0',
    'matchIndex[id] ??= 0',
  ]),
];

/** Mistakes in extensions and JavaScript's own traps, each with the title of the test that must find it. */
export const TRAPS: readonly (readonly [name: string, title: string, edits: readonly Edit[]])[] = [
  [
    'a read counts old acknowledgements',
    'Old acknowledgements arrive during a read',
    [...READ_INDEX, ['Math.max(round, state.rounds[from] ?? 0)', 'state.round']],
  ],
  [
    'a late snapshot replaces the log',
    'An old snapshot or batch of entries arrives late',
    [...SNAPSHOTS, ['if (termAt(node.state, prefix.length) !== prefix.at(-1).term)', '']],
  ],
  [
    'a leader that resigns clears its vote',
    'A leader without a quorum is asked for its vote',
    [...CHECK_QUORUM, ["{ role: 'follower', leader: null", '$&, votedFor: null']],
  ],
  [
    'all match indices are sorted as text',
    'The commit index passes 9 while a follower lags',
    [
      [
        'copies >= node.majority',
        'index <= [state.log.length, ...Object.values(state.matchIndex)].sort().at(-node.majority)',
      ],
    ],
  ],
  [
    'the followers’ match indices are sorted as text',
    'The commit index passes 9 while a follower lags',
    [['copies >= node.majority', 'index <= Object.values(state.matchIndex).sort().at(1 - node.majority)']],
  ],
  [
    'logs are compared as arrays',
    'A candidate with 2 writes asks a voter with 11',
    [[UP_TO_DATE, '[lastLogTerm, lastLogIndex] >= [ownTerm, state.log.length]']],
  ],
  [
    'last terms are compared as text',
    'The term passes 9 while a follower lags',
    [['lastLogTerm > ownTerm', 'String(lastLogTerm) > String(ownTerm)']],
  ],
  [
    'current terms are compared as text',
    'The term passes 9 while a follower lags',
    [['term <= state.currentTerm', 'String(term) <= String(state.currentTerm)']],
  ],
];

/** These pass every directed test, so only random runs can find them. */
export const UNFORESEEN_MISTAKES: readonly Mistake[] = [
  plant('raft-4', 'voters compare the log with their commit index', 'outdatedCandidate', [
    'lastLogIndex >= state.log.length',
    'lastLogIndex >= state.commitIndex',
  ]),
  plant('raft-4', 'a candidate does not persist its own vote', 'forgot', ['[node.id]; node.persist();', '[node.id];']),
  plant('raft-4', 'a follower keeps the entries after a conflict', 'wrongLog', [
    REPLACE_ENTRY,
    'state.log[index - 1] = entry',
  ]),
  plant('raft-4', 'a follower checks only that the previous entry exists', 'acceptedMismatch', [
    'termAt(state, prevLogIndex) !== prevLogTerm',
    'prevLogIndex > state.log.length || (entries.length === 0 && $&)',
  ]),
];
