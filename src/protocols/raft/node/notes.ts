/**
 * Every note that a Raft server emits, with its parameters, its section in the dissertation and its related rule. The
 * parameters carry the actual terms and indices for the explanations.
 */
import type { NodeId } from '#model/protocol.ts';
import { notable, noteTable, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';

type Nodes = readonly NodeId[];

/** The types of parameters that are not numbers. */
type TermTypes = Record<'from' | 'to' | 'client' | 'asker' | 'candidate' | 'follower' | 'leader', NodeId> &
  Record<'voters' | 'learners' | 'votes' | 'refused' | 'heard' | 'holders' | 'nodes', Nodes> &
  Record<'role' | 'value' | 'why', string> &
  Record<'granted' | 'force' | 'keptLog', boolean> & { votedFor: NodeId | null; old: Nodes | null };

export const note = noteTable<TermTypes>();

/** The ends of the candidate's log and of the voter's own log. */
type LogEnd = 'lastLogTerm' | 'lastLogIndex';
type LogEnds = LogEnd | 'ownLastTerm' | 'ownLastIndex';
type Command = 'client' | 'session' | 'seq';
type MaybeTarget = { to: NodeId | null };
type MaybeLed = { leader: NodeId | null };

/** The notes that an embedded group can emit. Its membership is fixed and its rules are on. */
export const GROUP_NOTES = {
  // Elections
  restarted: note<'term' | 'votedFor' | 'lastIndex' | 'snapshotIndex'>('Raft §3.8', 'persist-vote'),
  'asks-for-pre-votes': note<'term' | 'voters' | LogEnd>('Raft §9.6', 'pre-vote'),
  'asks-for-votes': note<'term' | 'voters' | 'force' | LogEnd>('Raft §3.4'),
  'newer-term': note<'from' | 'term' | 'currentTerm' | 'role'>('Raft §3.3'),
  /** `earlier` is the other candidate that this server has already voted for in this term, if any. */
  'vote-granted': note<'candidate' | 'term' | LogEnds, { earlier?: NodeId }>('Raft §3.4', 'persist-vote'),
  'vote-refused-old-term': note<'candidate' | 'term' | 'currentTerm'>('Raft §3.3'),
  'vote-refused-already-voted': note<'candidate' | 'term' | 'votedFor'>('Raft §3.4', 'vote-once'),
  'vote-refused-log-behind': note<'candidate' | 'term' | LogEnds>('Raft §3.6.1', 'up-to-date'),
  'vote-ignored-leader-alive': note<'candidate' | 'term' | 'silence', MaybeLed>('Raft §4.2.3', 'stickiness'),
  'pre-vote-granted': note<'candidate' | 'term' | 'currentTerm'>('Raft §9.6', 'pre-vote'),
  'pre-vote-refused-old-term': note<'candidate' | 'term' | 'currentTerm'>('Raft §9.6'),
  'pre-vote-refused-already-voted': note<'candidate' | 'term' | 'votedFor'>('Raft §9.6'),
  'pre-vote-refused-standing': note<'candidate' | 'term'>('Raft §9.6', 'candidates-answer-pre-votes'),
  'pre-vote-refused-last-leader': note<'candidate' | 'term'>('Raft §9.6', 'pre-vote-for-last-leader'),
  'pre-vote-refused-log-behind': note<'candidate' | 'term' | LogEnds>('Raft §9.6', 'pre-vote-checks-log'),
  'pre-vote-refused-leader-alive': note<'candidate' | 'term' | 'silence', MaybeLed>('Raft §9.6', 'stickiness'),
  'vote-counted': note<'from' | 'term' | 'granted' | 'votes'>('Raft §3.4', 'count-each-vote-once'),
  'vote-not-counted': note<'from' | 'term' | 'currentTerm' | 'role'>('Raft §3.4', 'count-own-term-votes'),
  'pre-vote-won': note<'term' | 'votes'>('Raft §9.6', 'pre-vote'),
  'pre-vote-lost': note<'term' | 'refused'>('Raft §9.6', 'pre-vote'),
  'election-won': note<'term' | 'votes'>('Raft §3.4', 'majority-quorum'),
  'election-lost': note<'term' | 'refused'>('Raft §3.4', 'majority-quorum'),
  'steps-down-for-leader': note<'leader' | 'term' | 'role'>('Raft §3.4', 'keep-vote-on-step-down'),
  'steps-down-no-quorum': note<'term' | 'heard'>('Raft §6.2', 'check-quorum'),
  // Replication
  proposed: notable(note<'index' | 'term' | 'value', { client: NodeId | null }>('Raft §3.5')),
  'append-accepted': note<'from' | 'prevLogIndex' | 'entries' | 'matchIndex'>('Raft §3.5', 'prev-log-check'),
  'append-refused-old-term': note<'from' | 'term' | 'currentTerm'>('Raft §3.3', 'refuse-old-term'),
  'append-refused-too-short': note<'from' | 'prevLogIndex' | 'hintIndex' | 'hintTerm' | 'lastIndex'>('Raft §3.5'),
  'append-refused-conflict': note<'from' | 'prevLogIndex' | 'prevLogTerm' | 'ownTerm' | 'hintIndex' | 'hintTerm'>(
    'Raft §3.5',
    'prev-log-check',
  ),
  'log-truncated': notable(note<'from' | 'index' | 'ownTerm' | 'term' | 'removed'>('Raft §3.5', 'truncate-conflicts')),
  'backs-up': note<'follower' | 'nextIndex' | 'rejectedIndex' | 'hintIndex' | 'hintTerm'>('Raft §3.5'),
  'stale-refusal-ignored': note<'follower' | 'nextIndex' | 'rejectedIndex' | 'matchIndex'>(
    'Raft §3.5',
    'ignore-stale-refusals',
  ),
  'sends-again': note<'follower' | 'nextIndex' | 'lastIndex'>('Raft §3.5'),
  // Commitment. Here `from` is the first newly committed index.
  committed: note<'index' | 'term' | 'holders', { from: number }>('Raft §3.6.2', 'majority-quorum'),
  'commit-waits-for-own-term': notable(
    note<'index' | 'entryTerm' | 'currentTerm'>('Raft §3.6.2', 'current-term-commit'),
  ),
  'commit-learned': note<'leader' | 'index' | 'leaderCommit', { from: number }>('Raft §3.5', 'clamp-commit'),
  synced: note<'index'>('Raft §10.2.1'),
  // Snapshots
  'snapshot-taken': note<'index' | 'term' | 'dropped'>('Raft §5.1', 'snapshot-sessions'),
  'snapshot-sent': notable(note<'to' | 'index' | 'nextIndex'>('Raft §5.1')),
  'snapshot-installed': note<'from' | 'index' | 'term' | 'keptLog'>('Raft §5.1'),
  'snapshot-ignored': note<'from' | 'index' | 'commitIndex'>('Raft §5.1'),
  'snapshot-refused-old-term': note<'from' | 'term' | 'currentTerm'>('Raft §3.3'),
};

export const SERVER_NOTES = {
  ...GROUP_NOTES,
  // Emitted only when a rule is off
  'conflict-kept': notable(note<'from' | 'index' | 'ownTerm' | 'term'>('Raft §3.5', 'truncate-conflicts')),
  'committed-old-term': notable(
    note<'index' | 'entryTerm' | 'currentTerm' | 'holders', { from: number }>('Raft §3.6.2', 'current-term-commit'),
  ),
  'answered-before-sync': notable(note<'to' | 'index'>('Raft figure 3.1', 'fsync-before-ack')),
  // Clients and sessions
  redirected: note<'client', MaybeLed>('Raft §6.2'),
  'handed-on': note<'client' | 'leader'>('Raft §6.2'),
  'reply-relayed': note<'client' | 'from'>('Raft §6.2'),
  'refused-while-transferring': note<'client', MaybeTarget>('Raft §3.10'),
  'session-opened': note<'client' | 'session'>('Raft §6.3', 'session-table'),
  'session-reused': note<'client' | 'session'>('Raft §6.3'),
  'session-evicted': note<'client' | 'session' | 'limit'>('Raft §6.3'),
  'session-unknown': note<Command>('Raft §6.3'),
  'duplicate-answered': note<Command>('Raft §6.3', 'session-table'),
  'duplicate-skipped': notable(note<Command | 'index'>('Raft §6.3', 'session-table')),
  'duplicate-executed': notable(note<Command | 'index'>('Raft §6.3', 'session-table')),
  'admin-repeated': note<'client' | 'seq' | 'latest'>('Raft §6.3'),
  'admin-outcome-logged': note<'client' | 'seq'>('Raft §6.3'),
  // Reads
  'read-waits-for-own-term': notable(note<'asker' | 'termStart' | 'commitIndex'>('Raft §6.4', 'read-own-term')),
  'read-round-began': note<'asker' | 'index' | 'round'>('Raft §6.4', 'read-own-context'),
  'read-confirmed': note<'asker' | 'index' | 'round'>('Raft §6.4', 'read-round'),
  'read-unconfirmed': notable(note<'asker' | 'index'>('Raft §6.4', 'read-round')),
  'read-by-lease': note<'asker' | 'index' | 'until' | 'clock'>('Raft §6.4.1', 'lease-ends-on-transfer'),
  'lease-expired': notable(note<'asker' | 'clock', { until: number | null }>('Raft §6.4.1')),
  'read-local': note<'client' | 'index' | 'role'>('Raft §6.4'),
  'read-asks-leader': note<'client' | 'leader'>('Raft §6.4'),
  'read-waits-to-apply': note<'asker' | 'index' | 'lastApplied'>('Raft §6.4'),
  // Membership
  'timeout-ignored-not-a-voter': note<'term'>('Raft §4.2.2'),
  'steps-down-removed': note<'term' | 'index'>('Raft §4.2.2'),
  'catch-up-round': note<'nodes' | 'round' | 'goal'>('Raft §4.2.1'),
  'catch-up-failed': notable(note<'nodes' | 'round' | 'goal'>('Raft §4.2.1')),
  'config-in-force': notable(note<'index' | 'voters' | 'old' | 'learners'>('Raft §4.1')),
  'config-reverted': note<'index' | 'voters' | 'old' | 'learners'>('Raft §4.1'),
  'config-committed': note<'index' | 'voters' | 'old'>('Raft §4.3'),
  'config-refused': note<'client' | 'why'>('Raft §4.1'),
  'config-waits-pending': notable(note<'client' | 'pendingIndex' | 'commitIndex'>('Raft §4.1', 'one-config-at-a-time')),
  'config-waits-own-term': notable(
    note<'client' | 'termStart' | 'commitIndex'>('Raft §4.1, erratum of 2015', 'config-after-own-commit'),
  ),
  'forces-new-cluster': notable(note<'index' | 'term'>('Raft §4.1')),
  'ignores-old-cluster': note<'from'>('Raft §4.1'),
  // Leadership transfer and shutdown
  'stop-waits-for-successor': note<never, MaybeTarget>('Raft §3.10'),
  stopped: notable(note<never, { leader: NodeId | null; waited: boolean }>('Raft §3.10')),
  'transfer-began': notable(note<'to' | 'matchIndex' | 'lastIndex'>('Raft §3.10')),
  'seeks-successor': notable(note<'index'>('Raft §3.10')),
  'transfer-refused': note<'to' | 'why'>('Raft §3.10'),
  'transfer-told': note<'to' | 'lastIndex'>('Raft §3.10', 'lease-ends-on-transfer'),
  'transfer-aborted': notable(note<'term' | 'why', MaybeTarget>('Raft §3.10')),
  'timeout-now-obeyed': note<'from' | 'term'>('Raft §3.10', 'transfer-skips-pre-vote'),
  'timeout-now-asks-first': note<'from' | 'term'>('Raft §3.10', 'transfer-skips-pre-vote'),
  'timeout-now-ignored': note<'from' | 'term' | 'currentTerm'>('Raft §3.10'),
};

export type NoteParams = ParamsOf<typeof SERVER_NOTES>;
