/** The English texts of the guides for the sharded store. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'two-groups': {
    stops: {
      c1Writes: 'c1 writes a = 1. It does not yet know which group of servers stores a.',
      groupFound: 'The controller, n1, replies that a is in shard 3, which group g2 serves.',
      aStored: 'Group g2 is just n3 here. It stores a without involving any other group.',
      bStored: {
        say: 'c2 writes b, which belongs to group g1, so n2 stores it.',
        more: 'To add a group, choose “A second group joins” in the scenario menu.',
      },
    },
    tasks: {
      cutOff: {
        ask: 'Isolate n3 together with client c2, then write on both sides.',
        button: 'Isolate and write',
        now: 'c1 writes b, which is on n2. c2 writes a, which is on n3.',
        stops: { bothDone: 'Both writes succeed. Each group manages its own keys independently.' },
      },
    },
    saw: ['Each group has its own keys and its own log.', 'The controller decides which group stores which keys.'],
    next: { secondJoin: 'Add a group', transfer: 'A transfer between two groups' },
  },
  'second-join': {
    question: {
      ask: 'In this store, a client asks for a key that is being moved. What happens?',
      options: { waits: 'It has to wait', answersFromCopy: 'g1 responds from its copy' },
    },
    stops: {
      g2Joins: 'g1 has all the shards. Now g2 joins and is assigned half of them.',
      configApplied: 'The change reaches g1’s log, and g1 stops serving those shards.',
      shardsPulled: 'g2 fetches them from g1.',
      requestWaits: 'A request for a moving key has to wait, because no group serves its shard now.',
      installed: 'As soon as a shard is committed in g2’s log, g2 starts serving it.',
      deleted: 'Only then does g1 delete its copy.',
      written: 'c2 has retried its write, and this time g2 stores a = 5.',
    },
    tasks: {
      moveShard: {
        ask: 'Move one more shard yourself.',
        button: 'Move shard 0 to g2',
        stops: { installed: 'Shard 0 has moved in the same way.' },
      },
    },
    saw: [
      'A shard is never served by more than one group at a time.',
      'A move is recorded in the logs of both groups.',
      'Many real stores copy the shard first, and pause only for the handover.',
    ],
    next: { twoOwners: 'Two groups serve one shard', transfer: 'A transfer between two groups' },
  },
  transfer: {
    question: {
      ask: 'Which value will it read?',
      options: { before: 'The one before the transfer', after: 'The one after it' },
    },
    stops: {
      began: 'The transfer moves 4 from a in g2 to b in g1. g2 is the coordinator.',
      voted: 'g1 logs its part, locks b and votes yes.',
      readWaits: 'c2 wants to read a. That key is locked, so c2 has to wait.',
      decided: 'Both groups are ready, so g2 logs the decision to commit.',
      applied: 'g1 adds 4 to b and unlocks it.',
      c2Reads: 'c2 reads a = 6. The locks kept it from seeing an unfinished transfer.',
    },
    saw: [
      'This is two-phase commit between groups, and each step is an entry in a group’s log.',
      'By default, MongoDB would not make the reader wait, and Redis Cluster would refuse the transfer.',
    ],
    next: {
      coordinatorDies: 'A coordinator crash that blocks nothing',
      forgottenCommit: 'A forgotten commit',
    },
  },
  'two-owners': {
    question: { ask: 'Now c2 reads a. What will it get?', options: { storedValue: '1', noValue: 'Not found' } },
    stops: {
      moveBegins: 'Shard 3, which holds a = 1, is about to move from g2 to g1.',
      twoOwners: 'With the rule off, g1 serves it immediately, without the data. g2 is still serving it too.',
      emptyRead: 'c2’s read went to g1, which has never seen a.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          installed: 'Now g1 waits until the data is in its log.',
          c2Reads: 'c2 waits briefly and then reads a = 1.',
        },
      },
    },
    saw: ['Being assigned a shard is not the same as having its data.'],
    next: { lostShard: 'A shard lost in transit', rules: 'See the rules' },
  },
  'lost-shard': {
    question: { ask: 'c1 reads b. Will it ever get the value?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      moveBegins: 'Shard 0, which holds b = 1, is about to move from g1 to g2.',
      shardPulled: 'g2 asks g1 for the data. The response will be lost.',
      shardLost: 'With the rule off, g1 deletes its copy as soon as it has responded. Now no group has b.',
      c1Waits: 'g2 keeps asking g1 for the shard, and c1 can only wait.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          installed: 'g1 still has its copy and sends it again.',
          deleted: 'g1 deletes its copy only after g2 has the data.',
        },
      },
    },
    saw: ['Keep the old copy until the new owner has acknowledged the data.'],
    next: { forgottenSession: 'A request that is executed twice', rules: 'See the rules' },
  },
} satisfies GuideTextTable;

export const shardedGuideStrings = defineStrings('shardedGuide', en);
