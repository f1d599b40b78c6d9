/** The English texts of the guides for the hash ring. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'put-and-get': {
    stops: {
      c1Writes: 'c1 writes x = 1. It can contact any server, and picks n1.',
      forwarded: 'x belongs to n3, n4 and n2, which are next to each other on the ring.',
      copiesSent: 'n3 stores it and sends copies to the other two.',
      writeDone: 'Two copies are enough here (W = 2), so the write is acknowledged.',
      readDone: 'c2 reads x through n2. Two replies are enough (R = 2), and both say 1.',
    },
    tasks: {
      crashReplica: {
        ask: 'Crash a server that stores x, then read x again.',
        actions: { crashN2: 'Crash and read x', crashN3: 'Crash and read x', crashN4: 'Crash and read x' },
        stops: { readDone: 'Two of the three replicas still reply: x = 1.' },
      },
    },
    saw: [
      'There is no leader. A key’s position on the ring decides which servers store it.',
      'Any two groups of two out of three servers have a server in common.',
    ],
    next: { partitionSiblings: 'Write on both sides of a partition', staleRead: 'When one reply is enough' },
  },
  'partition-siblings': {
    question: {
      ask: 'c1 writes “left” and c2 writes “right”. Which writes will succeed?',
      options: { both: 'Both', onlyOne: 'Only one' },
    },
    stops: {
      partition: 'The network splits, with a client on each side.',
      rightWritten: 'n3 and n4 store “right”. That is two copies, so c2’s write succeeds.',
      hintStored: 'On the other side, n1 stands in for an unreachable server.',
      leftWritten: 'That also makes two copies, so c1’s write of “left” succeeds too.',
      bothKept: 'The network heals. The writes were concurrent, so both values are kept.',
    },
    tasks: {
      read: {
        ask: 'Read x.',
        button: 'Read x',
        stops: { siblingsRead: 'c1 gets both values and has to merge them.' },
      },
    },
    saw: [
      'This store accepts writes on both sides of a partition.',
      'The price is conflicting values, which the client has to merge.',
    ],
    next: { shoppingCart: 'Merging two shopping carts', strictRefuses: 'A store that refuses instead' },
  },
  'stale-read': {
    question: { ask: 'Now c2 reads x from n1. What will it get?', options: { oldValue: '1', newValue: '2' } },
    stops: {
      c1Writes: 'x was 1. c1 has written 2, and one copy was enough (W = 1).',
      staleRead: 'n1 responds on its own (R = 1). Its copy of 2 has not arrived yet.',
    },
    tasks: {
      deliver: {
        ask: 'Let the copy arrive, then read again.',
        button: 'Deliver and read x',
        stops: { freshRead: 'Now n1 has the new value too.' },
      },
    },
    saw: [
      'An acknowledged write may be on only one server.',
      'If R + W > N, every read reaches a server that has the latest write.',
    ],
    next: { newThenOld: 'Even then, a read can go back in time', staleShare: 'How often are reads stale?' },
  },
  'hinted-handoff': {
    stops: {
      n4Crashes: 'n4 crashes. It is one of the three replicas of x.',
      writeDone: 'c1 writes x = 2. Two copies are enough, so the write succeeds.',
      hintStored: 'n1 stores the third copy, with a hint that it belongs to n4.',
    },
    tasks: {
      restart: {
        ask: 'Bring n4 back.',
        button: 'Restart',
        stops: { hintDelivered: 'n1 sends n4 the write that it missed, then deletes its own copy.' },
      },
    },
    saw: ['A write still gets three copies during a crash, because a neighbour stands in.'],
    next: { readRepair: 'A read finds a stale copy', hintDropped: 'A hint that is deleted too early' },
  },
  'no-tombstones': {
    question: {
      ask: 'n1 restarts, and c2 reads x from it. What will c2 get?',
      options: { oldValue: 'The old value, 1', noValue: 'Not found' },
    },
    stops: {
      n1Crashes: 'x is 1. n1, which has a copy, crashes.',
      deleted: 'Meanwhile x is deleted. With the rule off, the others keep no trace of it.',
      valueReturns: 'n1 still has x = 1, and no server knows that it was deleted.',
      copiedBack: 'The old value is even copied back to the others.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { staysDeleted: 'Now the others keep a tombstone. It is newer than n1’s value, so x stays deleted.' },
      },
    },
    saw: ['A delete has to be stored like any other write, as a tombstone.'],
    next: { noAntiEntropy: 'Stale copies that go unnoticed', rules: 'See the rules' },
  },
  'shopping-cart': {
    question: {
      ask: 'What will it find?',
      options: { milk: 'Milk', milkEggsBread: 'Milk, eggs, bread', both: 'Both' },
    },
    stops: {
      partition: 'The cart holds milk and eggs. Then the network splits.',
      eggsRemoved: 'c1 removes the eggs, and its side of the network accepts the write.',
      breadAdded: 'c2 adds bread, and the other side accepts that too.',
      c1Reads: 'The network heals, and the servers compare their copies. Then c1 reads the cart.',
      siblingsRead: 'c1 gets both versions. No server knows which is right, so c1 has to decide.',
      merged: 'c1 combines the two carts. The eggs that it removed are back.',
    },
    saw: [
      'A store that accepts every write may have to keep several versions.',
      'Merging the versions can bring back deleted items.',
    ],
    next: { strictRefuses: 'A store that refuses instead', clockSkew: 'The latest timestamp wins' },
  },
  'clock-skew': {
    question: { ask: 'Which value will remain?', options: { old: 'old', new: 'new' } },
    stops: {
      oldWritten: 'c1 writes “old” through n3, whose clock is five seconds ahead.',
      newRequested: 'c2 has read “old”. Now it writes “new” through n2.',
      newAcknowledged: 'c2’s write is acknowledged. But “old” has the later timestamp, so every server keeps “old”.',
      writeLost: 'c2 reads again and gets “old”. Its own write is lost.',
    },
    saw: [
      'Under “last write wins”, the last write is the one with the latest timestamp.',
      'A single fast clock can make later writes disappear.',
    ],
    next: { clockSkewSiblings: 'The same clock with version vectors', shoppingCart: 'Keeping both versions' },
  },
} satisfies GuideTextTable;

export const ringGuideStrings = defineStrings('ringGuide', en);
