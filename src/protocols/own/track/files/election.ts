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
  // TODO step 2: add lastLogIndex and lastLogTerm.
  RequestVote: { term: number };
  Vote: { term: number; granted: boolean };
  // TODO step 2: add prevLogIndex, prevLogTerm, entries and leaderCommit.
  AppendEntries: { term: number };
  // TODO step 2: add success and matchIndex.
  Appended: { term: number };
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
  persistent: [], // TODO step 3: list the fields that must survive a crash.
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
      resetElectionTimer(node);
      node.send(node.others, { type: 'RequestVote', term: state.currentTerm });
      if (node.majority === 1) becomeLeader(node); // A single server needs only its own vote.
    },
    heartbeat: replicate,
  },

  messages: {
    RequestVote(node, { term }, from) {
      const { state } = node;
      observeTerm(node, term);
      // TODO step 2: refuse a candidate whose log is behind yours.
      const granted = term === state.currentTerm && (state.votedFor ?? from) === from;
      if (granted) {
        state.votedFor = from;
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
    AppendEntries(node, { term }, from) {
      const { state } = node;
      observeTerm(node, term);
      if (term < state.currentTerm) return node.send(from, { type: 'Appended', term: state.currentTerm });
      state.role = 'follower';
      state.leader = from;
      resetElectionTimer(node);
      // TODO step 2: check and append the entries, and call commit().
      node.send(from, { type: 'Appended', term });
    },
    Appended(node, { term }) {
      observeTerm(node, term);
      // TODO step 2: update nextIndex and matchIndex, and call commit().
    },
  },

  request(node, request) {
    // TODO step 2: a leader appends the request to its log instead.
    node.redirect(request, node.state.leader);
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
}

function becomeLeader(node: Node): void {
  const { state } = node;
  state.role = 'leader';
  state.leader = node.id;
  // TODO step 2: reset nextIndex and matchIndex.
  node.cancelTimer('election');
  replicate(node);
}

function replicate(node: Node): void {
  // TODO step 2: send each follower the entries from its nextIndex on.
  node.send(node.others, { type: 'AppendEntries', term: node.state.currentTerm });
  node.setTimer('heartbeat', 50);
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
