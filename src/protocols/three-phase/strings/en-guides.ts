/** The English texts of the guides for three-phase commit. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/guide-script.ts';

export const en = {
  'three-phases': {
    stops: {
      transactionBegins: 'A client changes x on n2 and y on n3: both, or neither.',
      votesYes: 'Phase 1. Both can do it, say yes, and lock their data.',
      preCommits: 'Phase 2. Before anybody commits, n1 tells all that everybody said yes.',
      allAcknowledged: 'Phase 3. Now all know it, and n1 commits.',
      commits: 'The others commit, too. Had n1 crashed before, they could have gone on alone.',
    },
    tasks: {
      cutOff: {
        ask: 'Cut n3 off, and write on both sides.',
        button: 'Cut off, and write',
        now: 'c1 writes x, which is on n2. c2 writes y, which is on n3.',
        stops: {
          localWriteDone:
            'x = 5 concerns n2 alone, so it is done. On the other side nobody coordinates: c2 has to wait.',
        },
      },
    },
    saw: ['The phase in between lets the others decide when the coordinator is gone.'],
    next: { coordinatorCrash: 'Crash the coordinator', splitBrain: 'What it does not survive' },
  },
  'coordinator-crash': {
    question: { ask: 'What can the other three do?', options: { commit: 'Commit', abort: 'Abort', wait: 'Only wait' } },
    stops: {
      committable: 'All have heard that everybody said yes. Nobody has committed yet.',
      coordinatorCrashes: 'n1, which coordinates, crashes.',
      takesOver: 'n1 is silent. n2 takes its place, and asks what the others know.',
      commits: 'All were ready, so they commit. In two-phase commit they would have to wait.',
    },
    tasks: {
      restart: {
        ask: 'Bring n1 back.',
        button: 'Restart',
        stops: { commits: 'n1 asks what was decided, and commits, too.' },
      },
    },
    saw: ['Nobody waits for a coordinator that has crashed.'],
    next: {
      crashUncertain: 'The same crash, a moment earlier',
      twoPhaseCoordinatorCrash: 'The same crash in two-phase commit',
    },
  },
  'crash-uncertain': {
    question: { ask: 'What can the other three do?', options: { commit: 'Commit', abort: 'Abort', wait: 'Only wait' } },
    stops: {
      votesYes: 'All say yes. But none of them knows that the others did.',
      coordinatorCrashes: 'n1, which counts the votes, crashes.',
      decidesAbort: 'Nobody was told to get ready, so nobody can have committed.',
      aborts: 'So they abort, without n1.',
    },
    tasks: {
      restart: {
        ask: 'Bring n1 back.',
        button: 'Restart',
        stops: { aborts: 'n1 asks what was decided, and aborts, too.' },
      },
    },
    saw: ['What the others know is enough to decide.', 'That holds for crashes, not for a network that breaks.'],
    next: { splitBrain: 'The network breaks', twoPhaseCoordinatorCrash: 'The same crash in two-phase commit' },
  },
  'split-brain': {
    question: { ask: 'What will n3, n4 and n5 do?', options: { commit: 'Commit', abort: 'Abort', wait: 'Only wait' } },
    stops: {
      partition: 'All have said yes. The network breaks while n1 tells them so.',
      oneSideCommits: 'n1 hears nothing from three, takes them for crashed, and commits with n2.',
      otherSideDecides: 'They take n1 and n2 for crashed. None was told to get ready, so they abort.',
      aborts: 'One side has committed, the other has aborted. Every rule was kept.',
    },
    saw: ['Silence is not a crash.', 'Who decides without a majority may decide differently.'],
    next: { splitQuorum: 'The same, with a majority', twoPhasePaxosCommit: 'Two-phase commit that nobody blocks' },
  },
  'split-quorum': {
    question: {
      ask: 'What will these three decide?',
      options: { commit: 'Commit', abort: 'Abort', nothing: 'Nothing' },
    },
    stops: {
      partition: 'All five have voted yes. Then the network breaks: n1 can reach only n2.',
      blocked: 'n1 and n2 are ready to commit. But two of five are no quorum, so they wait.',
      takesOver: 'The other three no longer hear n1. n3 takes over.',
      aborts: 'None of them was ready to commit. Three of five are a quorum: they abort.',
      n1LearnsDecision: 'The network is repaired. n1 hears of the decision, and follows it.',
    },
    saw: ['With quorums, at most one side of a partition decides.', 'The price: the other side has to wait.'],
    next: { splitBrain: 'The same partition without quorums', splitE3pc: 'The same partition with E3PC' },
  },
} satisfies GuideTextTable;
