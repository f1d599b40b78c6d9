/** The guides for Multi-Paxos. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { multiPaxosGuideStrings } from '#protocols/multi-paxos/strings/en-guides.ts';

export const multiPaxosGuides = defineGuides(multiPaxosGuideStrings, {
  'one-write': {
    stops: {
      n1Prepares: 'note prepares n1',
      n1Leads: 'note leads n1',
      proposed: 'note proposes n1 slot=1',
      chosen: 'note chosen n1 slot=1',
      learned: 'note learned n3 slot=1',
    },
    tasks: {
      writeAgain: { does: 'request c1>n1 put y 2', stops: { writeDone: 'reply c1.2 ok' } },
      cutOffLeader: {
        on: 'leader',
        does: 'partition {on},c1 | {others},c2',
        solution: 'partition n1,c1 | n2,n3,c2',
        stops: { newLeader: 'note leads' },
      },
      writeToBoth: {
        actions: {
          writeZ3: { on: 'alone', does: 'request c1>{on} put z 3' },
          writeZ4: { on: 'leader', does: 'request c2>{on} put z 4' },
        },
        solution: 'request c1>n1 put z 3; request c2>n3 put z 4',
        stops: { oneWriteDone: 'reply c2.1 ok' },
      },
    },
    next: { leaderCrash: 'multi-paxos/leader-crash', rungBasic: 'multi-paxos/rung-basic' },
  },
  'leader-crash': {
    question: {
      before: 'n2Prepares',
      options: { n2: 'note leads n2', n3: 'note leads n3', n4: 'note leads n4', n5: 'note leads n5' },
    },
    stops: {
      leaderCrashes: 'down n1',
      n2Prepares: 'note prepares n2',
      preempted: 'note preempted n2',
      n3Leads: 'note leads n3',
      servedAgain: 'reply c1.2 ok',
    },
    tasks: {
      restart: { on: 'n1', does: 'restart {on}', solution: 'restart n1', stops: { catchesUp: 'note catches-up n1' } },
    },
    next: { duplicateCommandBroken: 'multi-paxos/duplicate-command-broken', raftLeaderCrash: 'raft/leader-crash' },
  },
  'duplicate-command-broken': {
    question: { before: 'executedTwice', options: { once: 'reply c1.2 ok a', twice: 'reply c1.2 ok aa' } },
    stops: {
      accepted: 'note accepted n2 slot=2',
      leaderCrashes: 'down n1',
      n3Leads: 'note leads n3',
      proposedAgain: 'note proposes n3 slot=3',
      executedTwice: 'broken ExactlyOnce',
      c1Reads: 'reply c1.2 ok',
    },
    tasks: { ruleOn: { does: 'rule deduplicate on', stops: { executedOnce: 'reply c1.2 ok a' } } },
    next: { raftDuplicateRequestBroken: 'raft/duplicate-request-broken', rules: '#rules' },
  },
  'stale-commit-broken': {
    question: { before: 'staleVoteTaken', options: { ownVote: 'broken LogAgreement', decidedValue: 'else' } },
    stops: {
      chosen: 'note chosen n2 slot=3',
      n3Reconnects: 'mend n1>n3',
      staleVoteTaken: 'broken LogAgreement',
    },
    tasks: {
      ruleOn: {
        does: 'rule commit-own-ballot-only on',
        stops: {
          staleVoteNoticed: 'note vote-is-of-another-ballot n3',
          learned: 'note learned n3 slot=3',
        },
      },
    },
    next: { truncatedPromiseBroken: 'multi-paxos/truncated-promise-broken', rules: '#rules' },
  },
  'truncated-promise-broken': {
    question: { before: 'proposesNoOps', options: { nothing: 'else', decidedCommands: 'broken Agreement' } },
    stops: {
      snapshotTaken: 'note snapshot-taken n2',
      promised: 'note promised n2 ballot=12',
      proposesNoOps: 'note proposes n3 slot=1',
      agreementViolated: 'broken Agreement',
    },
    tasks: {
      ruleOn: {
        does: 'rule report-truncation on',
        stops: { snapshotInstalled: 'note snapshot-installed n3' },
      },
    },
    next: { staleCommitBroken: 'multi-paxos/stale-commit-broken', rules: '#rules' },
  },
  hole: {
    question: { before: 'noOpProposed', options: { leaveEmpty: 'else', fill: 'note proposes n2 slot=1' } },
    stops: {
      promised: 'note promised n3',
      noOpProposed: 'note leads n2',
      chosen: 'note chosen n2 slot=2',
    },
    next: { holeBroken: 'multi-paxos/hole-broken', pipelining: 'multi-paxos/pipelining' },
  },
});
