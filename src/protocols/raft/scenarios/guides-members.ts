/** Raft's guides to membership changes. */
import type { GuideScripts } from '#model/story/guide-script.ts';
import type { memberTexts } from '#protocols/raft/strings/en-guides-members.ts';

export const memberScripts: GuideScripts<typeof memberTexts> = {
  'single-server-change': {
    question: {
      before: 'n1StepsDown',
      options: { n1Itself: 'note config-committed n1 index=5', nextLeader: 'note config-committed n3 index=5' },
    },
    stops: {
      n4CatchesUp: 'note catch-up-round n1',
      n4Joins: 'note config-committed n1 index=4',
      removalRequested: 'asks c1.3',
      n1StepsDown: 'note steps-down-removed n1',
      electionWon: 'note election-won n3',
    },
    next: { jointConsensus: 'raft/joint-consensus', bugOf2015: 'raft/bug-of-2015' },
  },
  'joint-consensus': {
    question: {
      before: 'newConfig',
      options: { yes: 'note config-committed n1 index=4', no: 'note config-in-force n5 index=4' },
    },
    stops: {
      changeRequested: 'asks c1.2',
      jointConfig: 'note config-in-force n1 index=4',
      newConfig: 'note config-committed n1 index=4',
      n1StepsDown: 'note steps-down-removed n1',
      electionWon: 'note election-won n3',
    },
    next: { singleServerChange: 'raft/single-server-change', bugOf2015: 'raft/bug-of-2015' },
  },
  'bug-of-2015': {
    question: { before: 'n1LeadsAgain', options: { yes: 'leads n1', no: 'else' } },
    stops: {
      n5Joins: 'note config-in-force n1 index=2',
      electionWon: 'note election-won n2',
      n1Removed: 'reply c2.1 ok',
      n1LeadsAgain: 'broken LeaderCompleteness',
      entriesDiffer: 'broken StateMachineSafety',
    },
    tasks: {
      ruleOn: { does: 'rule config-after-own-commit on', stops: { changeWaits: 'note config-waits-own-term n2' } },
    },
    next: { singleServerChange: 'raft/single-server-change', rules: '#rules' },
  },
};
