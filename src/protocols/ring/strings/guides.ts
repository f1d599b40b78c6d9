/** The hash ring: scenarios with a written guide: where each stops, what is said there, and what the reader may try. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const en: Guides = {
  'put-and-get': {
    stops: [
      { when: 'asks c1.1', say: 'c1 stores x = 1. It may ask any server, and asks n1.' },
      { when: 'note forwards n1', say: 'x belongs to n3, n4 and n2, which follow each other on the ring.' },
      { when: 'note asks-for-copies n3', say: 'n3 writes it, and sends copies to the other two.' },
      { when: 'note write-done n3', say: 'Two copies are enough here (W = 2). The client is told: done.' },
      {
        when: 'note read-done n2',
        say: 'c2 reads x from n2. Two answers are enough (R = 2), and both say 1.',
        wait: 2,
      },
    ],
    tasks: [
      {
        ask: 'Crash one server that has x, and read it again.',
        actions: ['n2', 'n3', 'n4'].map((on) => ({
          on,
          text: 'Crash, and read x',
          does: 'crash {on}; request c2>n1 get x',
        })),
        any: true,
        solution: 'crash n4; request c2>n1 get x',
        stops: [{ when: 'reply c2.2 ok 1', say: 'Two of three still answer: x = 1.' }],
      },
    ],
    end: {
      saw: [
        'There is no leader. A key’s place on the ring says who keeps it.',
        'Any two of three meet any other two in one server.',
      ],
      next: [
        { text: 'Write on both sides of a partition', opens: 'ring/partition-siblings' },
        { text: 'When one answer is enough', opens: 'ring/stale-read' },
      ],
    },
  },
  'partition-siblings': {
    question: {
      before: 1,
      ask: 'c1 writes left, c2 writes right. Who is told that it is done?',
      options: [
        { say: 'Both', comes: 'reply c1.3 ok' },
        { say: 'Only one', comes: 'else' },
      ],
    },
    stops: [
      { when: 'cut n2>n3', say: 'The network breaks, and there is a client on each side.' },
      { when: 'reply c2.2 ok', say: 'n3 and n4 have right: two copies, so c2 is told that it is done.' },
      {
        when: 'note keeps-for n1',
        say: 'On the other side n1 stands in for a server that cannot be reached.',
        wait: 1,
      },
      { when: 'reply c1.3 ok', say: 'Two copies again: c1 is told the same of left.' },
      {
        when: 'note keeps-copy n2',
        say: 'The network is whole again. Neither write knew of the other, so both stay.',
        wait: 2,
      },
    ],
    tasks: [
      {
        ask: 'Read x.',
        actions: [{ on: null, text: 'Read x', does: 'request c1>n3 get x' }],
        solution: 'request c1>n3 get x',
        stops: [{ when: 'reply c1.4 ok ["left","right"]', say: 'c1 gets both values, and has to make one of them.' }],
      },
    ],
    end: {
      saw: [
        'This store takes every write, on both sides of a partition.',
        'The price: two values, and a client that has to join them.',
      ],
      next: [
        { text: 'Joining two shopping carts', opens: 'ring/shopping-cart' },
        { text: 'A store that refuses instead', opens: 'ring/strict-refuses' },
      ],
    },
  },
  'stale-read': {
    question: {
      before: 1,
      ask: 'Now c2 asks n1 for x. What will it be told?',
      options: [
        { say: '1', comes: 'reply c2.1 ok 1' },
        { say: '2', comes: 'reply c2.1 ok 2' },
      ],
    },
    stops: [
      { when: 'reply c1.3 ok', say: 'x was 1. c1 has written 2, and one copy was enough (W = 1).' },
      { when: 'reply c2.1 ok', say: 'n1 answers alone (R = 1). Its copy of 2 is still on the way.' },
    ],
    tasks: [
      {
        ask: 'Let the copy arrive, and read again.',
        actions: [{ on: null, text: 'Deliver, and read x', does: 'release n3>n1; request c2>n1 get x' }],
        solution: 'release n3>n1; request c2>n1 get x',
        stops: [{ when: 'reply c2.2 ok 2', say: 'Now n1 has it, too.' }],
      },
    ],
    end: {
      saw: [
        'Done may mean: one server has it.',
        'If R + W is more than N, every read meets a server with the latest write.',
      ],
      next: [
        { text: 'Even then a read may be old', opens: 'ring/new-then-old' },
        { text: 'How often are reads old?', opens: 'ring/stale-share' },
      ],
    },
  },
  'hinted-handoff': {
    stops: [
      { when: 'down n4', say: 'n4 crashes. It is one of the three that keep x.' },
      { when: 'reply c1.3 ok', say: 'c1 writes x = 2. Two copies are enough, so it is done.' },
      { when: 'note keeps-for n1', say: 'n1 takes the third copy, and remembers that it is for n4.', wait: 1 },
    ],
    tasks: [
      {
        ask: 'Bring n4 back.',
        actions: [{ on: 'n4', text: 'Restart', does: 'restart {on}' }],
        solution: 'restart n4',
        stops: [
          {
            when: 'note hint-delivered n1',
            say: 'n1 brings n4 what it has missed, and deletes its own copy.',
            wait: 2,
          },
        ],
      },
    ],
    end: {
      saw: ['A crash costs no copy: a neighbour stands in.'],
      next: [
        { text: 'A copy that was missed, found by a read', opens: 'ring/read-repair' },
        { text: 'A hint that is deleted too early', opens: 'ring/hint-dropped' },
      ],
    },
  },
  'no-tombstones': {
    question: {
      before: 2,
      ask: 'n1 comes back, and c2 asks it for x. What will it be told?',
      options: [
        { say: '1', comes: 'reply c2.1 ok 1' },
        { say: 'There is no x', comes: 'else' },
      ],
    },
    stops: [
      { when: 'down n1', say: 'x is 1. n1, which has a copy, crashes.' },
      { when: 'reply c1.3 ok', say: 'Meanwhile x is deleted. With the rule off, the others keep no trace of it.' },
      { when: 'broken Resurrection', say: 'n1 still has x = 1, and nobody can say that it was deleted.', wait: 2 },
      { when: 'note keeps-copy n2', say: 'The old value is even copied back to the others.' },
    ],
    tasks: [
      withRule('tombstones', {
        when: 'reply c2.1 ok null',
        say: 'Now the others remember the deletion, and it is newer: there is no x.',
        wait: 3,
      }),
    ],
    end: {
      saw: ['To delete is to write: that there is nothing.'],
      next: [
        { text: 'Old copies that nobody notices', opens: 'ring/no-anti-entropy' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },

  'shopping-cart': {
    question: {
      before: 4,
      ask: 'What will it find?',
      options: [
        { say: 'Milk', comes: 'reply c1.4 ok milk' },
        { say: 'Milk, eggs, bread', comes: 'reply c1.4 ok milk+eggs+bread' },
        { say: 'Both', comes: 'reply c1.4 ok ["milk","milk+eggs+bread"]' },
      ],
    },
    stops: [
      { when: 'cut n1>n4', say: 'Milk and eggs are in the cart. Then the network breaks.' },
      { when: 'reply c1.3 ok', say: 'c1 takes out the eggs. Its side of the network accepts that.', within: 3 },
      { when: 'reply c2.2 ok', say: 'c2 adds bread. The other side accepts that, too.', within: 3 },
      {
        when: 'asks c1.4',
        say: 'The network is repaired, and the servers have compared their copies. c1 looks into the cart.',
        within: 3,
      },
      { when: 'reply c1.4 ok', say: 'Both versions are there. No server knows which is right: c1 has to decide.' },
      { when: 'reply c1.5 ok', say: 'c1 puts everything together. The eggs that it had taken out are back.', wait: 1 },
    ],
    tasks: [],
    end: {
      saw: [
        'A store that accepts every write may have to keep several versions.',
        'Who merges them can bring back what was deleted.',
      ],
      next: [
        { text: 'A store that refuses instead', opens: 'ring/strict-refuses' },
        { text: 'The latest time stamp wins', opens: 'ring/clock-skew' },
      ],
    },
  },

  'clock-skew': {
    question: {
      before: 2,
      ask: 'Which value will remain?',
      options: [
        { say: 'old', comes: 'reply c2.3 ok old' },
        { say: 'new', comes: 'reply c2.3 ok new' },
      ],
    },
    stops: [
      { when: 'reply c1.1 ok', say: 'c1 writes “old” through n3, whose clock is five seconds ahead.', wait: 1 },
      { when: 'asks c2.2', say: 'c2 has read “old”. Now it writes “new” through n2.', wait: 1 },
      {
        when: 'reply c2.2 ok',
        say: 'c2 is told that this is done. But “old” has the later timestamp, so all keep it.',
      },
      { when: 'reply c2.3 ok old', say: 'c2 reads again, and finds “old”. Its own write is lost.', wait: 1 },
    ],
    tasks: [],
    end: {
      saw: [
        '“Last write wins” means: the write with the latest time stamp.',
        'One clock that is ahead makes later writes disappear.',
      ],
      next: [
        { text: 'The same clock with version vectors', opens: 'ring/clock-skew-siblings' },
        { text: 'Both versions are kept', opens: 'ring/shopping-cart' },
      ],
    },
  },
};

export const ringGuides: { readonly [language in Language]: Guides } = { en };
