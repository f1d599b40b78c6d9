/** Raft's guides to log replication, leader failure and split votes. */
import type { GuideScripts } from '#model/story/guide-script.ts';
import type { basicTexts } from '#protocols/raft/strings/en-guides-basics.ts';

export const basicScripts: GuideScripts<typeof basicTexts> = {
  replication: {
    question: {
      before: 'committed',
      options: { yes: 'note append-accepted n5 matchIndex=3', no: 'note committed n1 index=3' },
    },
    stops: {
      proposed: 'note proposed n1 index=3',
      committed: 'note committed n1 index=3',
      acknowledged: 'reply c1.1 ok',
      n5CatchesUp: 'note append-accepted n5 matchIndex=3',
    },
    tasks: {
      crashTwo: { does: 'crash n4; crash n5; request c1>n1 put z 9', stops: { writeDone: 'reply c1.4 ok' } },
      crashThird: {
        does: 'crash n3; request c1>n1 put z 10',
        stops: { n1StepsDown: 'note steps-down-no-quorum n1' },
      },
    },
    next: { leaderCrash: 'raft/leader-crash', figure8Broken: 'raft/figure-8-broken' },
  },
  'leader-crash': {
    question: { before: 'asksForVotes', options: { yes: 'else', no: 'reply c1.2 ok' } },
    stops: {
      firstWrite: 'reply c1.1 ok',
      leaderCrashes: 'down n1',
      asksForVotes: 'note asks-for-votes n3',
      electionWon: 'note election-won n3',
      secondWrite: 'reply c1.2 ok',
    },
    tasks: {
      restart: {
        on: 'n1',
        does: 'restart {on}',
        solution: 'restart n1',
        stops: { n1CatchesUp: 'note append-accepted n1' },
      },
    },
    next: { splitVote: 'raft/split-vote', cutOffLeader: 'raft/minority-leader' },
  },
  'split-vote': {
    question: { before: 'electionLost', options: { n1: 'leads n1', n2: 'leads n2', nobody: 'else' } },
    stops: {
      twoCandidates: 'note asks-for-votes n2',
      votesSplit: 'note vote-granted n4',
      electionLost: 'note vote-refused-already-voted n3',
      n3AsksForVotes: 'note asks-for-votes n3',
      electionWon: 'note election-won n3',
    },
    tasks: {
      crashLeader: {
        on: 'any',
        meant: 'leader',
        does: 'crash {on}',
        solution: 'crash n3',
        stops: { electionWon: 'note election-won' },
      },
    },
    next: { disruptiveServer: 'raft/disruptive-server', paxosDuel: 'paxos/duel' },
  },
};
