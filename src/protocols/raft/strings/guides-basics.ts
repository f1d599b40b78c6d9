/** Guides for what Raft does every day: it copies entries, replaces a leader, and repeats an election. In English. */
import type { Guides } from '#model/guide.ts';

export const basicGuides: Guides = {
  replication: {
    question: {
      before: 1,
      ask: 'The way to n5 is slow. Must n1 wait for it?',
      options: [
        { say: 'Yes', comes: 'note append-accepted n5 matchIndex=3' },
        { say: 'No', comes: 'note committed n1 index=3' },
      ],
    },
    stops: [
      { when: 'note proposed n1 index=3', say: 'c1 writes x = 1. n1, the leader, appends it to its log.' },
      { when: 'note committed n1 index=3', say: 'Three of five have it on disk. That is enough: it is committed.' },
      { when: 'reply c1.1 ok', say: 'Only now c1 is told that it is done.' },
      { when: 'note append-accepted n5 matchIndex=3', say: 'n5 has it a little later. In the end all logs are equal.' },
    ],
    tasks: [
      {
        ask: 'Crash two servers, and write again.',
        actions: [{ on: null, text: 'Crash n4 and n5, and write', does: 'crash n4; crash n5; request c1>n1 put z 9' }],
        solution: 'crash n4; crash n5; request c1>n1 put z 9',
        now: 'Three of five are left.',
        stops: [{ when: 'reply c1.4 ok', say: 'Three of five are a majority, so it still works.' }],
      },
      {
        ask: 'Crash one more, and write again.',
        actions: [{ on: null, text: 'Crash n3, and write', does: 'crash n3; request c1>n1 put z 10' }],
        solution: 'crash n3; request c1>n1 put z 10',
        now: 'Two of five are left.',
        stops: [
          {
            when: 'note steps-down-no-quorum n1',
            say: 'Two are no majority. n1 cannot finish the write, and stops leading.',
            wait: 3,
          },
        ],
      },
    ],
    end: {
      saw: [
        'An entry is committed when a majority has it on disk.',
        'Slow or crashed servers do not matter, as long as they are a minority.',
      ],
      next: [
        { text: 'The leader crashes', opens: 'raft/leader-crash' },
        { text: 'On a majority, but not committed', opens: 'raft/figure-8-broken' },
      ],
    },
  },

  'leader-crash': {
    question: {
      before: 2,
      ask: 'c1 does not know, and is about to write y = 2 to n1. Will the write be lost?',
      options: [
        { say: 'Yes', comes: 'else' },
        { say: 'No', comes: 'reply c1.2 ok' },
      ],
    },
    stops: [
      { when: 'reply c1.1 ok', say: 'n1 leads. x = 1 is committed.' },
      { when: 'down n1', say: 'n1 crashes.' },
      {
        when: 'note asks-for-votes n3',
        say: 'n3 has not heard from a leader for a while. It asks for votes in term 2.',
        wait: 2,
      },
      { when: 'note election-won n3', say: 'Three of five vote for n3. It leads, and has x = 1.' },
      {
        when: 'reply c1.2 ok',
        say: 'c1 got no answer, so it asked others, and found n3. y = 2 is committed.',
        wait: 2,
      },
    ],
    tasks: [
      {
        ask: 'Bring n1 back.',
        actions: [{ on: 'n1', text: 'Restart', does: 'restart {on}' }],
        solution: 'restart n1',
        now: 'n1 starts again. Its disk still says term 1.',
        stops: [
          {
            when: 'note append-accepted n1',
            say: 'n1 hears of term 2. It follows n3, and gets what it has missed.',
            wait: 2,
          },
        ],
      },
    ],
    end: {
      saw: ['Whoever hears no leader asks for votes.', 'What was committed is in the log of every later leader.'],
      next: [
        { text: 'Two ask at the same moment', opens: 'raft/split-vote' },
        { text: 'The leader is alive, but cut off', opens: 'raft/cut-off-leader' },
      ],
    },
  },

  'split-vote': {
    question: {
      before: 2,
      ask: 'Each has two votes of four. Who leads term 1?',
      options: [
        { on: 'n1', comes: 'leads n1' },
        { on: 'n2', comes: 'leads n2' },
        { say: 'Nobody', comes: 'else' },
      ],
    },
    stops: [
      { when: 'note asks-for-votes n2', say: 'n1 and n2 ask for votes at the same moment, both for term 1.' },
      { when: 'note vote-granted n4', say: 'n3 has voted for n1, and n4 for n2. Nobody may vote twice in a term.' },
      { when: 'note election-lost n2', say: 'Two of four are no majority. Nobody leads term 1.' },
      {
        when: 'note asks-for-votes n3',
        say: 'Each waits for a random time. n3 is first, and asks for votes in term 2.',
        wait: 3,
      },
      { when: 'note election-won n3', say: 'Nobody else asks this time. n3 has a majority, and leads.' },
    ],
    tasks: [
      {
        ask: 'Crash the leader.',
        actions: [{ on: 'any', meant: 'leader', text: 'Crash', does: 'crash {on}' }],
        solution: 'crash n3',
        other: '{on} is down, and {leader} still leads. Now crash {leader}.',
        never: 'Two servers of four are no majority, so nobody can lead.',
        stops: [
          {
            when: 'note election-won',
            say: '{node} leads. It needed all three votes: a majority of four is three.',
            wait: 4,
          },
        ],
      },
    ],
    end: {
      saw: [
        'If votes are split, nobody leads that term, and nothing breaks.',
        'Random times make it unlikely that this goes on.',
      ],
      next: [
        { text: 'A server that disturbs elections', opens: 'raft/disruptive-server' },
        { text: 'Two proposers in Paxos', opens: 'paxos/duel' },
      ],
    },
  },
};
