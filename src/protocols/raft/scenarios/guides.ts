/** All of Raft's guides. Their texts are in `strings/en-guides*.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { raftGuideStrings } from '#protocols/raft/strings/en-guides.ts';
import { basicScripts } from './guides-basics.ts';
import { leadershipScripts } from './guides-leadership.ts';
import { memberScripts } from './guides-members.ts';

const SPLIT_VOTE = { when: 'note vote-refused-already-voted', maybe: true } as const;

export const raftGuides = defineGuides(raftGuideStrings, {
  'first-election': {
    question: {
      before: 'timerExpires',
      options: { n1: 'note asks-for-votes n1', n2: 'note asks-for-votes n2', n3: 'note asks-for-votes n3' },
    },
    stops: {
      timerExpires: 'note asks-for-votes',
      electionWon: 'note election-won',
      writeRequested: 'asks c1.1',
      leaderStores: 'note synced index=2',
      committed: 'note committed index=2',
    },
    tasks: {
      crashLeader: {
        on: 'any',
        meant: 'leader',
        does: 'crash {on}',
        solution: 'crash n3',
        stops: {
          timerExpires: 'note asks-for-votes',
          splitVote: SPLIT_VOTE,
          electionWon: 'note election-won',
        },
      },
      restart: {
        on: 'down',
        does: 'restart {on}',
        solution: 'restart n3',
        stops: { follows: 'note append-accepted {on}' },
      },
      disconnectLeader: {
        on: 'any',
        meant: 'leader',
        does: 'heal; partition {on},c1 | {others},c2',
        solution: 'partition n1,c1 | n2,n3,c2',
        stops: {
          splitVote: SPLIT_VOTE,
          twoLeaders: 'note election-won',
        },
      },
      writeToBoth: {
        actions: {
          writeY1: { on: 'alone', does: 'request c1>{on} put y 1' },
          writeY2: { on: 'leader', does: 'request c2>{on} put y 2' },
        },
        solution: 'request c1>n1 put y 1; request c2>n3 put y 2',
        stops: { oneWriteDone: 'reply c2.1 ok' },
      },
      reconnect: { on: 'alone', does: 'heal', stops: { logTruncated: 'note log-truncated {on}' } },
    },
    next: { home: '#front', learn: '#learn', lostWrites: 'raft/lost-writes' },
  },
  'minority-leader': {
    question: { before: 'proposed', options: { c1: 'reply c1.2 ok', c2: 'reply c2.1 ok' } },
    stops: {
      partition: 'cut n1>n3',
      proposed: 'note proposed n1 index=3',
      timerExpires: 'note asks-for-votes',
      electionWon: 'note election-won',
      majorityWrites: 'reply c2.1 ok',
    },
    tasks: { reconnect: { does: 'heal', stops: { logTruncated: 'note log-truncated n1' } } },
    next: { staleRead: 'raft/stale-read', checkQuorum: 'raft/cut-off-leader' },
  },
  'cut-off-leader': {
    question: { before: 'n1StepsDown', options: { c1: 'reply c1.2 ok', c2: 'reply c2.1 ok' } },
    stops: {
      partition: 'cut n1>n3',
      proposed: 'note proposed n1 index=5',
      n1StepsDown: 'note steps-down-no-quorum n1',
      electionWon: 'note election-won',
      majorityWrites: 'reply c2.1 ok',
    },
    tasks: { reconnect: { does: 'heal', stops: { logTruncated: 'note log-truncated n1' } } },
    next: { staleRead: 'raft/stale-read', zabNoQuorum: 'zab/no-quorum' },
  },
  'figure-8-broken': {
    question: { before: 'n5Restarts', options: { yes: 'note log-truncated n2', no: 'else' } },
    stops: {
      n1Leads: 'note election-won n1',
      committedOldTerm: 'note committed-old-term n1',
      n5Restarts: 'up n5',
      n5Leads: 'broken LeaderCompleteness',
      entryLost: 'note log-truncated n2',
    },
    tasks: {
      ruleOn: {
        does: 'rule current-term-commit on',
        stops: {
          commitWaits: 'note commit-waits-for-own-term n1',
          entryReplaced: 'note log-truncated n2',
        },
      },
    },
    next: { bugOf2015: 'raft/bug-of-2015', rules: '#rules' },
  },
  'stale-read': {
    question: {
      before: 'staleRead',
      options: { oldValue: 'reply c1.2 ok 1', newValue: 'reply c1.2 ok 2', nothing: 'else' },
    },
    stops: {
      partition: 'cut n1>n2',
      electionWon: 'note election-won n2',
      c2Writes: 'reply c2.1 ok',
      staleRead: 'reply c1.2 ok',
    },
    tasks: {
      checkedRead: { does: 'request c1>n1 get x read-index', stops: { readWaits: 'note read-round-began n1' } },
    },
    next: { lease: 'raft/lease', zabStaleRead: 'zab/stale-read' },
  },
  'lost-writes': {
    question: { before: 'powerFails', options: { yes: 'else', no: 'broken LeaderCompleteness' } },
    stops: {
      answeredBeforeSync: 'note answered-before-sync n2',
      acknowledged: 'reply c1.1 ok',
      powerFails: 'down n2',
      writeLost: 'broken LeaderCompleteness',
    },
    tasks: {
      ruleOn: {
        does: 'rule fsync-before-ack on',
        stops: {
          acknowledged: 'reply c1.1 ok',
          electionWon: 'note election-won n2',
        },
      },
    },
    next: { doubleVote: 'raft/double-vote', twoPhaseCommitNotForced: 'two-phase/commit-not-forced' },
  },
  'double-vote': {
    question: {
      before: 'secondVote',
      options: { voteAgain: 'note vote-granted n3 candidate=n2', refuse: 'note vote-refused-already-voted n3' },
    },
    stops: {
      firstVote: 'note vote-granted n3',
      electionWon: 'note election-won n1',
      voteForgotten: 'note steps-down-for-leader n3',
      secondVote: 'note vote-granted n3',
      twoLeaders: 'broken ElectionSafety',
    },
    tasks: {
      ruleOn: {
        does: 'rule keep-vote-on-step-down on',
        stops: { voteRefused: 'note vote-refused-already-voted n3' },
      },
    },
    next: { lostWrites: 'raft/lost-writes', rules: '#rules' },
  },
  ...basicScripts,
  ...leadershipScripts,
  ...memberScripts,
});
