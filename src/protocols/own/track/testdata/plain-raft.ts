// A correct Raft, written from the starter code and the instructions of the track. `testing/plain-rafts.ts` edits it.
import { keyValue, protocol } from 'consensus-lab';

export default protocol({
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
    election: campaign,
    heartbeat(node) {
      if (node.state.role !== 'leader') return;
      broadcast(node);
      node.setTimer('heartbeat', 50);
    },
  },

  messages: {
    RequestVote(node, m, from) {
      const s = node.state;
      seeTerm(node, m.term);
      const granted = m.term === s.currentTerm && (s.votedFor === null || s.votedFor === from) && upToDate(s, m);
      if (granted) {
        s.votedFor = from;
        node.persist();
        resetElectionTimer(node);
      }
      node.send(from, { type: 'Vote', term: s.currentTerm, granted });
    },
    Vote(node, m, from) {
      const s = node.state;
      seeTerm(node, m.term);
      if (s.role !== 'candidate' || m.term !== s.currentTerm || !m.granted) return;
      if (!s.votes.includes(from)) s.votes.push(from);
      if (s.votes.length >= node.majority) becomeLeader(node);
    },
    AppendEntries(node, m, from) {
      const s = node.state;
      seeTerm(node, m.term);
      if (m.term < s.currentTerm) return node.send(from, { type: 'Appended', term: s.currentTerm, success: false });
      s.role = 'follower';
      s.leader = from;
      resetElectionTimer(node);
      if (termAt(s, m.prevLogIndex) !== m.prevLogTerm) {
        return node.send(from, { type: 'Appended', success: false, term: s.currentTerm });
      }
      m.entries.forEach((entry, i) => {
        const index = m.prevLogIndex + 1 + i;
        if (termAt(s, index) === entry.term) return;
        s.log.length = index - 1;
        s.log.push(entry);
      });
      if (m.entries.length > 0) node.persist();
      const matchIndex = m.prevLogIndex + m.entries.length;
      commit(node, Math.min(m.leaderCommit, matchIndex));
      node.send(from, { type: 'Appended', term: s.currentTerm, success: true, matchIndex });
    },
    Appended(node, m, from) {
      const s = node.state;
      seeTerm(node, m.term);
      if (s.role !== 'leader' || m.term !== s.currentTerm) return;
      if (m.success) {
        s.matchIndex[from] = Math.max(s.matchIndex[from], m.matchIndex);
        s.nextIndex[from] = s.matchIndex[from] + 1;
        advance(node);
      } else {
        s.nextIndex[from] = Math.max(1, s.nextIndex[from] - 1);
      }
    },
  },

  request(node, request) {
    const s = node.state;
    if (s.role !== 'leader') return node.redirect(request, s.leader);
    s.log.push({ term: s.currentTerm, request });
    node.persist();
    broadcast(node);
  },

  scenarios: {
    'An election': { plan: '' },
    'The leader crashes': { plan: '1s crash leader' },
    'A write and a read': { plan: '500ms request c1 put x 1 \n 800ms request c2 get x' },
  },
});

function resetElectionTimer(node) {
  node.setTimer('election', 150, 300);
}

function termAt(s, index) {
  return s.log[index - 1]?.term ?? 0;
}

function upToDate(s, m) {
  const last = termAt(s, s.log.length);
  return m.lastLogTerm > last || (m.lastLogTerm === last && m.lastLogIndex >= s.log.length);
}

function seeTerm(node, term) {
  const s = node.state;
  if (term <= s.currentTerm) return;
  if (s.role === 'leader') {
    node.cancelTimer('heartbeat');
    resetElectionTimer(node);
  }
  Object.assign(s, { currentTerm: term, votedFor: null, role: 'follower', leader: null });
  node.persist();
}

function campaign(node) {
  const s = node.state;
  Object.assign(s, {
    currentTerm: s.currentTerm + 1,
    role: 'candidate',
    votedFor: node.id,
    votes: [node.id],
    leader: null,
  });
  node.persist();
  resetElectionTimer(node);
  node.send(node.others, {
    type: 'RequestVote',
    term: s.currentTerm,
    lastLogIndex: s.log.length,
    lastLogTerm: termAt(s, s.log.length),
  });
}

function becomeLeader(node) {
  const s = node.state;
  s.role = 'leader';
  s.leader = node.id;
  for (const id of node.others) {
    s.nextIndex[id] = s.log.length + 1;
    s.matchIndex[id] = 0;
  }
  node.cancelTimer('election');
  broadcast(node);
  node.setTimer('heartbeat', 50);
}

function broadcast(node) {
  for (const id of node.others) replicate(node, id);
}

function replicate(node, id) {
  const s = node.state;
  const prevLogIndex = s.nextIndex[id] - 1;
  const entries = s.log.slice(prevLogIndex);
  node.send(id, {
    type: 'AppendEntries',
    term: s.currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(s, prevLogIndex),
    entries,
    leaderCommit: s.commitIndex,
  });
}

function advance(node) {
  const s = node.state;
  const matched = [s.log.length, ...node.others.map((id) => s.matchIndex[id])].sort((a, b) => b - a);
  const index = matched[node.majority - 1];
  if (termAt(s, index) === s.currentTerm) commit(node, index);
}

function commit(node, index) {
  const s = node.state;
  s.commitIndex = Math.max(index, s.commitIndex);
  while (s.lastApplied < s.commitIndex) {
    const entry = s.log[s.lastApplied++];
    if (!entry) throw new Error(`Index ${index} is committed, but the log ends at ${s.log.length}`);
    node.decide(s.lastApplied, entry.request);
    if (entry.request === null) continue;
    const [data, result] = keyValue.execute(s.data, entry.request.command);
    s.data = data;
    if (s.role === 'leader') node.reply(entry.request, result);
  }
}
