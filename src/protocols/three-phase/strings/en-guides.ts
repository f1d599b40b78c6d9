/** The English texts of the guides for three-phase commit. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  'three-phases': {
    stops: {
      transactionBegins: 'A client updates x on n2 and y on n3. Both writes must commit, or neither.',
      votesYes: 'Phase 1. Both sites lock their data and vote yes.',
      preCommits: 'Phase 2. Before any site commits, n1 announces that all votes were yes.',
      allAcknowledged: 'Phase 3. Every site has acknowledged that, so n1 commits.',
      commits: 'The others commit too. If n1 had crashed earlier, they could have finished without it.',
    },
    tasks: {
      cutOff: {
        ask: 'Isolate n3, then write on both sides.',
        button: 'Isolate and write',
        now: 'c1 writes x, which is on n2. c2 writes y, which is on n3.',
        stops: {
          localWriteDone: 'x = 5 involves only n2, so it commits. c2 cannot reach the coordinator and must wait.',
        },
      },
    },
    saw: ['The extra phase lets the other sites decide if the coordinator crashes.'],
    next: { coordinatorCrash: 'Crash the coordinator', splitBrain: 'Where three-phase commit fails' },
  },
  'coordinator-crash': {
    question: {
      ask: 'What can the other three do?',
      options: { commit: 'Commit without n1', abort: 'Abort without n1', wait: 'Wait for n1' },
    },
    stops: {
      committable: 'Every site knows that all votes were yes. None has committed yet.',
      coordinatorCrashes: 'The coordinator, n1, crashes.',
      takesOver: 'n1 does not respond. n2 takes over and asks the others for their state.',
      commits: 'All three were ready, so they commit. In two-phase commit they would have to wait.',
    },
    tasks: {
      restart: {
        ask: 'Restart n1.',
        button: 'Restart',
        stops: { commits: 'n1 asks for the decision and commits too.' },
      },
    },
    saw: ['A crashed coordinator does not block the other sites.'],
    next: {
      crashUncertain: 'The same crash, a moment earlier',
      twoPhaseCoordinatorCrash: 'The same crash in two-phase commit',
    },
  },
  'crash-uncertain': {
    question: {
      ask: 'What can the other three do?',
      options: { commit: 'Commit without n1', abort: 'Abort without n1', wait: 'Wait for n1' },
    },
    stops: {
      votesYes: 'Every site votes yes, but none knows how the others voted.',
      coordinatorCrashes: 'The coordinator, n1, crashes.',
      decidesAbort: 'No site received a pre-commit, so no site can have committed.',
      aborts: 'They can safely abort without n1.',
    },
    tasks: {
      restart: {
        ask: 'Restart n1.',
        button: 'Restart',
        stops: { aborts: 'n1 asks for the decision and aborts too.' },
      },
    },
    saw: ['The surviving sites know enough to decide.', 'This works for crashes, but not for network partitions.'],
    next: { splitBrain: 'A network partition', twoPhaseCoordinatorCrash: 'The same crash in two-phase commit' },
  },
  'split-brain': {
    question: { ask: 'What will n3, n4 and n5 do?', options: { commit: 'Commit', abort: 'Abort', wait: 'Wait' } },
    stops: {
      partition: 'All sites voted yes. The network splits while n1 is sending the pre-commit.',
      oneSideCommits: 'Three sites do not respond. n1 assumes they have crashed and commits with n2.',
      otherSideDecides: 'They assume n1 and n2 have crashed. None received the pre-commit, so they abort.',
      aborts: 'One side committed and the other aborted, although every site followed the protocol.',
    },
    saw: [
      'A silent site has not necessarily crashed.',
      'Without a quorum, the two sides can reach different decisions.',
    ],
    next: { splitQuorum: 'The same partition with quorums', twoPhasePaxosCommit: 'Non-blocking commit with Paxos' },
  },
  'split-quorum': {
    question: {
      ask: 'What will these three decide?',
      options: { commit: 'Commit', abort: 'Abort', nothing: 'Nothing' },
    },
    stops: {
      partition: 'All five sites voted yes. Then the network splits, and n1 can reach only n2.',
      blocked: 'n1 and n2 are ready to commit. Two of five is not a quorum, so they wait.',
      takesOver: 'The other three stop hearing from n1, so n3 takes over.',
      aborts: 'None of them received the pre-commit. Three of five is a quorum, so they abort.',
      n1LearnsDecision: 'The partition heals. n1 learns the decision and aborts too.',
    },
    saw: ['With quorums, at most one side of a partition decides.', 'The cost is that the other side has to wait.'],
    next: { splitBrain: 'The same partition without quorums', splitE3pc: 'The same partition with E3PC' },
  },
} satisfies GuideTextTable;

export const threePhaseGuideStrings = defineStrings('threePhaseGuide', en);
