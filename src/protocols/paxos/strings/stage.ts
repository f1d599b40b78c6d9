/** The stage's texts for Paxos. */
import { defineStrings } from '#model/language.ts';

export const paxosStageStrings = defineStrings('paxos-stage', {
  roles: { proposer: 'proposer', acceptor: 'acceptor', learner: 'learner' },
  noVote: 'no vote yet',
  noValue: 'no value yet',
  voted: (value: string) => `voted ${value}`,
  proposes: (value: string) => `proposes ${value}`,
  chosen: (value: string) => `${value} is chosen`,
  promised: (ballot: string) => `promised ${ballot}`,
  backsOff: 'waiting to retry',
  backedOff: (times: number) => `backed off ${times === 1 ? 'once' : `${times} times`}`,
  forgot: (ballot: string) => `forgot ballot ${ballot}`,
  ignoredVote: (ballot: string) => `had voted in ${ballot}`,
  stalePromise: (acceptor: string) => `stale promise: ${acceptor}`,
  queried: 'learned by a query',
  ballot: (ballot: string) => `ballot ${ballot}`,
  promiseWithVote: (value: string) => `I accepted ${value}`,
  query: 'your vote?',
  propose: (value: string) => `propose ${value}`,
  read: 'read the value',
  got: (value: string) => `got ${value}`,
  gotNothing: 'nothing chosen',
});
