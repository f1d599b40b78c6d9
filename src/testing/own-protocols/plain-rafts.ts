/** Two correct Rafts and seven mistaken ones, as edits to a Raft that is not derived from the track's solution. */
import plainRaft from '#protocols/own/track/testdata/plain-raft.txt?raw';
import { editSource, type Edit } from './raft-variations.ts';

interface PlainRaft {
  readonly name: string;
  /** The rule that the diagnosis must name, or null if the Raft is correct. */
  readonly cause: string | null;
  readonly source: string;
}

function raft(name: string, cause: string | null, edits: readonly Edit[]): PlainRaft {
  return { name, cause, source: editSource(plainRaft, edits) };
}

const ON_HEARTBEAT = 's.leader = from; resetElectionTimer(node);';
const addState = (fields: string): Edit => ['matchIndex: {},', `$& ${fields},`];

export const PLAIN_RAFTS: readonly PlainRaft[] = [
  raft('ignores candidates while it has a leader', null, [
    addState('heardAt: -1000'),
    [ON_HEARTBEAT, '$& s.heardAt = Date.now();'],
    ['RequestVote(node, m, from) {', '$& if (Date.now() - node.state.heardAt < 150) return;'],
  ]),
  raft('uses pre-vote', null, [
    addState('pre: null, heardAt: -1000'),
    [ON_HEARTBEAT, '$& s.pre = null; s.heardAt = Date.now();'],
    [
      'election: campaign,',
      `election(node) {
        const s = node.state;
        s.pre = [node.id];
        s.leader = null;
        resetElectionTimer(node);
        node.send(node.others, {
          type: 'PreVote', term: s.currentTerm + 1, lastLogIndex: s.log.length, lastLogTerm: termAt(s, s.log.length),
        });
      },`,
    ],
    [
      'messages: {',
      `$& PreVote(node, m, from) {
        const s = node.state;
        node.send(from, {
          type: 'PreVoted', asked: m.term, term: s.currentTerm,
          granted: m.term > s.currentTerm && upToDate(s, m) && s.role !== 'leader' && Date.now() - s.heardAt >= 150,
        });
      },
      PreVoted(node, m, from) {
        const s = node.state;
        seeTerm(node, m.term);
        if (!s.pre || s.role === 'leader' || !m.granted || m.asked !== s.currentTerm + 1 || s.pre.includes(from)) return;
        s.pre.push(from);
        if (s.pre.length >= node.majority) {
          s.pre = null;
          campaign(node);
        }
      },`,
    ],
  ]),
  raft('redirects pending requests', 'redirectedPending', [
    [
      "node.cancelTimer('heartbeat');",
      '$& for (const e of s.log.slice(s.commitIndex)) if (e.term === s.currentTerm) node.redirect(e.request, null);',
    ],
  ]),
  raft('commits on half of an even cluster', 'tooFewCopies', [
    ['matched[node.majority - 1]', 'matched[Math.floor((matched.length - 1) / 2)]'],
  ]),
  raft('restarts its timer only on a match', 'heartbeatWithoutRestart', [
    [ON_HEARTBEAT, 's.leader = from;'],
    ['m.entries.forEach(', 'resetElectionTimer(node); $&'],
  ]),
  raft('restarts its timer for an old leader', 'restartForOldLeader', [
    ['if (m.term < s.currentTerm)', "if (s.role !== 'leader') resetElectionTimer(node); $&"],
  ]),
  raft('stays a candidate despite a leader', 'stayedCandidate', [
    ["s.role = 'follower';", "if (s.role === 'candidate') return;"],
  ]),
  raft('commits past the matching entries', 'committedUnmatched', [
    ['return; broadcast(node);', 'return; for (const id of node.others) replicate(node, id, true);'],
    ['Math.min(m.leaderCommit, matchIndex)', 'Math.min(m.leaderCommit, s.log.length)'],
    ['advance(node);', '$& if (s.nextIndex[from] <= s.log.length) replicate(node, from);'],
    ['function replicate(node, id', '$&, empty'],
    ['s.log.slice(prevLogIndex)', 'empty ? [] : $&'],
  ]),
  raft('reads before its no-op is committed', 'readTooEarly', [
    addState('round: 0, acked: {}, reads: []'),
    ['success: false,', '$& round: m.round,'],
    ['success: true,', '$& round: m.round,'],
    ['leaderCommit: s.commitIndex', 'round: s.round, $&'],
    ['if (m.success) {', 's.acked[from] = Math.max(s.acked[from] ?? 0, m.round ?? 0); serve(node); $&'],
    [
      'node.redirect(request, s.leader);',
      `$& if (request.command.op === 'get') {
        s.reads.push({ request, round: ++s.round });
        broadcast(node);
        return serve(node);
      }`,
    ],
    ['s.leader = node.id;', '$& s.reads = []; s.acked = {};'],
    ["node.cancelTimer('election');", '$& s.log.push({ term: s.currentTerm, request: null }); node.persist();'],
    [
      'function advance(',
      `function serve(node) {
        const s = node.state;
        s.reads = s.reads.filter((r) => {
          if (1 + node.others.filter((id) => s.acked[id] >= r.round).length < node.majority) return true;
          node.reply(r.request, keyValue.execute(s.data, r.request.command)[1]);
          return false;
        });
      }
      $&`,
    ],
  ]),
];
