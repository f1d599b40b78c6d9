/** The stage's texts for Raft. */
import { quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  removed: 'removed',
  /** “pre-candidate” does not fit in most circles. */
  preVoting: 'pre-voting',
  noOp: 'no-op',
  confirmed: 'confirmed',
  placeholder: (index: number) => `entry ${index}`,
  preVote: 'would you vote?',
  takeOver: 'take over',
  readIndex: 'commit index?',
  index: (index: number) => `index ${index}`,
  /** About 18 characters fit beside a server. */
  notes: {
    transfer: (to: string) => `transferring to ${to}`,
    readReplies: (count: number) => `read: ${quantity(count, 'reply', 'replies')}`,
    cutShort: (index: number) => `message ended at ${index}`,
    noTimer: 'no election timer',
    timerNotReset: 'timer not reset',
    forgotVote: 'forgot its vote',
    votedTwice: (first: string, second: string) => `voted for ${first} and ${second}`,
    votedFor: (candidate: string) => `voted for ${candidate}`,
    gotVotes: (count: number, of: number) => `got ${count} of ${of} votes`,
    formerLeader: 'no longer leader',
    lostQuorum: 'lost its quorum',
    formerTerm: (term: number) => `was in term ${term}`,
    voters: (ids: readonly string[]) => (ids.length > 3 ? `counts ${ids.length} voters` : `voters: ${ids.join(', ')}`),
  },
};

export type RaftStageStrings = typeof en;

export const raftStageStrings = defineStrings('raft-stage', en);
