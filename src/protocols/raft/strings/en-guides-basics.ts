/** The English texts of Raft's guides to log replication, leader failure and split votes. */
import type { GuideTextTable } from '#model/story/guide-script.ts';

export const basicTexts = {
  replication: {
    question: { ask: 'The link to n5 is slow. Does n1 have to wait for it?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      proposed: 'c1 writes x = 1. n1, the leader, appends it to its log.',
      committed: 'Three of five servers have it on disk. That is a majority, so it is committed.',
      acknowledged: 'Only now is the write acknowledged to c1.',
      n5CatchesUp: 'n5 gets it a little later. In the end, all logs are identical.',
    },
    tasks: {
      crashTwo: {
        ask: 'Crash two servers, and write again.',
        button: 'Crash n4 and n5, and write',
        now: 'Three of five servers are left.',
        stops: { writeDone: 'Three of five is a majority, so the write succeeds.' },
      },
      crashThird: {
        ask: 'Crash one more, and write again.',
        button: 'Crash n3, and write',
        now: 'Two of five servers are left.',
        stops: { n1StepsDown: 'Two of five is not a majority. n1 cannot commit the write, and steps down.' },
      },
    },
    saw: [
      'An entry is committed when a majority has it on disk.',
      'Slow or crashed servers do not matter, as long as they are a minority.',
    ],
    next: { leaderCrash: 'The leader crashes', figure8Broken: 'On a majority, but not committed' },
  },
  'leader-crash': {
    question: {
      ask: 'c1 has not noticed, and is about to send y = 2 to n1. Will the write be lost?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      firstWrite: 'n1 is the leader, and x = 1 is committed.',
      leaderCrashes: 'n1 crashes.',
      asksForVotes: 'n3 has not heard from a leader for a while. It asks for votes in term 2.',
      electionWon: 'Three of five vote for n3. It becomes the leader, and it has x = 1.',
      secondWrite: 'c1 got no reply, so it tried other servers and found n3. y = 2 is committed.',
    },
    tasks: {
      restart: {
        ask: 'Bring n1 back.',
        button: 'Restart',
        now: 'n1 restarts. Its disk still says term 1.',
        stops: { n1CatchesUp: 'n1 learns about term 2. It follows n3 and catches up.' },
      },
    },
    saw: [
      'A server that stops hearing from the leader starts an election.',
      'Every later leader has all committed entries.',
    ],
    next: { splitVote: 'Two candidates at once', cutOffLeader: 'The leader is alive, but cut off' },
  },
  'split-vote': {
    question: { ask: 'Each candidate has two of the four votes. Who wins term 1?', options: { nobody: 'Nobody' } },
    stops: {
      twoCandidates: 'n1 and n2 ask for votes at the same moment, both for term 1.',
      votesSplit: 'n3 has voted for n1, and n4 for n2. A server may vote only once per term.',
      electionLost: 'Two of four is not a majority, so term 1 has no leader.',
      n3AsksForVotes: 'Each server waits a random time. n3 times out first and asks for votes in term 2.',
      electionWon: 'This time there is no rival. n3 wins a majority and becomes the leader.',
    },
    tasks: {
      crashLeader: {
        ask: 'Crash the leader.',
        button: 'Crash',
        other: '{on} is down, but {leader} is still the leader. Now crash {leader}.',
        never: 'Two of four servers are not a majority, so no leader can be elected.',
        stops: { electionWon: '{node} is the leader. It needed all three votes, because a majority of four is three.' },
      },
    },
    saw: [
      'A split vote leaves the term without a leader, but does no harm.',
      'Random timeouts make repeated split votes unlikely.',
    ],
    next: { disruptiveServer: 'A server that disrupts the cluster', paxosDuel: 'Two proposers in Paxos' },
  },
} satisfies GuideTextTable;
