/** The English texts of Raft's guides to log replication, leader failure and split votes. */
import type { GuideTextTable } from '#model/guide-script.ts';

export const basicTexts = {
  replication: {
    question: { ask: 'The way to n5 is slow. Must n1 wait for it?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      proposed: 'c1 writes x = 1. n1, the leader, appends it to its log.',
      committed: 'Three of five have it on disk. That is enough: it is committed.',
      acknowledged: 'Only now c1 is told that it is done.',
      n5CatchesUp: 'n5 has it a little later. In the end all logs are equal.',
    },
    tasks: {
      crashTwo: {
        ask: 'Crash two servers, and write again.',
        button: 'Crash n4 and n5, and write',
        now: 'Three of five are left.',
        stops: { writeDone: 'Three of five are a majority, so it still works.' },
      },
      crashThird: {
        ask: 'Crash one more, and write again.',
        button: 'Crash n3, and write',
        now: 'Two of five are left.',
        stops: { n1StepsDown: 'Two are no majority. n1 cannot finish the write, and stops leading.' },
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
      ask: 'c1 does not know, and is about to write y = 2 to n1. Will the write be lost?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      firstWrite: 'n1 leads. x = 1 is committed.',
      leaderCrashes: 'n1 crashes.',
      asksForVotes: 'n3 has not heard from a leader for a while. It asks for votes in term 2.',
      electionWon: 'Three of five vote for n3. It leads, and has x = 1.',
      secondWrite: 'c1 got no answer, so it asked others, and found n3. y = 2 is committed.',
    },
    tasks: {
      restart: {
        ask: 'Bring n1 back.',
        button: 'Restart',
        now: 'n1 starts again. Its disk still says term 1.',
        stops: { n1CatchesUp: 'n1 hears of term 2. It follows n3, and gets what it has missed.' },
      },
    },
    saw: ['Whoever hears no leader asks for votes.', 'What was committed is in the log of every later leader.'],
    next: { splitVote: 'Two ask at the same moment', cutOffLeader: 'The leader is alive, but cut off' },
  },
  'split-vote': {
    question: { ask: 'Each has two votes of four. Who leads term 1?', options: { nobody: 'Nobody' } },
    stops: {
      twoCandidates: 'n1 and n2 ask for votes at the same moment, both for term 1.',
      votesSplit: 'n3 has voted for n1, and n4 for n2. Nobody may vote twice in a term.',
      electionLost: 'Two of four are no majority. Nobody leads term 1.',
      n3AsksForVotes: 'Each waits for a random time. n3 is first, and asks for votes in term 2.',
      electionWon: 'Nobody else asks this time. n3 has a majority, and leads.',
    },
    tasks: {
      crashLeader: {
        ask: 'Crash the leader.',
        button: 'Crash',
        other: '{on} is down, and {leader} still leads. Now crash {leader}.',
        never: 'Two servers of four are no majority, so nobody can lead.',
        stops: { electionWon: '{node} leads. It needed all three votes: a majority of four is three.' },
      },
    },
    saw: [
      'If votes are split, nobody leads that term, and nothing breaks.',
      'Random times make it unlikely that this goes on.',
    ],
    next: { disruptiveServer: 'A server that disturbs elections', paxosDuel: 'Two proposers in Paxos' },
  },
} satisfies GuideTextTable;
