/** Two-phase commit: scenarios with a written guide: where each stops, what is said there, and what the reader may try. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const en: Guides = {
  'one-transaction': {
    stops: [
      { when: 'asks c1.1', say: 'A client changes x on n2 and y on n3: both, or neither.' },
      { when: 'note works n3', say: 'Both do their part and lock it. Nobody else may see it yet.' },
      { when: 'note asks-for-votes n1', say: 'Phase 1. n1 asks both: can you commit?' },
      { when: 'note votes-yes n3', say: 'Both say yes. From now on they must do what n1 decides.' },
      { when: 'note decides-commit n1', say: 'Phase 2. All have said yes, so n1 decides: commit.' },
      { when: 'note commits n3', say: 'Both commit, and unlock their data.' },
    ],
    tasks: [
      {
        ask: 'Now ask for more than there is: move 50 from x to y.',
        actions: [{ on: null, text: 'Move 50', does: 'request c1>n1 transfer x y 50' }],
        solution: 'request c1>n1 transfer x y 50',
        stops: [
          { when: 'note votes-no n2', say: 'x is only 1. n2 cannot do its part, and says no.' },
          { when: 'reply c1.2 fail', say: 'One no is enough. Nothing has changed anywhere.' },
        ],
      },
      {
        ask: 'Cut n3 off, and write on both sides.',
        actions: [
          {
            on: null,
            text: 'Cut off, and write',
            does: 'partition n1,n2,c1 | n3,c2; request c1>n1 put x 5; request c2>n3 put y 7',
          },
        ],
        solution: 'partition n1,n2,c1 | n3,c2; request c1>n1 put x 5; request c2>n3 put y 7',
        now: 'c1 writes x, which is on n2. c2 writes y, which is on n3.',
        stops: [
          {
            when: 'reply c1.3 ok',
            say: 'x = 5 concerns n2 alone, so it is done. On the other side nobody coordinates: c2 has to wait.',
          },
        ],
      },
    ],
    end: {
      saw: ['All commit, or none does.', 'After a yes, a server cannot decide alone.'],
      next: [
        { text: 'The coordinator crashes', opens: 'two-phase/coordinator-crash' },
        { text: 'A third phase, and what it is for', opens: 'three-phase/three-phases' },
      ],
    },
  },
  'no-vote': {
    question: {
      before: 2,
      ask: 'n3 and n4 can do theirs. What will n1 decide?',
      options: [
        { say: 'Commit', comes: 'note decides-commit' },
        { say: 'Abort', comes: 'note decides-abort-voted-no' },
      ],
    },
    stops: [
      { when: 'asks c1.1', say: 'Move 50 from x to y, and add 1 to z. But x is only 10.' },
      { when: 'note votes-no n2', say: 'n2 has x. It cannot do its part, and says no.' },
      { when: 'note decides-abort-voted-no n1', say: 'One no is enough. n1 decides: abort.' },
      { when: 'note aborts n4', say: 'n3 and n4 undo their part. Nothing has changed anywhere.' },
    ],
    tasks: [
      {
        ask: 'Now move 5.',
        actions: [{ on: null, text: 'Move 5', does: 'request c1>n1 transfer x y 5' }],
        solution: 'request c1>n1 transfer x y 5',
        stops: [{ when: 'reply c1.2 ok', say: 'All have said yes, so all have done it.' }],
      },
    ],
    end: {
      saw: ['Everybody has a veto until it has said yes.'],
      next: [
        { text: 'The coordinator crashes', opens: 'two-phase/coordinator-crash' },
        { text: 'Who ignores a no', opens: 'two-phase/majority-commits' },
      ],
    },
  },
  'coordinator-crash': {
    question: {
      before: 4,
      ask: 'n1 is down. What can the other three do?',
      options: [
        { say: 'Commit', comes: 'note commits' },
        { say: 'Abort', comes: 'note aborts' },
        { say: 'Only wait', comes: 'note peer-knows-nothing' },
      ],
    },
    stops: [
      { when: 'note asks-for-votes n1', say: 'One change on three servers: all or none. n1 asks: can you commit?' },
      { when: 'note votes-yes n4', say: 'All say yes and lock their data. Now none of them may decide alone.' },
      { when: 'note decides-commit n1', say: 'n1 decides: commit. But its messages to the three are lost.' },
      { when: 'down n1', say: 'n1 crashes. No other server knows the decision.' },
      {
        when: 'note peer-knows-nothing n4',
        say: 'The three ask each other. Nobody knows, so they wait, with their data locked.',
        wait: 2,
      },
    ],
    tasks: [
      {
        ask: 'Bring n1 back.',
        actions: [{ on: 'n1', text: 'Restart', does: 'mend n1-n2,n1-n3,n1-n4; restart n1' }],
        solution: 'mend n1-n2,n1-n3,n1-n4; restart n1',
        stops: [{ when: 'note commits n4', say: 'Its disk says commit. Only now are the locks free.' }],
      },
    ],
    end: {
      saw: ['After a yes, a server cannot decide alone.', 'If the one that decides is gone, all others wait.'],
      next: [
        { text: 'The same crash, and nobody waits', opens: 'two-phase/paxos-commit' },
        { text: 'A third phase, and its price', opens: 'three-phase/coordinator-crash' },
      ],
    },
  },
  'heuristic-wrong': {
    question: {
      before: 3,
      ask: 'Then n1 comes back. Was it right to abort?',
      options: [
        { say: 'Yes', comes: 'else' },
        { say: 'No', comes: 'note heuristic-damage n3' },
      ],
    },
    stops: [
      { when: 'down n1', say: 'n1 has decided to commit, and crashes before anybody hears of it.' },
      { when: 'note peer-knows-nothing n4', say: 'The others wait, with their data locked.', wait: 2 },
      { when: 'note heuristic-decision n3', say: 'An operator loses patience and makes n3 abort.', wait: 2 },
      {
        when: 'note heuristic-damage n3',
        say: 'It was commit. x and z have changed, y has not, and nothing repairs that.',
        wait: 2,
      },
    ],
    tasks: [],
    end: {
      saw: [
        'Databases let an operator decide, because waiting may be worse.',
        'Nobody can know whether that is right.',
      ],
      next: [
        { text: 'The same, and it was right', opens: 'two-phase/heuristic-right' },
        { text: 'The same crash, and nobody waits', opens: 'two-phase/paxos-commit' },
      ],
    },
  },
  impatient: {
    question: {
      before: 2,
      ask: 'n3 hears nothing. What will it do?',
      options: [
        { say: 'Ask the others', comes: 'note inquires n3' },
        { say: 'Abort', comes: 'note aborts-alone-in-doubt n3' },
      ],
    },
    stops: [
      { when: 'note votes-yes n3', say: 'n3 says yes. From now on it may not decide by itself.' },
      { when: 'note decides-commit n1', say: 'All have said yes, so n1 commits. Its message to n3 is lost.' },
      {
        when: 'note aborts-alone-in-doubt n3',
        say: 'With the rule off, n3 loses patience and aborts. The others have committed.',
        wait: 2,
      },
    ],
    tasks: [
      withRule(
        'no-unilateral-abort-after-yes',
        { when: 'note inquires n3', say: 'Now n3 keeps its locks, and asks the others.', wait: 2 },
        { when: 'note commits n3', say: 'They know: commit.' },
      ),
    ],
    end: {
      saw: ['A yes is a promise, however long the answer takes.'],
      next: [
        { text: 'When nobody knows the answer', opens: 'two-phase/coordinator-crash' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },

  'paxos-commit': {
    question: {
      before: 1,
      ask: 'Do the others have to wait for it?',
      options: [
        { say: 'Yes', comes: 'else' },
        { say: 'No', comes: 'note commits n2' },
      ],
    },
    stops: [
      {
        when: 'down n1',
        say: 'All three have voted yes, and told each other. Then n1, the coordinator, crashes.',
      },
      { when: 'note takes-over n2', say: 'n2 takes over. It asks the others which votes they know.', wait: 2 },
      { when: 'note takeover-decides n2', say: 'A majority knows that all have said yes. So n2 commits.' },
      { when: 'reply c1.1 ok', say: 'c1 has its answer, and n1 is still down.' },
    ],
    tasks: [
      {
        ask: 'Bring {down} back.',
        actions: [{ on: 'down', text: 'Restart', does: 'heal; restart {on}' }],
        solution: 'heal; restart n1',
        stops: [
          { when: 'note decides-commit n1', say: 'n1 asks the others, and learns that it was committed.', wait: 2 },
        ],
      },
    ],
    end: {
      saw: [
        'In plain two-phase commit only the coordinator knows the decision.',
        'Here a majority knows all votes, so one crash blocks nobody.',
      ],
      next: [
        { text: 'The same crash, and all are blocked', opens: 'two-phase/coordinator-crash' },
        { text: 'Another way: a third phase', opens: 'three-phase/three-phases' },
      ],
    },
  },
};

export const twoPhaseGuides: { readonly [language in Language]: Guides } = { en };
