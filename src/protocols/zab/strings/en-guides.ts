/** The English texts of the guides for ZAB. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'one-write': {
    stops: {
      betterVote: 'All servers look for a leader. Their histories are equal, so the highest server id wins.',
      elected: 'All three vote for n3, so it becomes the leader.',
      broadcastBegins: 'The servers first synchronise their histories. Only then do they serve clients.',
      proposed: 'c1 writes x = 1. n3 proposes it to the others.',
      committed: 'Two of three servers have the write on disk. That is a majority, so it commits.',
    },
    tasks: {
      cutOffLeader: {
        ask: 'Isolate the leader together with client c1.',
        button: 'Isolate',
        now: '{on} still thinks it is the leader. The others are waiting to hear from it.',
        stops: {
          n3StepsDown: 'n3 hears from no follower, so it steps down.',
          newLeader: 'The other two form a majority, and {node} becomes their leader.',
        },
      },
      writeToBoth: {
        ask: 'Write on both sides. Which write will succeed?',
        hint: 'Click one, then the other.',
        actions: { writeX2: 'Write x = 2', writeX3: 'Write x = 3' },
        now: 'Each write has to reach two disks.',
        stops: { oneWriteDone: 'x = 3 is on two of three disks. n3 has no leader, so it cannot serve c1.' },
      },
    },
    saw: [
      'The server with the newest history becomes the leader.',
      'Only the side with a majority can commit a write.',
    ],
    next: { election: 'Servers with different histories', raftFirstElection: 'The same in Raft' },
  },
  election: {
    question: { ask: 'n2 has the longest log, but n3 has a newer epoch. Which will win?' },
    stops: {
      looksForLeader: 'Five servers look for a leader. Each first votes for itself.',
      betterVote: 'n2 changes its vote to n3, because a newer epoch beats a longer log.',
      elected: 'All servers now vote for n3. A majority would have been enough.',
      truncated: 'n2 drops two entries that its leader does not have.',
      broadcastBegins: 'A majority now has the same log as n3, so it starts serving clients.',
    },
    tasks: {
      crashLeader: {
        ask: 'Crash the leader.',
        hint: 'It is marked with a crown.',
        button: 'Crash',
        other: '{on} is down, but {leader} is still the leader. Now crash {leader}.',
        stops: { newLeader: '{node} is the leader of epoch 4. All logs were equal, so the highest id won.' },
      },
    },
    saw: [
      'The vote goes to the newest history, not to the fastest server.',
      'Servers synchronise their logs before they serve clients.',
    ],
    next: { epochIgnored: 'Ignoring the epoch loses data', raftFirstElection: 'The same in Raft' },
  },
  'no-quorum': {
    question: {
      ask: 'Now c1 reads x from n3. What will it get?',
      options: { oldValue: '1', newValue: '2', nothing: 'Nothing' },
    },
    stops: {
      partition: 'The network splits. The leader, n3, can reach only its client c1.',
      n3StepsDown: 'n3 has not heard from its followers for a while, so it steps down.',
      newLeader: 'n1 and n2 form a majority. They elect n2 and continue.',
      c2Writes: 'c2 writes x = 2 on the majority side.',
      notServing: 'n3 has no leader now, so it does not serve the read.',
    },
    tasks: {
      reconnect: {
        ask: 'Reconnect the two sides.',
        button: 'Reconnect',
        stops: { servesAgain: 'n3 follows n2, catches up, and serves clients again.' },
      },
    },
    saw: ['A leader that loses its majority steps down.', 'Refusing a read is better than returning a stale value.'],
    next: { noQuorumStays: 'A leader that does not step down', raftCutOffLeader: 'The same in Raft' },
  },
  'stale-read': {
    question: { ask: 'Now c2 reads x from n1. What will it get?', options: { oldValue: '1', newValue: '2' } },
    stops: {
      c1Writes: 'x was 1, and c1 has written 2. The write has not reached n1 yet.',
      staleRead: 'n1 returns its local value, 1. ZooKeeper allows such stale reads.',
    },
    tasks: {
      readAfterSync: {
        ask: 'Read again, but first make n1 catch up with the leader.',
        button: 'Read x after a sync',
        stops: { freshRead: 'n1 waited for all earlier commits. Now it returns 2.' },
      },
    },
    saw: [
      'Reads are fast because every server serves them locally.',
      'A client that needs the latest value calls sync first.',
    ],
    next: { syncSkipped: 'Skipping the sync', raftStaleRead: 'Reads in Raft' },
  },
  'epoch-ignored': {
    question: { ask: 'n3 and n2 look for a leader. Will entry 1.2 survive?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      elected: 'With the rule off, n1 wins with its longer history, although n2 has a newer epoch.',
      committed: 'Entry 1.2 is on two of three disks now. It is committed.',
      n3Restarts: 'n1 has crashed. n3 restarts, and it never received 1.2.',
      n3Leads: 'n3 wins because its last zxid is higher, but it is missing a committed entry.',
      entryLost: 'n2 adopts n3’s history, and 1.2 is lost.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          elected: 'The newer epoch wins, so n2 becomes the leader.',
          truncated: 'n1 drops 1.2, which was never reported as committed.',
        },
      },
    },
    saw: ['A longer history is not necessarily a newer one.', 'Votes compare the epoch first, then the last entry.'],
    next: { election: 'An election, vote by vote', rules: 'See the rules' },
  },
  sync: {
    question: { ask: 'What will c2 get?', options: { oldValue: '1', newValue: '2' } },
    stops: {
      c1Writes: 'x was 1, and c1 has written 2. The write has not reached n1 yet.',
      syncRequested: 'c2 calls sync and then reads x from n1.',
      syncFlushed: 'n1 asks the leader. The reply uses the same connection as the write, and arrives later.',
      freshRead: 'n1 now has the write and returns 2.',
    },
    saw: ['A read after sync is up to date, but costs a round trip to the leader.'],
    next: { staleRead: 'The same read without a sync', syncSkipped: 'A sync that does not ask the leader' },
  },
} satisfies GuideTextTable;

export const zabGuideStrings = defineStrings('zabGuide', en);
