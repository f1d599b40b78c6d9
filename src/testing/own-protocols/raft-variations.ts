/** Correct variations from the Raft paper and the dissertation, as edits to the solution of "Build Raft yourself". */
import solution from '#protocols/own/track/files/solution.ts?raw';

export type Edit = readonly [from: string, to: string];

/** In an edit, a space matches any white space, so that formatting the source does not affect it. */
export function editSource(source: string, edits: readonly Edit[]): string {
  return edits.reduce((text, [from, to]) => {
    const words = from.split(' ').map((word) => RegExp.escape(word));
    const pattern = new RegExp(words.join('\\s+'), 'g');
    if (text.match(pattern)?.length !== 1) throw new Error(`“${from}” must occur once in the source`);
    return text.replace(pattern, to);
  }, source);
}

export const editSolution = (edits: readonly Edit[]): string => editSource(solution, edits);

const ON_REQUEST_VOTE = 'RequestVote(node, { term, lastLogIndex, lastLogTerm }, from) {';
const ON_CURRENT_RESPONSE = "'leader' || term !== state.currentTerm) return;";
const ON_HEARTBEAT = 'state.leader = from;';
const ON_WINNING = 'state.leader = node.id;';
const addState = (fields: string): Edit => ['data: {},', `$& ${fields},`];

const REMEMBER_HEARTBEAT: readonly Edit[] = [addState('heardAt: 0'), [ON_HEARTBEAT, '$& state.heardAt = Date.now();']];
const HAS_LEADER = "(node.state.role === 'leader' || Date.now() - node.state.heardAt < 150)";
const ignoreCandidates = (condition: string): Edit => [ON_REQUEST_VOTE, `$& if (${condition}) return;`];

export const STICKY: readonly Edit[] = [...REMEMBER_HEARTBEAT, ignoreCandidates(HAS_LEADER)];

const preVote = (refuses: string): readonly Edit[] => [
  addState('polled: null'),
  ['export default protocol', 'const raft = protocol'],
  ['/** A higher term in any', 'export default raft;\n$&'],
  [ON_HEARTBEAT, '$& state.polled = null;'],
  [ON_WINNING, '$& state.polled = null;'],
  [
    'election(node) {',
    `election(node) {
      const { state } = node;
      Object.assign(state, { polled: [node.id], leader: null });
      resetElectionTimer(node);
      const last = termAt(state, state.log.length);
      node.send(node.others, { type: 'Poll', term: state.currentTerm + 1, length: state.log.length, last });
    },
    campaign(node) {`,
  ],
  [
    'messages: {',
    `$& Poll(node, { term, length, last }, from) {
      const { log, currentTerm } = node.state;
      const granted = term > currentTerm && (last - termAt(node.state, log.length) || length - log.length) >= 0 && !${refuses};
      node.send(from, { type: 'Polled', term: currentTerm, asked: term, granted });
    },
    Polled(node, reply, from) {
      const { polled, currentTerm } = node.state;
      if (reply.term > currentTerm) return observeTerm(node, reply.term);
      if (!polled || !reply.granted || reply.asked !== currentTerm + 1 || polled.includes(from)) return;
      if (polled.push(from) < node.majority) return;
      node.state.polled = null;
      raft.timers.campaign(node);
    },`,
  ],
];

export const CHECK_QUORUM: readonly Edit[] = [
  addState('active: {}'),
  [ON_WINNING, "$& state.active = {}; node.setTimer('quorum', 150);"],
  [ON_CURRENT_RESPONSE, '$& state.active[from] = true;'],
  [
    'heartbeat: replicate,',
    `$& quorum(node) {
      const { state } = node;
      if (state.role !== 'leader') return;
      const heard = Object.keys(state.active).length + 1;
      state.active = {};
      if (heard >= node.majority) return node.setTimer('quorum', 150);
      Object.assign(state, { role: 'follower', leader: null });
      node.cancelTimer('heartbeat');
      resetElectionTimer(node);
    },`,
  ],
];

const NO_OP: readonly Edit[] = [
  ["node.cancelTimer('election');", '$& state.log.push({ term: state.currentTerm, request: null }); node.persist();'],
  ['const [data, result]', 'if (entry.request === null) continue; $&'],
];

export const HAS_COMMITTED_IN_TERM = 'termAt(state, state.commitIndex) === state.currentTerm';

export const READ_INDEX: readonly Edit[] = [
  ...NO_OP,
  addState('round: 0, rounds: {}, reads: []'),
  [ON_WINNING, '$& state.rounds = {}; state.reads = [];'],
  ['leaderCommit: state.commitIndex,', '$& round: state.round,'],
  ['entries, leaderCommit }', 'entries, leaderCommit, round }'],
  ['success: true,', '$& round,'],
  ['success: false,', '$& round: term === state.currentTerm ? round : 0,'],
  ['success, matchIndex }', 'success, matchIndex, round }'],
  [
    'return node.redirect(request, state.leader);',
    "$& if (request.command.op === 'get') return state.reads.push([++state.round, request]), replicate(node);",
  ],
  [
    ON_CURRENT_RESPONSE,
    `$& state.rounds[from] = Math.max(round, state.rounds[from] ?? 0);
    const isConfirmed = ([since]) => Object.values(state.rounds).filter((seen) => seen >= since).length + 1 >= node.majority;
    while (${HAS_COMMITTED_IN_TERM} && state.reads.length > 0 && isConfirmed(state.reads[0])) {
      const [, read] = state.reads.shift();
      node.reply(read, keyValue.execute(state.data, read.command)[1]);
    }`,
  ],
];

export const ONE_AT_A_TIME: Edit = ['state.log.slice(prevLogIndex)', 'state.log.slice(prevLogIndex, prevLogIndex + 1)'];

const PIPELINING: readonly Edit[] = [
  ["} node.setTimer('heartbeat', 50);", 'state.nextIndex[to] = state.log.length + 1; $&'],
  ['matchIndex: 0 }', 'matchIndex: Math.min(state.commitIndex, prevLogIndex - 1) }'],
  ['state.nextIndex[from] = state.matchIndex[from] + 1;', ''],
  ['state.nextIndex[from]! - 1', 'Math.min(matchIndex, state.log.length) + 1'],
];

/** The snapshot is the applied part of the log, which spares the other handlers an offset. */
export const SNAPSHOTS: readonly Edit[] = [
  [
    'const prevLogIndex = state.nextIndex[to]! - 1;',
    `$& if (prevLogIndex + 10 < state.commitIndex) {
      node.send(to, { type: 'Snapshot', term: state.currentTerm, prefix: state.log.slice(0, state.commitIndex) });
      continue;
    }`,
  ],
  [
    'messages: {',
    `$& Snapshot(node, { term, prefix }, from) {
      observeTerm(node, term);
      if (term !== node.state.currentTerm) return;
      node.state.role = 'follower';
      resetElectionTimer(node);
      if (termAt(node.state, prefix.length) !== prefix.at(-1).term) node.state.log = prefix;
      node.persist();
      node.send(from, { type: 'Appended', term, success: true, matchIndex: prefix.length });
    },`,
  ],
];

export const POLLED_TIMER: readonly Edit[] = [
  addState('heard: false'),
  ['election(node) {', '$& if (node.state.heard) return (node.state.heard = false), resetElectionTimer(node);'],
  ['leader = from; resetElectionTimer(node);', 'leader = from; state.heard = true;'],
  ['resetElectionTimer(node); } node.send(from', 'state.heard = true; } node.send(from'],
];

/** Gives other names to the fields, roles and messages of Figure 2. */
export function renameAll(source: string): string {
  const names =
    /\b(?:currentTerm|votedFor|role|log|term|granted|success|entries|prevLog\w+|leaderCommit|RequestVote|Vote|AppendEntries|Appended|follower|candidate|leader)\b/g;
  return source
    .replace(/display: .*/, '')
    .replace('1s crash leader', '')
    .replaceAll(names, 'my_$&');
}

const VARIATIONS: { readonly [name: string]: readonly Edit[] } = {
  'ignores candidates for 150 ms after a heartbeat': STICKY,
  'ignores candidates until its own timer fires': [ignoreCandidates('node.state.leader !== null')],
  'ignores candidates while a second timer runs': [
    addState('isLoyal: false'),
    [ON_HEARTBEAT, "$& state.isLoyal = true; node.setTimer('loyalty', 150);"],
    ['heartbeat: replicate,', '$& loyalty(node) { node.state.isLoyal = false; },'],
    ignoreCandidates('node.state.isLoyal'),
  ],
  'asks for pre-votes': preVote('false'),
  'refuses pre-votes while it has a leader': [...REMEMBER_HEARTBEAT, ...preVote(HAS_LEADER)],
  'steps down without a quorum': CHECK_QUORUM,
  'serves reads with a read index': READ_INDEX,
  'backs up and sends one entry per heartbeat': [ONE_AT_A_TIME],
  'batches entries until the next heartbeat': [['node.persist(); replicate(node);', 'node.persist();']],
  'writes to its disk after sending': [['node.persist(); replicate(node);', 'replicate(node); node.persist();']],
  'sends snapshots': SNAPSHOTS,
  'checks a flag when its election timer fires': POLLED_TIMER,
  'pipelines entries': PIPELINING,
  'combines these': [...STICKY, ...preVote(HAS_LEADER), ...CHECK_QUORUM, ...READ_INDEX, ONE_AT_A_TIME],
};

export const CORRECT_VARIATIONS = Object.entries(VARIATIONS).map(([name, edits]) => ({
  name,
  source: editSolution(edits),
}));
