/** The questions, stops and tasks of the lessons on Paxos, ZAB and atomic commit. */
import type { GuideScripts } from '#model/story/guide-script.ts';
import type { agreementTexts } from './strings/en-guides-agreement.ts';

export const agreementScripts: GuideScripts<typeof agreementTexts> = {
  'second-proposer': {
    question: {
      before: 'promised',
      options: { cake: 'reply c2.1 ok cake', tea: 'reply c2.1 ok tea', error: 'reply c2.1 fail' },
      rightWith: { cake: 'rule adopt-reported-value off' },
    },
    stops: {
      n1Prepares: 'note prepares n1',
      n1Promised: 'note promised n4',
      teaChosen: 'note learned n1',
      n2Prepares: 'note prepares n2',
      promised: 'note promised n4 ballot=11',
      valueForced: 'note value-forced n2',
      c2Answered: 'reply c2.1 ok tea',
    },
    tasks: {
      ruleOff: {
        does: 'rule adopt-reported-value off',
        stops: {
          valueIgnored: 'note value-ignored n2',
          n4Accepts: { when: 'note accepted n4', maybe: true },
          twoValuesChosen: 'broken Agreement',
        },
      },
    },
  },
  'competing-proposers': {
    question: {
      before: 'n1Refused',
      options: { tea: 'decides tea', cake: 'decides cake', nothing: 'broken DecidedInTime' },
      rightWith: { tea: 'rule back-off on', cake: 'at 30 crash n1' },
    },
    tasks: {
      ruleOn: {
        does: 'rule back-off on',
        stops: {
          backsOff: 'note backs-off n1',
          teaChosen: 'decides tea',
        },
      },
    },
  },
  chosen: {
    question: {
      before: 'chosen',
      options: {
        never: 'else',
        whenVoted: 'seen Chosen and note accepted',
        whenCounted: 'seen Chosen and note learned',
      },
    },
    tasks: {
      proposeCake: {
        does: 'heal; restart n1; request c1>n1 propose cake',
        stops: { c1Answered: 'reply c1.2 ok tea' },
      },
    },
  },
  synchronisation: {
    question: {
      before: 'diffReceived',
      options: {
        diffForAll: 'note diff-received n3',
        snapshotForAll: 'note snap-received n1',
        eachDifferently: 'note snap-received n3',
      },
    },
    stops: {
      logsDiffer: 'note elected n5',
      diffReceived: 'note diff-received n1',
      snapReceived: 'note snap-received n3',
      truncated: 'note truncated n2',
    },
  },
  'zookeeper-read': {
    question: {
      before: 'staleRead',
      options: { newValue: 'reply c2.1 ok 2', oldValue: 'reply c2.1 ok 1', error: 'reply c2.1 fail' },
      rightWith: { newValue: 'without request c2; at 1050 request c2>n1 get x sync' },
    },
  },
  'no-vote': {
    question: {
      before: 'decidesAbort',
      options: {
        commitsEverywhere: 'note commits n4',
        commitsPartly: 'note commits n3',
        abortsEverywhere: 'note aborts n3',
      },
      rightWith: { commitsPartly: 'rule unanimous off' },
    },
    stops: {
      votesNo: 'note votes-no n4',
      decidesAbort: 'note decides-abort-voted-no n1',
      aborts: 'note aborts n3',
    },
    tasks: { ruleOff: { does: 'rule unanimous off', stops: { decisionsDiffer: 'broken AC2' } } },
  },
  'coordinator-crash': {
    question: {
      before: 'inquires',
      options: {
        commit: 'note commits n4',
        abort: 'note aborts-alone-in-doubt n4',
        wait: 'note peer-knows-nothing n4',
      },
      rightWith: { commit: 'without crash; at 152 crash n1', abort: 'rule no-unilateral-abort-after-yes off' },
    },
    stops: {
      requested: 'asks c1.1',
      votesYes: 'note votes-yes n4',
      inquires: 'note inquires n4',
      stillBlocked: 'note client-no-answer c1',
    },
    tasks: {
      laterCrash: { does: 'without crash; at 152 crash n1', stops: { commits: 'note commits n4' } },
      ruleOff: {
        does: 'rule no-unilateral-abort-after-yes off; without crash; at 145 cut n1>n3',
        stops: { decisionsDiffer: 'broken AC1' },
      },
    },
  },
  'slow-network': {
    question: {
      before: 'n1Commits',
      options: { allCommit: 'note commits n3', decisionsDiffer: 'broken AC1', blocks: 'else' },
      rightWith: { allCommit: 'without latency; at 31 latency 40ms' },
    },
    stops: {
      networkSlows: 'does latency 700ms',
      n1Commits: 'note all-acknowledged n1',
      takesOver: 'note takes-over n2',
      n2Aborts: 'broken AC1',
    },
    tasks: {},
  },
  'replicated-coordinator': {
    question: {
      before: 'electionWon',
      options: {
        beforeRestart: { comes: 'reply c2.1 ok', between: [0, 2500] },
        afterRestart: { comes: 'reply c2.1 ok', between: [2501, Infinity] },
        never: 'else',
      },
      rightWith: { afterRestart: 'at 400 crash n5' },
    },
    stops: {
      voted: 'note voted n4',
      coordinatorCrashes: 'down n6',
      electionWon: 'note election-won group=g2',
      committed: 'seen Committed',
      lockReleased: 'reply c2.1 ok',
    },
  },
};
