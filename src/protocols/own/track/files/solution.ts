import { keyValue, protocol, type ClientRequest, type Server } from 'consensus-lab';

interface Entry {
  term: number;
  request: ClientRequest;
}

// The names are those of Figure 2 in the Raft paper.
interface State {
  currentTerm: number;
  votedFor: string | null;
  role: 'follower' | 'candidate' | 'leader';
  leader: string | null;
  votes: string[]; // The servers that voted for this candidate.
  log: Entry[]; // The entry with index 1 is log[0].
  commitIndex: number;
  lastApplied: number;
  data: { readonly [key: string]: string };
  nextIndex: { [id: string]: number };
  matchIndex: { [id: string]: number };
}

interface Messages {
  RequestVote: { term: number; lastLogIndex: number; lastLogTerm: number };
  Vote: { term: number; granted: boolean };
  AppendEntries: { term: number; prevLogIndex: number; prevLogTerm: number; entries: Entry[]; leaderCommit: number };
  Appended: { term: number; success: boolean; matchIndex: number };
}

type Node = Server<State, Messages>;

export default protocol<State, Messages>({
  name: 'My Raft',
  application: keyValue,
  initialState: () => ({
    currentTerm: 0,
    votedFor: null,
    role: 'follower',
    leader: null,
    votes: [],
    log: [],
    commitIndex: 0,
    lastApplied: 0,
    data: {},
    nextIndex: {},
    matchIndex: {},
  }),
  persistent: ['currentTerm', 'votedFor', 'log'],
  recoversWithin: 1_500,
  leads: ({ state }) => (state.role === 'leader' ? state.currentTerm : null),
  display: ({ state }) => ({ role: state.role, term: state.currentTerm }),
  start: resetElectionTimer,

  timers: {
    election(node) {
      const { state } = node;
      state.currentTerm += 1;
      state.role = 'candidate';
      state.leader = null;
      state.votedFor = node.id;
      state.votes = [node.id];
      node.persist();
      resetElectionTimer(node);
      const lastLogIndex = state.log.length;
      const lastLogTerm = termAt(state, lastLogIndex);
      node.send(node.others, { type: 'RequestVote', term: state.currentTerm, lastLogIndex, lastLogTerm });
      if (node.majority === 1) becomeLeader(node); // A single server needs only its own vote.
    },
    heartbeat: replicate,
  },

  messages: {
    RequestVote(node, { term, lastLogIndex, lastLogTerm }, from) {
      const { state } = node;
      observeTerm(node, term);
      const ownTerm = termAt(state, state.log.length);
      const upToDate = lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= state.log.length);
      const granted = term === state.currentTerm && (state.votedFor ?? from) === from && upToDate;
      if (granted) {
        state.votedFor = from;
        node.persist();
        resetElectionTimer(node);
      }
      node.send(from, { type: 'Vote', term: state.currentTerm, granted });
    },
    Vote(node, { term, granted }, from) {
      const { state } = node;
      observeTerm(node, term);
      if (state.role !== 'candidate' || term !== state.currentTerm) return;
      if (granted && !state.votes.includes(from)) state.votes.push(from);
      if (state.votes.length >= node.majority) becomeLeader(node);
    },
    AppendEntries(node, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }, from) {
      const { state } = node;
      observeTerm(node, term);
      const reject = () =>
        node.send(from, { type: 'Appended', term: state.currentTerm, success: false, matchIndex: 0 });
      if (term < state.currentTerm) return reject();
      state.role = 'follower';
      state.leader = from;
      resetElectionTimer(node);
      if (termAt(state, prevLogIndex) !== prevLogTerm) return reject();
      let index = prevLogIndex;
      for (const entry of entries) {
        index += 1;
        if (termAt(state, index) !== entry.term) state.log = [...state.log.slice(0, index - 1), entry];
      }
      node.persist();
      commit(node, Math.min(leaderCommit, index));
      node.send(from, { type: 'Appended', term, success: true, matchIndex: index });
    },
    Appended(node, { term, success, matchIndex }, from) {
      const { state } = node;
      observeTerm(node, term);
      if (state.role !== 'leader' || term !== state.currentTerm) return;
      if (success) {
        state.matchIndex[from] = Math.max(matchIndex, state.matchIndex[from]!);
        state.nextIndex[from] = state.matchIndex[from] + 1;
        advanceCommitIndex(node);
      } else {
        state.nextIndex[from] = Math.max(1, state.nextIndex[from]! - 1);
      }
    },
  },

  request(node, request) {
    const { state } = node;
    if (state.role !== 'leader') return node.redirect(request, state.leader);
    state.log.push({ term: state.currentTerm, request });
    node.persist();
    replicate(node);
    if (node.majority === 1) commit(node, state.log.length);
  },

  // Choose one of these above the picture to watch your code.
  scenarios: {
    'An election': { plan: '' },
    'The leader crashes': { plan: '1s crash leader' },
    'A write and a read': { plan: '500ms request c1 put x 1 \n 800ms request c2 get x' },
  },
});

/** A higher term in any message makes this server a follower. */
function observeTerm(node: Node, term: number): void {
  const { state } = node;
  if (term <= state.currentTerm) return;
  if (state.role === 'leader') {
    node.cancelTimer('heartbeat');
    resetElectionTimer(node);
  }
  state.currentTerm = term;
  state.votedFor = null;
  state.role = 'follower';
  state.leader = null;
  node.persist();
}

function becomeLeader(node: Node): void {
  const { state } = node;
  state.role = 'leader';
  state.leader = node.id;
  for (const id of node.others) {
    state.nextIndex[id] = state.log.length + 1;
    state.matchIndex[id] = 0;
  }
  node.cancelTimer('election');
  replicate(node);
}

function replicate(node: Node): void {
  const { state } = node;
  for (const to of node.others) {
    const prevLogIndex = state.nextIndex[to]! - 1;
    node.send(to, {
      type: 'AppendEntries',
      term: state.currentTerm,
      prevLogIndex,
      prevLogTerm: termAt(state, prevLogIndex),
      entries: state.log.slice(prevLogIndex),
      leaderCommit: state.commitIndex,
    });
  }
  node.setTimer('heartbeat', 50);
}

function advanceCommitIndex(node: Node): void {
  const { state } = node;
  for (let index = state.log.length; index > state.commitIndex; index--) {
    const copies = 1 + node.others.filter((id) => state.matchIndex[id]! >= index).length;
    if (copies >= node.majority && termAt(state, index) === state.currentTerm) return commit(node, index);
  }
}

function resetElectionTimer(node: Node): void {
  node.setTimer('election', 150, 300);
}

/** The term of the entry at this index, or 0 if there is no such entry. */
function termAt(state: State, index: number): number {
  return state.log[index - 1]?.term ?? 0;
}

/** Commits and applies the log up to `index`. A leader replies to the clients. */
function commit(node: Node, index: number): void {
  const { state } = node;
  state.commitIndex = Math.max(index, state.commitIndex);
  while (state.lastApplied < state.commitIndex) {
    const entry = state.log[state.lastApplied++];
    if (!entry) throw new Error(`Index ${index} is committed, but the log ends at ${state.log.length}`);
    const [data, result] = keyValue.execute(state.data, entry.request.command);
    state.data = data;
    node.decide(state.lastApplied, entry.request); // The lab checks that all servers agree.
    if (state.role === 'leader') node.reply(entry.request, result);
  }
}
