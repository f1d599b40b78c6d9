/** Fixes to Raft that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const RAFT_CORRECTIONS = {
  'restart-reads-when-elected': {
    since: 8,
    protects: ['ReadSafety'],
    text: 'A new Raft leader starts again on the reads that it received as a follower, so that it cannot serve them before it has applied every committed entry.',
  },
  'log-admin-outcomes': {
    since: 8,
    protects: ['ExactlyOnce'],
    text: 'Raft records the outcome of each membership change and leadership transfer in the log, so that a late copy of the request is not executed.',
  },
  'hold-changes-during-transfer': {
    since: 8,
    text: 'A Raft leader appends no configuration while its successor is taking over, so that the successor’s log is up to date in the election.',
  },
  'count-voters-once': {
    since: 8,
    text: 'A Raft server that is named twice in the voters or learners counts once.',
  },
  'limit-append-bursts': {
    since: 8,
    text: 'A Raft leader spreads a long catch-up over several steps.',
  },
  'drop-abandoned-reads': {
    since: 8,
    text: 'A Raft leader drops a pending read when the same client sends a later one.',
  },
  'probe-only-after-progress': {
    since: 9,
    text: 'A Raft leader does not repeat a rejected probe at once if it cannot back up, as when the follower has lost its disk.',
  },
  'await-snapshot-reply': {
    since: 9,
    text: 'A Raft leader does not take a reply to an earlier message for the reply to its snapshot, and so does not send the snapshot again.',
  },
  'reject-term-without-index': {
    since: 9,
    text: 'A Raft follower names no index when it rejects a message from an old term, so a re-elected leader does not take that for a log mismatch.',
  },
  'log-transfer-first': {
    since: 9,
    text: 'A Raft leader commits a client’s request for a transfer before it sends TimeoutNow, and appends no outcome afterwards, so the transfer runs at most once and does not spoil its own election.',
  },
  'require-fresh-acknowledgement': {
    since: 9,
    text: 'A Raft leader chooses a successor or promotes a learner only after that server has acknowledged a new entry, so it does not pick one that is down.',
  },
  'reply-through-forwarder': {
    since: 9,
    text: 'A Raft server replies to a forwarded request through the follower that forwarded it.',
  },
  'reuse-unused-session': {
    since: 9,
    text: 'A Raft leader answers a repeated registration with the session that it has already opened, so that retries do not evict the sessions in use.',
  },
  'log-unknown-server': {
    since: 16,
    protects: ['ExactlyOnce'],
    text: 'A Raft leader logs its refusal to add a server that does not exist, so that a late copy of the request does not add it once it has started.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof RAFT_CORRECTIONS>();

/**
 * Rules that were added in format 2 of links and files. Runs saved earlier replay without them. The sharded store's
 * groups also omit them, because they use neither lease reads nor membership changes.
 */
export const LATER_RULES = ['stickiness-across-terms', 'timer-for-new-voters'] as const;
