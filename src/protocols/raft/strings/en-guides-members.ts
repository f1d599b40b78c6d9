/** The English texts of Raft's guides to membership changes. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

export const memberTexts = {
  'single-server-change': {
    question: {
      ask: 'Who will complete the removal?',
      options: { n1Itself: 'n1 itself', nextLeader: 'The next leader' },
    },
    stops: {
      n4CatchesUp: 'n4 is being added. Its log is empty, so n1 first sends it all entries.',
      n4Joins: 'n4 is now a voter, so a majority is three of four.',
      removalRequested: 'Next, the leader n1 is asked to remove itself.',
      n1StepsDown: 'n1 commits its own removal without counting itself, then steps down.',
      electionWon: 'After an election timeout, the remaining three elect n3.',
    },
    saw: ['When only one server changes at a time, every old majority overlaps every new one.'],
    next: { jointConsensus: 'Several servers at once', bugOf2015: 'The bug found in 2015' },
  },
  'joint-consensus': {
    question: { ask: 'n2 and n3 acknowledge this right away. Is that enough?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      changeRequested: 'A single change will remove n1 and n2 and add n4 and n5.',
      jointConfig: 'For a while, decisions need two majorities: one of n1, n2, n3 and one of n3, n4, n5.',
      newConfig: 'A majority of the new members has it too. From now on, only their votes count.',
      n1StepsDown: 'The change is complete. n1 is no longer a member, so it steps down.',
      electionWon: 'The new members elect n3.',
    },
    saw: [
      'If the old and new members each had their own majority, they could make conflicting decisions.',
      'During the transition, every decision therefore needs both majorities.',
    ],
    next: { singleServerChange: 'One server at a time', bugOf2015: 'The bug found in 2015' },
  },
  'bug-of-2015': {
    question: { ask: 'n1 can reach n4 and n5 again. Can it still be elected?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      n5Joins: 'n1 is the leader, but can reach only n5. It adds n5, and now counts five members.',
      electionWon: 'The others have elected n2. It does not know about n5, so it counts four members.',
      n1Removed: 'n2 removes n1, which leaves three members. Two of them have that entry, so it is committed.',
      n1LeadsAgain: 'n1, n4 and n5 are three of five, so n1 is elected without the committed entry.',
      entriesDiffer: 'Now two different entries are committed at the same index.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          changeWaits: 'This time n2 must commit an entry from its own term before it changes the membership.',
        },
      },
    },
    saw: [
      'Two changes that start from the same configuration can produce majorities that do not overlap.',
      'A leader must therefore commit an entry from its own term before changing the membership.',
    ],
    next: { singleServerChange: 'The same change, done right', rules: 'See the rules' },
  },
} satisfies GuideTextTable;
