/** The stage's texts for Multi-Paxos. */
import { defineStrings } from '#model/language.ts';

export const multiPaxosStageStrings = defineStrings('multi-paxos-stage', {
  candidate: 'candidate',
  prepare: 'promise?',
  promise: 'I promise',
  voted: 'voted',
  decided: 'decided',
  noOp: 'no-op',
  catchUp: 'what did I miss?',
});
