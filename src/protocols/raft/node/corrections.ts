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
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof RAFT_CORRECTIONS>();

/**
 * Rules that were added in format 2 of links and files. Runs saved earlier replay without them. The sharded store's
 * groups also omit them, because they use neither lease reads nor membership changes.
 */
export const LATER_RULES = ['stickiness-across-terms', 'timer-for-new-voters'] as const;
