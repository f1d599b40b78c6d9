/** Guides for Raft's scenarios in which servers join and leave. In English. */
import type { Guides } from '#model/guide.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

export const memberGuides: Guides = {
  'single-server-change': {
    question: {
      before: 3,
      ask: 'Who will complete that?',
      options: [
        { say: 'n1 itself', comes: 'note config-committed n1 index=5' },
        { say: 'The next leader', comes: 'note config-committed n3 index=5' },
      ],
    },
    stops: [
      { when: 'note catch-up-round n1', say: 'n4 is to join. Its log is empty, so n1 first sends it all entries.' },
      {
        when: 'note config-committed n1 index=4',
        say: 'Now n4 may vote. From now on a majority is three of four.',
      },
      { when: 'asks c1.3', say: 'Now n1, the leader, is to leave.' },
      {
        when: 'note steps-down-removed n1',
        say: 'n1 commits its own removal, without counting itself. Then it stops leading.',
      },
      { when: 'note election-won n3', say: 'After an election timeout, n3 leads the three that remain.', wait: 2 },
    ],
    tasks: [],
    end: {
      saw: ['One server at a time: then every old majority shares a server with every new one.'],
      next: [
        { text: 'Several servers at once', opens: 'raft/joint-consensus' },
        { text: 'The mistake that was found in 2015', opens: 'raft/bug-of-2015' },
      ],
    },
  },

  'joint-consensus': {
    question: {
      before: 2,
      ask: 'n2 and n3 confirm this at once. Is that enough?',
      options: [
        { say: 'Yes', comes: 'note config-committed n1 index=4' },
        { say: 'No', comes: 'note config-in-force n5 index=4' },
      ],
    },
    stops: [
      { when: 'asks c1.2', say: 'n1 and n2 are to leave, n4 and n5 to join: all in one change.' },
      {
        when: 'note config-in-force n1 index=4',
        say: 'For a while two majorities must agree: of n1, n2, n3 and of n3, n4, n5.',
        within: 3,
      },
      {
        when: 'note config-committed n1 index=4',
        say: 'A majority of the new three has it, too. From now on they decide alone.',
        within: 3,
      },
      {
        when: 'note steps-down-removed n1',
        say: 'The change is complete. n1 has left, and stops leading.',
        within: 3,
      },
      { when: 'note election-won n3', say: 'The new three elect n3.', wait: 2 },
    ],
    tasks: [],
    end: {
      saw: [
        'The old and the new servers could decide differently if each had a majority of its own.',
        'So between the two, both majorities are needed.',
      ],
      next: [
        { text: 'One server at a time', opens: 'raft/single-server-change' },
        { text: 'The mistake that was found in 2015', opens: 'raft/bug-of-2015' },
      ],
    },
  },

  'bug-of-2015': {
    question: {
      before: 3,
      ask: 'n1 reaches n4 and n5 again. Can it still be elected?',
      options: [
        { say: 'Yes', comes: 'leads n1' },
        { say: 'No', comes: 'else' },
      ],
    },
    stops: [
      {
        when: 'note config-in-force n1 index=2',
        say: 'n1 leads, but can reach only n5. It lets n5 join, and now counts five members.',
      },
      {
        when: 'note election-won n2',
        say: 'The others have elected n2. It knows nothing of n5, and counts four members.',
      },
      {
        when: 'reply c2.1 ok',
        say: 'n2 removes n1, which leaves three members. Two of them have that entry: it is committed.',
      },
      {
        when: 'broken LeaderCompleteness',
        say: 'n1, n4 and n5 are three of five. So n1 leads, without the committed entry.',
        wait: 2,
      },
      { when: 'broken StateMachineSafety', say: 'Now two different entries are committed at the same index.' },
    ],
    tasks: [
      withRule('config-after-own-commit', {
        when: 'note config-waits-own-term n2',
        say: 'This time n2 must first commit an entry of its own term. Until then it changes nothing.',
      }),
    ],
    end: {
      saw: [
        'Two changes that begin with the same servers can end in majorities that share none.',
        'So a leader first commits an entry of its own term, and then changes the members.',
      ],
      next: [
        { text: 'The same change, done right', opens: 'raft/single-server-change' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },
};
