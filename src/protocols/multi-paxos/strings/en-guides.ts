/** The English texts of the guides for Multi-Paxos. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'one-write': {
    stops: {
      n1Prepares: 'n1 wants to be the leader. It asks every server for one promise that covers all slots.',
      n1Leads: 'Two of three have promised. n1 is the leader and does not need to ask again.',
      proposed: 'c1 writes x = 1. n1 proposes it for slot 1.',
      chosen: 'With n1’s own vote, that makes two. Slot 1 is decided after one round trip.',
      learned: 'The others learn the decision from a later message.',
    },
    tasks: {
      writeAgain: {
        ask: 'Write again.',
        button: 'Write y = 2',
        stops: { writeDone: 'One round trip again. That is why systems keep a stable leader.' },
      },
      cutOffLeader: {
        ask: 'Isolate the leader together with client c1.',
        button: 'Isolate',
        now: '{on} still thinks it is the leader. Watch the other two.',
        stops: { newLeader: 'The other two form a majority and elect {node}. n1 still thinks it is the leader.' },
      },
      writeToBoth: {
        ask: 'Write on both sides. Which write will succeed?',
        hint: 'Click one, then the other.',
        actions: { writeZ3: 'Write z = 3', writeZ4: 'Write z = 4' },
        now: 'Each write needs two votes.',
        stops: { oneWriteDone: 'z = 4 has two of three votes. z = 3 has one and must wait.' },
      },
    },
    saw: [
      'Paxos asks for promises for every value. Multi-Paxos asks once per leader.',
      'After that, a write costs one round trip.',
      'A leader that cannot reach a majority cannot finish a write.',
    ],
    next: { leaderCrash: 'The leader crashes', rungBasic: 'From Paxos to Multi-Paxos, step by step' },
  },
  'leader-crash': {
    question: { ask: 'Who will be the next leader?' },
    stops: {
      leaderCrashes: 'n1, the leader, crashes.',
      n2Prepares: 'n2 stops hearing from the leader. It asks for promises with a higher ballot.',
      preempted: 'n3 does the same with an even higher ballot, so n2 gives way.',
      n3Leads: 'A majority has promised, so n3 is the leader.',
      servedAgain: 'c1 has found the new leader, and its requests succeed again.',
    },
    tasks: {
      restart: {
        ask: 'Bring n1 back.',
        button: 'Restart',
        stops: { catchesUp: 'n1 becomes a follower and catches up.' },
      },
    },
    saw: ['The higher ballot wins, and old leaders are rejected.', 'A decided value never changes.'],
    next: { duplicateCommandBroken: 'A command that is sent twice', raftLeaderCrash: 'The same in Raft' },
  },
  'duplicate-command-broken': {
    question: { ask: 'c1 asked to append “a” once. What will x be?', options: { once: 'a', twice: 'aa' } },
    stops: {
      accepted: 'c1 appends “a” to x. One server votes for it, but n1 will never receive that vote.',
      leaderCrashes: 'n1 crashes before replying to c1.',
      n3Leads: 'n3 takes over, learns about that vote, and proposes the command again in slot 2.',
      proposedAgain: 'Meanwhile, c1 retries. n3 proposes the same command in slot 3.',
      executedTwice: 'With the rule off, both are executed.',
      c1Reads: 'c1 reads x and gets “aa”.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { executedOnce: 'Now the duplicate is recognised and skipped, so x is “a”.' },
      },
    },
    saw: [
      'A request that gets no reply may still have been executed.',
      'Servers therefore remember each client’s last command.',
    ],
    next: { raftDuplicateRequestBroken: 'The same in Raft', rules: 'See the rules' },
  },
  'stale-commit-broken': {
    question: {
      ask: 'n3 has an older vote in that slot. Which value will it treat as decided?',
      options: { ownVote: 'Its own vote', decidedValue: 'What n2 decided' },
    },
    stops: {
      chosen: 'n2 and n1 decide slot 3: x = fresh. n3 is isolated.',
      n3Reconnects: 'n3 is back. n2 will tell it that slot 3 is decided.',
      staleVoteTaken: 'With the rule off, n3 uses its own old vote: x = stale.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          staleVoteNoticed: 'Now n3 notices that its vote is from another ballot, and asks for the decided value.',
          learned: 'It receives the decided value: x = fresh.',
        },
      },
    },
    saw: [
      '“Slot 3 is decided” does not reveal the value to a server that voted in another ballot.',
      'A vote counts only in its own ballot.',
    ],
    next: { truncatedPromiseBroken: 'Slots that look empty', rules: 'See the rules' },
  },
  'truncated-promise-broken': {
    question: {
      ask: 'n2 reports slots 7 and 8 only. What is in slots 1 to 6?',
      options: { nothing: 'Nothing', decidedCommands: 'Decided commands' },
    },
    stops: {
      snapshotTaken: 'n1 and n2 have decided eight slots, and have replaced the first six with a snapshot.',
      promised: 'n1 has crashed. n3, which missed everything, tries to take over and asks n2 for a promise.',
      proposesNoOps: 'With the rule off, n3 assumes those slots are empty and proposes no-ops for them.',
      agreementViolated: 'Slot 1 is now decided a second time, with a different value.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { snapshotInstalled: 'This time n2 includes its snapshot, and n3 starts after it.' },
      },
    },
    saw: ['Compacted slots are not empty slots.'],
    next: { staleCommitBroken: 'A stale vote', rules: 'See the rules' },
  },
  hole: {
    question: { ask: 'What will n2 do with slot 1?', options: { leaveEmpty: 'Leave it empty', fill: 'Fill it' } },
    stops: {
      promised: 'n2 tries to take over. n3 reports “put y 2” in slot 2, and nothing in slot 1.',
      noOpProposed: 'n2 proposes a no-op, a command that does nothing, for slot 1.',
      chosen: 'Now both slots are chosen, and “put y 2” can be executed.',
    },
    saw: ['Commands are executed in order, so one gap would block all later slots.'],
    next: { holeBroken: 'A gap that is not filled', pipelining: 'Decided out of order' },
  },
} satisfies GuideTextTable;

export const multiPaxosGuideStrings = defineStrings('multiPaxosGuide', en);
