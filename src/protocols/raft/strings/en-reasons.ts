/** Why Raft takes a step, where neither its note nor its round says so. */
import { defineStrings } from '#model/language.ts';

const en = {
  election:
    'Only a leader can add entries, and each term has at most one, so a server that wants to lead must win a new term.',
  logMatching:
    'A follower accepts entries only if its log matches the leader’s just before them, so the logs agree up to there.',
  commitIndex: 'Only the leader counts copies. Followers learn what is committed from its next AppendEntries.',
};

export const raftReasonStrings = defineStrings('raft-reasons', en);
