/** The English texts of the guides for multi-primary replication. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const WATER = 'x is “water” on every server. Then a partition separates n1 and c1 from the rest.';
const COUNTER = 'A counter that merges';
const CART = 'A set that merges';
const SIBLINGS = 'Keep both writes instead';
const SHARED_COUNT = 'What if all servers share one count?';
const RULES = 'See the rules';

const en = {
  'write-anywhere': {
    stops: {
      c1Writes: 'All three servers accept writes. c1 sends x = 1 to n1.',
      accepted: 'n1 stores the write and acknowledges it without waiting for the others. It also sends them a copy.',
      replicated: 'The copies arrive, and every server now has x = 1.',
      c2Writes: 'c2 writes y = 2 to a different server, n2, which does the same.',
      c2Reads: 'c2 reads x, and n2 responds from its own copy.',
    },
    tasks: {
      crashTwo: {
        ask: 'Crash two of the three servers, and write again.',
        button: 'Crash n2 and n3, then write',
        stops: {
          stillWritable: 'The remaining server still accepts the write. Unlike in Galera, it needs no majority.',
        },
      },
    },
    saw: [
      'A write takes one round trip to any server that is up.',
      'The other servers receive it only afterwards, so two writes can conflict.',
    ],
    next: { concurrentWrites: 'Two writes to the same key', antiEntropy: 'How a server catches up' },
  },
  'concurrent-writes': {
    question: {
      ask: 'The partition will heal. What will c1 read then?',
      options: { tea: '“tea”', coffee: '“coffee”', both: 'Both values' },
    },
    stops: {
      partition: WATER,
      tea: 'c1 writes “tea”, and n1 acknowledges it.',
      coffee: 'A little later, c2 writes “coffee” on the other side. That is acknowledged too.',
      merged: 'The partition has healed, and n1 receives “coffee”. It has the greater timestamp, so n1 discards “tea”.',
      read: 'c1 reads “coffee”. Its own write is lost, and it never received an error.',
    },
    tasks: {
      keepSiblings: {
        ask: 'Run again with version vectors instead of timestamps.',
        button: 'Keep siblings',
        stops: { bothKept: 'Now {node} detects that the writes were concurrent, and keeps both.' },
      },
    },
    saw: ['Last-writer-wins makes the copies converge by discarding acknowledged writes.'],
    next: { clockSkew: 'When the last writer does not win', siblings: SIBLINGS },
  },
  'clock-skew': {
    question: { ask: 'c2 will read x again afterwards. What will it get?', options: { old: '“old”', new: '“new”' } },
    stops: {
      oldWritten: 'n1’s clock is five seconds ahead. c1 writes “old” there, and the write gets the timestamp 5110.',
      oldRead: 'c2 reads “old” from n2, whose clock is correct.',
      newRequested: 'Now c2 writes “new” to n2. There is no partition, and no other write is in progress.',
      discarded: '“new” gets the timestamp 230, which is less than 5110. n2 acknowledges the write and discards it.',
      writeLost: 'c2 reads “old”. Writes of x to n2 will keep disappearing for almost five seconds.',
    },
    tasks: {
      hybrid: {
        ask: 'Run again, and make each timestamp greater than that of the value it replaces.',
        button: 'Use hybrid timestamps',
        stops: { newKept: '“new” gets the timestamp 5111, so it replaces “old”.' },
      },
    },
    saw: [
      'With wall-clock timestamps, one fast clock can make later writes disappear.',
      'Hybrid timestamps prevent that, but concurrent writes are still lost.',
    ],
    next: { siblings: 'Version vectors need no clocks', concurrentWrites: 'Two concurrent writes' },
  },
  siblings: {
    stops: {
      partition: WATER,
      bothWritten: 'c1 writes “tea” and c2 writes “coffee”. Each version vector counts an update that the other lacks.',
      bothKept: 'The partition has healed. Neither vector includes the other, so n1 keeps both values as siblings.',
      read: 'c1 reads both values, and has to decide what they mean.',
    },
    tasks: {
      resolve: {
        ask: 'Resolve the conflict with a new write.',
        button: 'Write “juice”',
        stops: { replaced: 'n1 had both siblings, so “juice” replaces them on every server.' },
      },
    },
    saw: [
      'Version vectors tell a newer write from a concurrent one without using clocks.',
      'No write is lost, but the application has to merge the siblings.',
    ],
    next: { counter: COUNTER, shoppingCart: CART },
  },
  counter: {
    question: {
      ask: 'The partition will heal. What will the counter be then?',
      options: { thirteen: '13', fifteen: '15', twentyFive: '25' },
    },
    stops: {
      partition: 'A post has 10 likes. Then a partition separates n1 and c1 from the rest.',
      twoMore: 'c1 adds 2 likes. n1 adds them to its own entry, and shows 12.',
      threeMore: 'c2 adds 3 likes. n2 adds them to a separate entry, and shows 13.',
      merged: 'The merge takes the larger count in each entry: 12 for n1 and 3 for n2.',
      read: 'c1 reads the sum, 15. Every like is counted exactly once.',
    },
    saw: [
      'This counter is a CRDT: its copies can be merged in any order, any number of times.',
      'The application never sees a conflict.',
    ],
    next: { lastTicket: 'Can it count tickets too?', sharedCount: SHARED_COUNT },
  },
  'last-ticket': {
    question: {
      ask: 'Now c2 asks n2 for a ticket. What will n2 do?',
      options: { sold: 'Sell one', refused: 'Refuse' },
    },
    stops: {
      partition: 'One ticket is left. Then a partition separates n1 and c1 from the rest.',
      firstSale: 'n1 checks that a ticket is left, and sells it to c1.',
      secondSale: 'n2 has not heard of that sale. Its copy still shows one ticket, so it sells it too.',
      merged: 'The partition has healed. The merge counts both sales correctly, and the result is −1.',
    },
    tasks: {
      oneSeller: {
        ask: 'Run again without the partition, and send both clients to n1 at the same time.',
        button: 'Sell only on n1',
        stops: { refused: 'n1 handles one request after the other, so it refuses the second.' },
      },
    },
    saw: [
      'The copies converged and no update was lost, but one ticket was sold twice.',
      'To enforce a limit, servers have to coordinate before they respond.',
    ],
    next: { raft: 'How Raft handles a partition', shoppingCart: CART },
  },
  'shopping-cart': {
    question: {
      ask: 'The partition will heal. What will be in the cart then?',
      options: { empty: 'Nothing', milk: 'Only milk', both: 'Eggs and milk' },
    },
    stops: {
      partition: 'The cart holds eggs and milk. Then a partition separates n1 and c1 from the rest.',
      milkAdded: 'c2 adds milk again, on n2.',
      emptied: 'Afterwards, c1 removes the eggs and the milk on n1, which has not seen c2’s add.',
      merged: 'A remove cancels only the adds that its server had seen. c2’s milk stays, and the eggs are gone.',
      read: 'c1 finds milk in the cart, although its remove came later.',
    },
    saw: [
      'In an observed-remove set, an add wins over a concurrent remove.',
      'Removed elements do not come back just because another server has an old copy.',
    ],
    next: { dynamoCart: 'A cart in which removed items come back', counter: COUNTER },
  },
  'anti-entropy': {
    question: { ask: 'c2 now reads x from n3. What will it get?', options: { old: '1', new: '2' } },
    stops: {
      n3Crashes: 'x is 1 on every server. Then n3 crashes.',
      written: 'c1 writes x = 2. The copy for n3 is lost, and n1 does not resend it.',
      n3Restarts: 'n3 restarts with the data on its disk.',
      staleRead: 'n3 does not know that it has missed an update, so it returns 1.',
      asks: 'Every server regularly sends its version vectors to another one. Now n3 sends its own to n1.',
      caughtUp: 'n1 sees that n3 lacks an update of x, and sends its copy. n3 has caught up.',
    },
    tasks: {
      ruleOff: {
        ask: 'Run again without anti-entropy.',
        button: 'Switch anti-entropy off',
        stops: {
          staysStale: 'Half a second after its restart, n3 still returns 1. Only another write would repair it.',
        },
      },
    },
    saw: [
      'Anti-entropy makes the copies converge, however many messages were lost.',
      'Until then, reads can be stale.',
    ],
    next: { merkle: 'Anti-entropy with hash trees', arrivalOrder: 'What if copies are not merged?' },
  },
  'arrival-order': {
    stops: {
      bothWritten:
        'n1 accepts “tea” and n2 accepts “coffee” at almost the same time. Each sends its value to the others.',
      n2Overwrites: 'With the rule off, a received copy simply overwrites the local one. n2 now has “tea”.',
      swapped: 'The servers have received the same two writes in different orders, and they disagree.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          agreed: 'Now every server compares the timestamps and keeps “coffee”, whichever write arrives first.',
        },
      },
    },
    saw: [
      'Copies converge only if the result of a merge does not depend on the order of arrival.',
      'By default, two PostgreSQL or MariaDB servers that replicate to each other swap values like this.',
    ],
    next: { sharedCount: SHARED_COUNT, rules: RULES },
  },
  'shared-count': {
    question: {
      ask: 'A merge takes the larger count. What will c1 read?',
      options: { one: 'A total of 1', two: 'A total of 2' },
    },
    stops: {
      bothCounted: 'With the rule off, all servers share one count. n1 and n2 both raise it from 0 to 1.',
      likeLost: '{node} merges 1 with 1 and gets 1. It cannot tell that these were different likes.',
      read: 'Both likes were acknowledged, but c1 reads 1.',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { bothKept: 'Now n1 and n2 each have their own entry, and the sum is 2.' } },
    },
    saw: ['Copies can agree and still be wrong. A counter needs one entry per server.'],
    next: { counter: COUNTER, rules: RULES },
  },
} satisfies GuideTextTable;

export const multiPrimaryGuideStrings = defineStrings('multiPrimaryGuide', en);
