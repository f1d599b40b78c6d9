/** ZAB: scenarios with a written guide: where each stops, what is said there, and what the reader may try. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const en: Guides = {
  'one-write': {
    stops: [
      {
        when: 'note better-vote n2',
        say: 'All look for a leader. Their histories are equal, so the highest name gets the votes.',
      },
      { when: 'note elected n3', say: 'All vote for n3. It will lead.' },
      { when: 'note broadcast-begins n3', say: 'First the histories are made equal. Only then are clients served.' },
      { when: 'note proposed n3', say: 'c1 writes x = 1. n3 proposes it to the others.', wait: 1 },
      {
        when: 'note committed n3',
        say: 'One other server has it on its disk. Two of three are enough: it is committed.',
      },
    ],
    tasks: [
      {
        ask: 'Cut the leader off, with client c1.',
        actions: [{ on: 'leader', text: 'Cut off', does: 'partition {on},c1 | {others},c2' }],
        solution: 'partition n3,c1 | n1,n2,c2',
        now: '{on} still thinks that it leads. The others wait for a sign of it.',
        stops: [
          { when: 'note gives-up-no-quorum n3', say: 'n3 hears from nobody, so it stops leading.', wait: 3 },
          { when: 'note broadcast-begins', say: 'The other two are a majority: {node} leads them.', wait: 2 },
        ],
      },
      {
        ask: 'Write on both sides. Which write will be done?',
        hint: 'Click one, then the other.',
        actions: [
          { on: 'alone', text: 'Write x = 2', does: 'request c1>{on} put x 2' },
          { on: 'leader', text: 'Write x = 3', does: 'request c2>{on} put x 3' },
        ],
        solution: 'request c1>n3 put x 2; request c2>n2 put x 3',
        now: 'Each write has to reach two disks.',
        stops: [
          {
            when: 'reply c2.1 ok',
            say: 'x = 3 is on two of three disks. n3 has no leader, so it does not answer.',
            wait: 1,
          },
        ],
      },
    ],
    end: {
      saw: ['The newest history leads.', 'Only the side with a majority can finish a write.'],
      next: [
        { text: 'Histories that differ', opens: 'zab/election' },
        { text: 'The same in Raft', opens: 'raft/first-election' },
      ],
    },
  },
  election: {
    question: {
      before: 1,
      ask: 'n2 has the longest log, n3 a newer epoch. Who will lead?',
      options: [
        { on: 'n2', comes: 'leads n2' },
        { on: 'n3', comes: 'leads n3' },
      ],
    },
    stops: [
      { when: 'note looks-for-leader n5', say: 'Five servers look for a leader. Each first votes for itself.' },
      { when: 'note better-vote n2', say: 'n2 changes its vote to n3: a newer epoch counts more than a longer log.' },
      { when: 'note elected n3', say: 'All now vote for n3. A majority would be enough.', wait: 3 },
      { when: 'note truncated n2', say: 'n2 drops two entries that its leader does not have.', wait: 1 },
      { when: 'note broadcast-begins n3', say: 'A majority has the same log as n3. Now clients are served.' },
    ],
    tasks: [
      {
        ask: 'Crash the leader.',
        hint: 'It wears the crown.',
        actions: [{ on: 'any', meant: 'leader', text: 'Crash', does: 'crash {on}' }],
        solution: 'crash n3',
        other: '{on} is down, and {leader} still leads. Now crash {leader}.',
        stops: [
          {
            when: 'note broadcast-begins',
            say: '{node} leads epoch 4. All logs were equal, so the highest name won.',
            wait: 4,
          },
        ],
      },
    ],
    end: {
      saw: [
        'The vote goes to the newest history, not to the fastest server.',
        'First the logs are made equal, then clients are served.',
      ],
      next: [
        { text: 'Without the epoch: data is lost', opens: 'zab/epoch-ignored' },
        { text: 'The same in Raft', opens: 'raft/first-election' },
      ],
    },
  },
  'no-quorum': {
    question: {
      before: 4,
      ask: 'Now c1 reads x from n3. What will it be told?',
      options: [
        { say: '1', comes: 'reply c1.2 ok 1' },
        { say: '2', comes: 'reply c1.2 ok 2' },
        { say: 'Nothing', comes: 'note not-serving n3' },
      ],
    },
    stops: [
      { when: 'cut n3>n1', say: 'The network breaks. n3 leads, and reaches nobody but its client c1.' },
      { when: 'note gives-up-no-quorum n3', say: 'n3 has heard from nobody for a while. It stops leading.', wait: 2 },
      { when: 'note broadcast-begins n2', say: 'n1 and n2 are a majority. They elect n2 and go on.' },
      { when: 'reply c2.1 ok', say: 'c2 writes x = 2 there.' },
      { when: 'note not-serving n3', say: 'n3 neither leads nor follows, so it does not answer.' },
    ],
    tasks: [
      {
        ask: 'Connect both sides again.',
        actions: [{ on: null, text: 'Reconnect', does: 'heal' }],
        solution: 'heal',
        stops: [
          { when: 'note serves n3', say: 'n3 follows n2, gets what it has missed, and serves clients again.', wait: 2 },
        ],
      },
    ],
    end: {
      saw: ['A leader without a majority stops by itself.', 'An old answer is worse than none.'],
      next: [
        { text: 'A leader that does not stop', opens: 'zab/no-quorum-stays' },
        { text: 'The same in Raft', opens: 'raft/cut-off-leader' },
      ],
    },
  },
  'stale-read': {
    question: {
      before: 1,
      ask: 'Now c2 reads x from n1. What will it be told?',
      options: [
        { say: '1', comes: 'reply c2.1 ok 1' },
        { say: '2', comes: 'reply c2.1 ok 2' },
      ],
    },
    stops: [
      { when: 'reply c1.2 ok', say: 'x was 1, and c1 has written 2. The write has not reached n1 yet.' },
      { when: 'reply c2.1 ok', say: 'n1 answers from what it has: 1. ZooKeeper permits that.' },
    ],
    tasks: [
      {
        ask: 'Read again, but let n1 first catch up with the leader.',
        actions: [{ on: null, text: 'Read x after a sync', does: 'request c2>n1 get x sync' }],
        solution: 'request c2>n1 get x sync',
        stops: [
          { when: 'reply c2.2 ok 2', say: 'n1 has waited for all that was committed before. Now it says 2.', wait: 3 },
        ],
      },
    ],
    end: {
      saw: [
        'Reads are fast, because any server answers them alone.',
        'Who needs the latest value asks for a sync first.',
      ],
      next: [
        { text: 'A sync that is skipped', opens: 'zab/sync-skipped' },
        { text: 'Reads in Raft', opens: 'raft/stale-read' },
      ],
    },
  },
  'epoch-ignored': {
    question: {
      before: 3,
      ask: 'n3 and n2 look for a leader. Will entry 1.2 survive?',
      options: [
        { say: 'Yes', comes: 'else' },
        { say: 'No', comes: 'broken LeaderLogCompleteness' },
      ],
    },
    stops: [
      { when: 'note elected n1', say: 'With the rule off, n1 wins by its longer history. n2 knew a newer epoch.' },
      { when: 'note broadcast-begins n1', say: 'Entry 1.2 is on two of three disks now. It is committed.' },
      { when: 'up n3', say: 'n1 has crashed. n3 is back, and has never heard of 1.2.', wait: 2 },
      {
        when: 'broken LeaderLogCompleteness',
        say: 'n3 wins, because its last number is larger. It lacks what was committed.',
        wait: 2,
      },
      { when: 'note snap-received n2', say: 'n2 takes the history of n3, and 1.2 is lost.' },
    ],
    tasks: [
      withRule(
        'vote-compares-epoch',
        { when: 'note elected n2', say: 'The newer epoch counts more: n2 leads.' },
        { when: 'note truncated n1', say: 'n1 drops 1.2. Nobody had been told that it was committed.' },
      ),
    ],
    end: {
      saw: ['A longer history is not a newer one.', 'Votes compare the epoch first, then the last entry.'],
      next: [
        { text: 'An election, vote by vote', opens: 'zab/election' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },

  sync: {
    question: {
      before: 2,
      ask: 'What will c2 be told?',
      options: [
        { say: '1', comes: 'reply c2.1 ok 1' },
        { say: '2', comes: 'reply c2.1 ok 2' },
      ],
    },
    stops: [
      { when: 'reply c1.2 ok', say: 'x was 1, and c1 has written 2. The write has not reached n1 yet.' },
      { when: 'asks c2.1', say: 'c2 reads x from n1, and wants a sync first.' },
      {
        when: 'note sync-flushed n3',
        say: 'n1 asks the leader. The answer takes the same way as the news, and arrives after it.',
      },
      { when: 'reply c2.1 ok 2', say: 'Now n1 has the news, and answers: 2.', wait: 2 },
    ],
    tasks: [],
    end: {
      saw: ['After a sync, a read is up to date. It takes a round to the leader.'],
      next: [
        { text: 'The same read without a sync', opens: 'zab/stale-read' },
        { text: 'A sync that does not ask the leader', opens: 'zab/sync-skipped' },
      ],
    },
  },
};

export const zabGuides: { readonly [language in Language]: Guides } = { en };
