/** The guides for ZAB. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { zabGuideStrings } from '#protocols/zab/strings/en-guides.ts';

export const zabGuides = defineGuides(zabGuideStrings, {
  'one-write': {
    stops: {
      betterVote: 'note better-vote n2',
      elected: 'note elected n3',
      broadcastBegins: 'note broadcast-begins n3',
      proposed: 'note proposed n3',
      committed: 'note committed n3',
    },
    tasks: {
      cutOffLeader: {
        on: 'leader',
        does: 'partition {on},c1 | {others},c2',
        solution: 'partition n3,c1 | n1,n2,c2',
        stops: {
          n3StepsDown: 'note gives-up-no-quorum n3',
          newLeader: 'note broadcast-begins',
        },
      },
      writeToBoth: {
        actions: {
          writeX2: { on: 'alone', does: 'request c1>{on} put x 2' },
          writeX3: { on: 'leader', does: 'request c2>{on} put x 3' },
        },
        solution: 'request c1>n3 put x 2; request c2>n2 put x 3',
        stops: { oneWriteDone: 'reply c2.1 ok' },
      },
    },
    next: { election: 'zab/election', raftFirstElection: 'raft/first-election' },
  },
  election: {
    question: { before: 'betterVote', options: { n2: 'leads n2', n3: 'leads n3' } },
    stops: {
      looksForLeader: 'note looks-for-leader n5',
      betterVote: 'note better-vote n2',
      elected: 'note elected n3',
      truncated: 'note truncated n2',
      broadcastBegins: 'note broadcast-begins n3',
    },
    tasks: {
      crashLeader: {
        on: 'any',
        meant: 'leader',
        does: 'crash {on}',
        solution: 'crash n3',
        stops: { newLeader: 'note broadcast-begins' },
      },
    },
    next: { epochIgnored: 'zab/epoch-ignored', raftFirstElection: 'raft/first-election' },
  },
  'no-quorum': {
    question: {
      before: 'notServing',
      options: { oldValue: 'reply c1.2 ok 1', newValue: 'reply c1.2 ok 2', nothing: 'note not-serving n3' },
    },
    stops: {
      partition: 'cut n3>n1',
      n3StepsDown: 'note gives-up-no-quorum n3',
      newLeader: 'note broadcast-begins n2',
      c2Writes: 'reply c2.1 ok',
      notServing: 'note not-serving n3',
    },
    tasks: { reconnect: { does: 'heal', stops: { servesAgain: 'note serves n3' } } },
    next: { noQuorumStays: 'zab/no-quorum-stays', raftCutOffLeader: 'raft/cut-off-leader' },
  },
  'stale-read': {
    question: { before: 'staleRead', options: { oldValue: 'reply c2.1 ok 1', newValue: 'reply c2.1 ok 2' } },
    stops: {
      c1Writes: 'reply c1.2 ok',
      staleRead: 'reply c2.1 ok',
    },
    tasks: {
      readAfterSync: { does: 'request c2>n1 get x sync', stops: { freshRead: 'reply c2.2 ok 2' } },
    },
    next: { syncSkipped: 'zab/sync-skipped', raftStaleRead: 'raft/stale-read' },
  },
  'epoch-ignored': {
    question: { before: 'n3Leads', options: { yes: 'else', no: 'broken LeaderLogCompleteness' } },
    stops: {
      elected: 'note elected n1',
      committed: 'note broadcast-begins n1',
      n3Restarts: 'up n3',
      n3Leads: 'broken LeaderLogCompleteness',
      entryLost: 'note snap-received n2',
    },
    tasks: {
      ruleOn: {
        does: 'rule vote-compares-epoch on',
        stops: {
          elected: 'note elected n2',
          truncated: 'note truncated n1',
        },
      },
    },
    next: { election: 'zab/election', rules: '#rules' },
  },
  sync: {
    question: { before: 'syncFlushed', options: { oldValue: 'reply c2.1 ok 1', newValue: 'reply c2.1 ok 2' } },
    stops: {
      c1Writes: 'reply c1.2 ok',
      syncRequested: 'asks c2.1',
      syncFlushed: 'note sync-flushed n3',
      freshRead: 'reply c2.1 ok 2',
    },
    next: { staleRead: 'zab/stale-read', syncSkipped: 'zab/sync-skipped' },
  },
});
