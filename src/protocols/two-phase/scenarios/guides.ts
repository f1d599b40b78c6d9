/** The guides for two-phase commit. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { twoPhaseGuideStrings } from '#protocols/two-phase/strings/en-guides.ts';

export const twoPhaseGuides = defineGuides(twoPhaseGuideStrings, {
  'one-transaction': {
    stops: {
      transactionBegins: 'asks c1.1',
      keysLocked: 'note works n3',
      asksForVotes: 'note asks-for-votes n1',
      votesYes: 'note votes-yes n3',
      decidesCommit: 'note decides-commit n1',
      commits: 'note commits n3',
    },
    tasks: {
      overdraw: {
        does: 'request c1>n1 transfer x y 50',
        stops: {
          votesNo: 'note votes-no n2',
          aborted: 'reply c1.2 fail',
        },
      },
      cutOff: {
        does: 'partition n1,n2,c1 | n3,c2; request c1>n1 put x 5; request c2>n3 put y 7',
        stops: { localWriteDone: 'reply c1.3 ok' },
      },
    },
    next: { coordinatorCrash: 'two-phase/coordinator-crash', threePhaseThreePhases: 'three-phase/three-phases' },
  },
  'no-vote': {
    question: {
      before: 'decidesAbort',
      options: { commit: 'note decides-commit', abort: 'note decides-abort-voted-no' },
    },
    stops: {
      transactionBegins: 'asks c1.1',
      votesNo: 'note votes-no n2',
      decidesAbort: 'note decides-abort-voted-no n1',
      aborts: 'note aborts n4',
    },
    tasks: { smallTransfer: { does: 'request c1>n1 transfer x y 5', stops: { committed: 'reply c1.2 ok' } } },
    next: { coordinatorCrash: 'two-phase/coordinator-crash', majorityCommits: 'two-phase/majority-commits' },
  },
  'coordinator-crash': {
    question: {
      before: 'blocked',
      options: { commit: 'note commits', abort: 'note aborts', wait: 'note peer-knows-nothing' },
    },
    stops: {
      asksForVotes: 'note asks-for-votes n1',
      votesYes: 'note votes-yes n4',
      decidesCommit: 'note decides-commit n1',
      coordinatorCrashes: 'down n1',
      blocked: 'note peer-knows-nothing n4',
    },
    tasks: { restart: { on: 'n1', does: 'mend n1-n2,n1-n3,n1-n4; restart n1', stops: { commits: 'note commits n4' } } },
    next: { paxosCommit: 'two-phase/paxos-commit', threePhaseCoordinatorCrash: 'three-phase/coordinator-crash' },
  },
  'heuristic-wrong': {
    question: { before: 'heuristicDamage', options: { yes: 'else', no: 'note heuristic-damage n3' } },
    stops: {
      coordinatorCrashes: 'down n1',
      blocked: 'note peer-knows-nothing n4',
      heuristicDecision: 'note heuristic-decision n3',
      heuristicDamage: 'note heuristic-damage n3',
    },
    next: { heuristicRight: 'two-phase/heuristic-right', paxosCommit: 'two-phase/paxos-commit' },
  },
  impatient: {
    question: {
      before: 'abortsAlone',
      options: { askOthers: 'note inquires n3', abort: 'note aborts-alone-in-doubt n3' },
    },
    stops: {
      votesYes: 'note votes-yes n3',
      decidesCommit: 'note decides-commit n1',
      abortsAlone: 'note aborts-alone-in-doubt n3',
    },
    tasks: {
      ruleOn: {
        does: 'rule no-unilateral-abort-after-yes on',
        stops: {
          inquires: 'note inquires n3',
          commits: 'note commits n3',
        },
      },
    },
    next: { coordinatorCrash: 'two-phase/coordinator-crash', rules: '#rules' },
  },
  'paxos-commit': {
    question: { before: 'takesOver', options: { yes: 'else', no: 'note commits n2' } },
    stops: {
      coordinatorCrashes: 'down n1',
      takesOver: 'note takes-over n2',
      n2Commits: 'note takeover-decides n2',
      c1Answered: 'reply c1.1 ok',
    },
    tasks: {
      restart: {
        on: 'down',
        does: 'heal; restart {on}',
        solution: 'heal; restart n1',
        stops: { n1LearnsDecision: 'note decides-commit n1' },
      },
    },
    next: { coordinatorCrash: 'two-phase/coordinator-crash', threePhaseThreePhases: 'three-phase/three-phases' },
  },
});
