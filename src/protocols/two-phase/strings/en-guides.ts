/** The English texts of the guides for two-phase commit. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'one-transaction': {
    stops: {
      transactionBegins: 'A client updates x on n2 and y on n3. Both writes must commit, or neither.',
      keysLocked: 'Both servers lock their key and do the work. Other transactions cannot see it yet.',
      asksForVotes: 'Phase 1. n1 asks both servers whether they can commit.',
      votesYes: 'Both vote yes. From now on they must follow n1’s decision.',
      decidesCommit: 'Phase 2. All votes are yes, so n1 decides to commit.',
      commits: 'Both commit and release their locks.',
    },
    tasks: {
      overdraw: {
        ask: 'Now try an overdraft: move 50 from x to y.',
        button: 'Move 50',
        stops: {
          votesNo: 'x is only 1, so n2 cannot do its part and votes no.',
          aborted: 'A single no vote aborts the transaction. No data has changed.',
        },
      },
      cutOff: {
        ask: 'Isolate n3, then write on both sides.',
        button: 'Isolate and write',
        now: 'c1 writes x, which is on n2. c2 writes y, which is on n3.',
        stops: {
          localWriteDone: 'x = 5 involves only n2, so it commits. c2 cannot reach the coordinator and must wait.',
        },
      },
    },
    saw: ['Either all servers commit, or none does.', 'After voting yes, a server cannot decide on its own.'],
    next: { coordinatorCrash: 'The coordinator crashes', threePhaseThreePhases: 'Why add a third phase?' },
  },
  'no-vote': {
    question: {
      ask: 'n3 and n4 can do their part. What will n1 decide?',
      options: { commit: 'Commit', abort: 'Abort' },
    },
    stops: {
      transactionBegins: 'The transaction moves 50 from x to y and increments z. But x is only 10.',
      votesNo: 'n2 stores x. It cannot do its part, so it votes no.',
      decidesAbort: 'A single no vote is enough, so n1 decides to abort.',
      aborts: 'n3 and n4 roll back their part. No data has changed.',
    },
    tasks: {
      smallTransfer: {
        ask: 'Now move 5.',
        button: 'Move 5',
        stops: { committed: 'All servers voted yes, so all of them committed.' },
      },
    },
    saw: ['Every participant has a veto until it votes yes.'],
    next: { coordinatorCrash: 'The coordinator crashes', majorityCommits: 'A coordinator that ignores a no vote' },
  },
  'coordinator-crash': {
    question: {
      ask: 'n1 is down. What can the other three do?',
      options: { commit: 'Commit', abort: 'Abort', wait: 'Wait' },
    },
    stops: {
      asksForVotes: 'A transaction spans three servers. n1 asks each one whether it can commit.',
      votesYes: 'All three vote yes and keep their locks. Now none may decide on its own.',
      decidesCommit: 'n1 decides to commit, but its messages to the participants are lost.',
      coordinatorCrashes: 'n1 crashes. No other server knows the decision.',
      blocked: 'They ask each other, but none knows the decision. They wait with their data locked.',
    },
    tasks: {
      restart: {
        ask: 'Restart n1.',
        button: 'Restart',
        stops: { commits: 'n1 finds the commit in its log. Only now are the locks released.' },
      },
    },
    saw: [
      'After voting yes, a server cannot decide on its own.',
      'If the coordinator is down, the participants have to wait.',
    ],
    next: {
      paxosCommit: 'The same crash without blocking',
      threePhaseCoordinatorCrash: 'A third phase and what it costs',
    },
  },
  'heuristic-wrong': {
    question: { ask: 'Now n1 restarts. Was it right to abort?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      coordinatorCrashes: 'n1 decides to commit, but crashes before any participant finds out.',
      blocked: 'The participants wait with their data locked.',
      heuristicDecision: 'An operator gives up waiting and makes n3 abort.',
      heuristicDamage: 'The decision was commit, but n3 has discarded its write of y, and nothing repairs that.',
    },
    saw: [
      'Databases let an operator decide, because waiting may be worse.',
      'The operator cannot know whether the guess is right.',
    ],
    next: { heuristicRight: 'The same crash with a correct guess', paxosCommit: 'The same crash without blocking' },
  },
  impatient: {
    question: {
      ask: 'n3 receives no decision. What will it do?',
      options: { askOthers: 'Ask the others', abort: 'Abort' },
    },
    stops: {
      votesYes: 'n3 votes yes. From now on it may not decide on its own.',
      decidesCommit: 'All votes are yes, so n1 commits. Its message to n3 is lost.',
      abortsAlone: 'With the rule off, n3 times out and aborts. The others have committed.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          inquires: 'Now n3 keeps its locks and asks the others.',
          commits: 'They know the decision, so n3 commits.',
        },
      },
    },
    saw: ['A yes vote is binding, however long the decision takes.'],
    next: {
      coordinatorCrash: 'When no participant knows the decision',
      rules: 'See the rules',
    },
  },
  'paxos-commit': {
    question: { ask: 'Do the others have to wait for it?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      coordinatorCrashes: 'All three voted yes and sent each other their votes. Then the coordinator, n1, crashes.',
      takesOver: 'n2 takes over and asks the others which votes they have accepted.',
      n2Commits: 'A majority confirms that all votes were yes, so n2 commits.',
      c1Answered: 'c1 receives its reply while n1 is still down.',
    },
    tasks: {
      restart: {
        ask: 'Restart {down}.',
        button: 'Restart',
        stops: { n1LearnsDecision: 'n1 asks the others and learns that the transaction committed.' },
      },
    },
    saw: [
      'In plain two-phase commit, only the coordinator knows the decision.',
      'Here a majority stores all the votes, so one crash does not block the others.',
    ],
    next: {
      coordinatorCrash: 'The same crash without Paxos',
      threePhaseThreePhases: 'Another approach: a third phase',
    },
  },
} satisfies GuideTextTable;

export const twoPhaseGuideStrings = defineStrings('twoPhaseGuide', en);
