/** The stage's texts for two-phase commit. */
import { defineStrings } from '#model/language.ts';

export const twoPhaseStageStrings = defineStrings('two-phase-stage', {
  manually: 'by an operator',
  votedNo: 'voted no',
  counted: (voters: readonly string[]) => `yes from ${voters.join(', ')}`,
  damage: 'wrong guess',
  begunAgain: 'same id, second time',
  noWork: 'nothing to commit',
  voteLost: 'no record of its yes',
  forgotten: 'has forgotten it',
  /** About 18 characters fit beside a server. */
  notes: {
    forgotAbort: 'lost abort in crash',
    repliedFromLog: 'replied abort early',
    ignoredPromise: 'took a lower ballot',
    sentAbort: (peers: readonly string[]) => `sent abort to ${peers.join(', ')}`,
    needsNoAcks: 'needs no ACKs',
    gotAllAcks: 'got all ACKs',
  },
  /** The messages of Paxos Commit. */
  prepare: 'promise?',
  promise: 'I promise',
  accept: { commit: 'accept all yes?', abort: 'accept a no?' },
  accepted: 'accepted',
});
