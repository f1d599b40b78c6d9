/** Three-phase commit: scenarios with a written guide: where each stops, what is said there, and what the reader may try. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';

const en: Guides = {
  'three-phases': {
    stops: [
      { when: 'asks c1.1', say: 'A client changes x on n2 and y on n3: both, or neither.' },
      { when: 'note votes-yes n3', say: 'Phase 1. Both can do it, say yes, and lock their data.' },
      { when: 'note pre-commits n1', say: 'Phase 2. Before anybody commits, n1 tells all that everybody said yes.' },
      { when: 'note all-acknowledged n1', say: 'Phase 3. Now all know it, and n1 commits.' },
      { when: 'note commits n3', say: 'The others commit, too. Had n1 crashed before, they could have gone on alone.' },
    ],
    tasks: [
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
            when: 'reply c1.2 ok',
            say: 'x = 5 concerns n2 alone, so it is done. On the other side nobody coordinates: c2 has to wait.',
          },
        ],
      },
    ],
    end: {
      saw: ['The phase in between lets the others decide when the coordinator is gone.'],
      next: [
        { text: 'Crash the coordinator', opens: 'three-phase/coordinator-crash' },
        { text: 'What it does not survive', opens: 'three-phase/split-brain' },
      ],
    },
  },
  'coordinator-crash': {
    question: {
      before: 2,
      ask: 'What can the other three do?',
      options: [
        { say: 'Commit', comes: 'note commits' },
        { say: 'Abort', comes: 'note aborts' },
        { say: 'Only wait', comes: 'else' },
      ],
    },
    stops: [
      { when: 'note committable n4', say: 'All have heard that everybody said yes. Nobody has committed yet.' },
      { when: 'down n1', say: 'n1, which coordinates, crashes.' },
      { when: 'note takes-over n2', say: 'n1 is silent. n2 takes its place, and asks what the others know.', wait: 2 },
      { when: 'note commits n4', say: 'All were ready, so they commit. In two-phase commit they would have to wait.' },
    ],
    tasks: [
      {
        ask: 'Bring n1 back.',
        actions: [{ on: 'n1', text: 'Restart', does: 'restart {on}' }],
        solution: 'restart n1',
        stops: [{ when: 'note commits n1', say: 'n1 asks what was decided, and commits, too.' }],
      },
    ],
    end: {
      saw: ['Nobody waits for a coordinator that has crashed.'],
      next: [
        { text: 'The same crash, a moment earlier', opens: 'three-phase/crash-uncertain' },
        { text: 'The same crash in two-phase commit', opens: 'two-phase/coordinator-crash' },
      ],
    },
  },
  'crash-uncertain': {
    question: {
      before: 2,
      ask: 'What can the other three do?',
      options: [
        { say: 'Commit', comes: 'note commits' },
        { say: 'Abort', comes: 'note aborts' },
        { say: 'Only wait', comes: 'else' },
      ],
    },
    stops: [
      { when: 'note votes-yes n4', say: 'All say yes. But none of them knows that the others did.' },
      { when: 'down n1', say: 'n1, which counts the votes, crashes.' },
      { when: 'note tr3-abort n2', say: 'Nobody was told to get ready, so nobody can have committed.', wait: 2 },
      { when: 'note aborts n4', say: 'So they abort, without n1.' },
    ],
    tasks: [
      {
        ask: 'Bring n1 back.',
        actions: [{ on: 'n1', text: 'Restart', does: 'restart {on}' }],
        solution: 'restart n1',
        stops: [{ when: 'note aborts n1', say: 'n1 asks what was decided, and aborts, too.' }],
      },
    ],
    end: {
      saw: ['What the others know is enough to decide.', 'That holds for crashes, not for a network that breaks.'],
      next: [
        { text: 'The network breaks', opens: 'three-phase/split-brain' },
        { text: 'The same crash in two-phase commit', opens: 'two-phase/coordinator-crash' },
      ],
    },
  },
  'split-brain': {
    question: {
      before: 2,
      ask: 'What will n3, n4 and n5 do?',
      options: [
        { say: 'Commit', comes: 'note commits n4' },
        { say: 'Abort', comes: 'note aborts n4' },
        { say: 'Only wait', comes: 'else' },
      ],
    },
    stops: [
      { when: 'cut n1>n3', say: 'All have said yes. The network breaks while n1 tells them so.' },
      {
        when: 'note takes-for-crashed n1',
        say: 'n1 hears nothing from three, takes them for crashed, and commits with n2.',
        wait: 2,
      },
      {
        when: 'broken AC1',
        say: 'They take n1 and n2 for crashed. None was told to get ready, so they abort.',
        wait: 2,
      },
      { when: 'note aborts n5', say: 'One side has committed, the other has aborted. Every rule was kept.' },
    ],
    tasks: [],
    end: {
      saw: ['Silence is not a crash.', 'Who decides without a majority may decide differently.'],
      next: [
        { text: 'The same, with a majority', opens: 'three-phase/split-quorum' },
        { text: 'Two-phase commit that nobody blocks', opens: 'two-phase/paxos-commit' },
      ],
    },
  },

  'split-quorum': {
    question: {
      before: 3,
      ask: 'What will these three decide?',
      options: [
        { say: 'Commit', comes: 'note commits n4' },
        { say: 'Abort', comes: 'note aborts n4' },
        { say: 'Nothing', comes: 'else' },
      ],
    },
    stops: [
      { when: 'cut n1>n3', say: 'All five have voted yes. Then the network breaks: n1 can reach only n2.' },
      { when: 'note blocked n1', say: 'n1 and n2 are ready to commit. But two of five are no quorum, so they wait.' },
      { when: 'note takes-over n3', say: 'The other three no longer hear n1. n3 takes over.', wait: 2 },
      { when: 'note aborts n4', say: 'None of them was ready to commit. Three of five are a quorum: they abort.' },
      { when: 'note tr1-abort n1', say: 'The network is repaired. n1 hears of the decision, and follows it.', wait: 2 },
    ],
    tasks: [],
    end: {
      saw: ['With quorums, at most one side of a partition decides.', 'The price: the other side has to wait.'],
      next: [
        { text: 'The same partition without quorums', opens: 'three-phase/split-brain' },
        { text: 'The same partition with E3PC', opens: 'three-phase/split-e3pc' },
      ],
    },
  },
};

export const threePhaseGuides: { readonly [language in Language]: Guides } = { en };
