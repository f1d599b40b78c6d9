/** Why Raft takes a step, where neither its note nor its round says so. */
import { defineStrings } from '#model/language.ts';

const en = {
  election:
    'A leader’s heartbeats reset the election timer. Each term has at most one leader, so a candidate must win a new term.',
  logMatching:
    'A follower accepts entries only if its log matches the leader’s just before them, so the logs agree up to there.',
  commitIndex: 'Only the leader counts copies. Followers learn what is committed from its next AppendEntries.',
};

export const raftReasonStrings = defineStrings('raft-reasons', en);
