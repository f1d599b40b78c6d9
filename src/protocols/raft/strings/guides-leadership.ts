/** Guides for Raft's scenarios about who may lead: pre-votes, leases, leadership transfer. In English. */
import type { Guides } from '#model/guide.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const ALL_RULES = { text: 'All rules, and what breaks without them', opens: '#rules' };

export const leadershipGuides: Guides = {
  'disruptive-server': {
    question: {
      before: 3,
      ask: 'What will n1 do?',
      options: [
        { say: 'Go on leading', comes: 'else' },
        { say: 'Stop leading', comes: 'note newer-term n1' },
      ],
    },
    stops: [
      { when: 'cut n5>n1', say: 'The network breaks. n5 is alone; the other four still have their leader, n1.' },
      {
        when: 'note asks-for-votes n5 term=4',
        say: 'n5 hears no leader. It keeps asking for votes, and raises its term each time.',
        wait: 2,
      },
      { when: 'mend n5>n1', say: 'The network is repaired. n5 has a higher term than all others.', wait: 2 },
      {
        when: 'broken NoNeedlessElection',
        say: 'n1 sees the higher term, and has to stop leading. Nothing was wrong with it.',
      },
    ],
    tasks: [
      withRule(
        'pre-vote',
        {
          when: 'note asks-for-pre-votes n5',
          say: 'This time n5 first asks whether it could win. Nobody answers, so its term stays.',
          wait: 2,
        },
        { when: 'mend n5>n1', say: 'The network is repaired. All are still in the same term.', wait: 2 },
        { when: 'event 450', say: 'n5 follows n1 again, and n1 still leads.', wait: 1 },
      ),
    ],
    end: {
      saw: [
        'One server that was cut off can stop a healthy leader.',
        'With a pre-vote it first asks, and raises its term only if it could win.',
      ],
      next: [{ text: 'Pre-votes that block each other', opens: 'raft/pre-vote-standoff' }, ALL_RULES],
    },
  },

  'pre-vote-standoff': {
    question: {
      before: 2,
      ask: 'Will n3 become leader?',
      options: [
        { say: 'Yes', comes: 'leads n3' },
        { say: 'No', comes: 'else' },
      ],
    },
    stops: [
      {
        when: 'note pre-vote-refused-log-behind n3',
        say: 'n1 is down. n2 wants to lead, but lacks an entry that n3 has. n3 refuses.',
        wait: 1,
      },
      { when: 'note asks-for-pre-votes n3', say: 'Now n3 wants to lead. It has every entry, and asks n2.' },
      {
        when: 'note pre-vote-refused-standing n2',
        say: 'n2 still wants to lead itself. With the rule off, it therefore refuses everybody.',
      },
      {
        when: 'broken LeaderInTime',
        say: 'They refuse each other again and again. Two of three are up, and nobody leads.',
        wait: 3,
      },
    ],
    tasks: [
      withRule(
        'candidates-answer-pre-votes',
        { when: 'note pre-vote-granted n2', say: 'This time n2 looks at the log of n3, and says yes.' },
        { when: 'leads n3', say: 'n3 leads.' },
      ),
    ],
    end: {
      saw: ['Who cannot win must not stand in the way of who can.'],
      next: [{ text: 'A server that deposes a leader', opens: 'raft/disruptive-server' }, ALL_RULES],
    },
  },

  lease: {
    question: {
      before: 5,
      ask: 'What will n1 answer?',
      options: [
        { say: '1', comes: 'reply c1.4 ok 1' },
        { say: 'Nothing', comes: 'note redirected n1' },
      ],
    },
    stops: [
      { when: 'reply c1.2 ok 1', say: 'n1 answers a read without asking anybody: it holds a lease.', wait: 1 },
      { when: 'cut n1>n2', say: 'The network breaks. n1 can reach only c1.' },
      {
        when: 'reply c1.3 ok 1',
        say: 'n1 still answers. Its lease has not ended, so nobody else can lead yet.',
      },
      { when: 'note election-won n3', say: 'The lease has ended. Only now do the others elect n3.', wait: 2 },
      { when: 'asks c1.4', say: 'n3 has committed x = 2. Now c1 reads x from n1 again.' },
      { when: 'note redirected n1', say: 'Its lease is over, so n1 does not answer. c1 has to ask somebody else.' },
    ],
    tasks: [
      {
        ask: 'Connect both sides again.',
        actions: [{ on: null, text: 'Reconnect', does: 'heal' }],
        solution: 'heal',
        stops: [{ when: 'reply c1.4 ok 2', say: 'c1 has found the new leader, and reads 2.', wait: 2 }],
      },
    ],
    end: {
      saw: [
        'During a lease the others elect nobody. So the leader may answer reads alone.',
        'When it ends, the leader has to ask again.',
      ],
      next: [
        { text: 'A lease with a slow clock', opens: 'raft/lease-clock-skew' },
        { text: 'Reads without a lease or a check', opens: 'raft/stale-read' },
      ],
    },
  },

  'lease-clock-skew': {
    question: {
      before: 3,
      ask: 'Now c1 reads x from n1. What will it be told?',
      options: [
        { say: '1', comes: 'reply c1.2 ok 1' },
        { say: '2', comes: 'reply c1.2 ok 2' },
        { say: 'Nothing', comes: 'else' },
      ],
    },
    stops: [
      {
        when: 'does clock n1 rate 0.25',
        say: 'n1 holds a lease. It can reach only c1, and its clock now runs at a quarter of its speed.',
      },
      {
        when: 'note election-won n2',
        say: 'By the clocks of the others the lease has ended. They elect n2.',
        wait: 2,
      },
      { when: 'reply c2.1 ok', say: 'c2 has written x = 2. A majority has it.' },
      { when: 'broken Lease', say: 'By its own clock, n1 still has its lease. So it answers from what it has.' },
      { when: 'reply c1.2 ok 1', say: 'c1 reads 1. That is out of date.' },
    ],
    tasks: [
      {
        ask: 'Read again, but let n1 first ask whether it still leads.',
        actions: [{ on: null, text: 'Read x with a check', does: 'request c1>n1 get x read-index' }],
        solution: 'request c1>n1 get x read-index',
        stops: [
          {
            when: 'note read-round-began n1',
            say: 'n1 asks the others, and no majority answers. So it tells c1 nothing.',
          },
        ],
      },
    ],
    end: {
      saw: ['A lease is only as good as the clocks.', 'Asking a majority takes a round, and needs no clock.'],
      next: [
        { text: 'A pause after the lease check', opens: 'raft/lease-pause' },
        { text: 'The same read without a lease', opens: 'raft/stale-read' },
      ],
    },
  },

  'leadership-transfer': {
    question: {
      before: 1,
      ask: 'Will n3 wait for its election timeout?',
      options: [
        { say: 'Yes', comes: 'note asks-for-pre-votes n3' },
        { say: 'No', comes: 'note timeout-now-obeyed n3' },
      ],
    },
    stops: [
      { when: 'asks c1.2', say: 'n1 leads. An operator wants n3 to lead instead.' },
      {
        when: 'note timeout-now-obeyed n3',
        say: 'n3 has every entry of n1. So n1 tells it to start an election at once.',
      },
      { when: 'note election-won n3', say: 'One round of votes later, n3 leads.' },
      { when: 'reply c1.3 ok', say: 'c1 has written y = 2 through n3.', wait: 1 },
    ],
    tasks: [
      {
        ask: 'Let n2 lead.',
        actions: [{ on: null, text: 'Transfer to n2', does: 'request c1 transfer n2' }],
        solution: 'request c1 transfer n2',
        stops: [{ when: 'leads n2', say: 'n2 leads. No server had to wait for a timeout.' }],
      },
    ],
    end: {
      saw: ['Who hands over before a restart spares its clients an election timeout.'],
      next: [
        { text: 'A leader that hands over, then stops', opens: 'raft/leader-leaves' },
        { text: 'A transfer that fails', opens: 'raft/leader-leaves-in-vain' },
      ],
    },
  },
};
