/** The guides for three-phase commit. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { threePhaseGuideStrings } from '#protocols/three-phase/strings/en-guides.ts';

export const threePhaseGuides = defineGuides(threePhaseGuideStrings, {
  'three-phases': {
    stops: {
      transactionBegins: 'asks c1.1',
      votesYes: 'note votes-yes n3',
      preCommits: 'note pre-commits n1',
      allAcknowledged: 'note all-acknowledged n1',
      commits: 'note commits n3',
    },
    tasks: {
      cutOff: {
        does: 'partition n1,n2,c1 | n3,c2; request c1>n1 put x 5; request c2>n3 put y 7',
        stops: { localWriteDone: 'reply c1.2 ok' },
      },
    },
    next: { coordinatorCrash: 'three-phase/coordinator-crash', splitBrain: 'three-phase/split-brain' },
  },
  'coordinator-crash': {
    question: { before: 'takesOver', options: { commit: 'note commits', abort: 'note aborts', wait: 'else' } },
    stops: {
      committable: 'note committable n4',
      coordinatorCrashes: 'down n1',
      takesOver: 'note takes-over n2',
      commits: 'note commits n4',
    },
    tasks: {
      restart: { on: 'n1', does: 'restart {on}', solution: 'restart n1', stops: { commits: 'note commits n1' } },
    },
    next: { crashUncertain: 'three-phase/crash-uncertain', twoPhaseCoordinatorCrash: 'two-phase/coordinator-crash' },
  },
  'crash-uncertain': {
    question: { before: 'decidesAbort', options: { commit: 'note commits', abort: 'note aborts', wait: 'else' } },
    stops: {
      votesYes: 'note votes-yes n4',
      coordinatorCrashes: 'down n1',
      decidesAbort: 'note tr3-abort n2',
      aborts: 'note aborts n4',
    },
    tasks: { restart: { on: 'n1', does: 'restart {on}', solution: 'restart n1', stops: { aborts: 'note aborts n1' } } },
    next: { splitBrain: 'three-phase/split-brain', twoPhaseCoordinatorCrash: 'two-phase/coordinator-crash' },
  },
  'split-brain': {
    question: {
      before: 'otherSideDecides',
      options: { commit: 'note commits n4', abort: 'note aborts n4', wait: 'else' },
    },
    stops: {
      partition: 'cut n1>n3',
      oneSideCommits: 'note takes-for-crashed n1',
      otherSideDecides: 'broken AC1',
      aborts: 'note aborts n5',
    },
    next: { splitQuorum: 'three-phase/split-quorum', twoPhasePaxosCommit: 'two-phase/paxos-commit' },
  },
  'split-quorum': {
    question: { before: 'aborts', options: { commit: 'note commits n4', abort: 'note aborts n4', nothing: 'else' } },
    stops: {
      partition: 'cut n1>n3',
      blocked: 'note blocked n1',
      takesOver: 'note takes-over n3',
      aborts: 'note aborts n4',
      n1LearnsDecision: 'note tr1-abort n1',
    },
    next: { splitBrain: 'three-phase/split-brain', splitE3pc: 'three-phase/split-e3pc' },
  },
});
