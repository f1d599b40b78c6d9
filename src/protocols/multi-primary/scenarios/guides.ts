/** The guides for multi-primary replication. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { multiPrimaryGuideStrings } from '#protocols/multi-primary/strings/en-guides.ts';

const PARTITION = 'cut n1>n2';
const N1_MERGES = { when: 'note resolves-conflict n1' };

export const guides = defineGuides(multiPrimaryGuideStrings, {
  'write-anywhere': {
    stops: {
      c1Writes: 'asks c1.1',
      accepted: 'note accepts-write n1',
      replicated: 'note updates-copy n3',
      c2Writes: 'note accepts-write n2',
      c2Reads: 'reply c2.2 ok 1',
    },
    tasks: {
      crashTwo: { does: 'crash n2; crash n3; request c1>n1 put x 3', stops: { stillWritable: 'reply c1.2 ok' } },
    },
    next: { concurrentWrites: 'multi-primary/concurrent-writes', antiEntropy: 'multi-primary/anti-entropy' },
  },
  'concurrent-writes': {
    question: {
      before: 'merged',
      options: { tea: 'reply c1.3 ok tea', coffee: 'reply c1.3 ok coffee', both: 'seen Siblings' },
    },
    stops: {
      partition: PARTITION,
      tea: 'reply c1.2 ok',
      coffee: 'reply c2.1 ok',
      merged: N1_MERGES,
      read: 'reply c1.3 ok',
    },
    tasks: {
      keepSiblings: { does: 'set conflicts siblings', stops: { bothKept: 'seen Siblings' } },
    },
    next: { clockSkew: 'multi-primary/clock-skew', siblings: 'multi-primary/siblings' },
  },
  'clock-skew': {
    question: { before: 'discarded', options: { old: 'reply c2.3 ok old', new: 'reply c2.3 ok new' } },
    stops: {
      oldWritten: 'reply c1.1 ok',
      oldRead: 'reply c2.1 ok old',
      newRequested: 'asks c2.2',
      discarded: 'note discards-write n2',
      writeLost: 'reply c2.3 ok old',
    },
    tasks: { hybrid: { does: 'set timestamps hybrid', stops: { newKept: 'reply c2.3 ok new' } } },
    next: { siblings: 'multi-primary/siblings', concurrentWrites: 'multi-primary/concurrent-writes' },
  },
  siblings: {
    stops: {
      partition: PARTITION,
      bothWritten: 'reply c2.1 ok',
      bothKept: N1_MERGES,
      read: 'reply c1.3 ok ["coffee","tea"]',
    },
    tasks: {
      resolve: { does: 'request c1>n1 put x juice', stops: { replaced: 'note updates-copy n3 value=juice' } },
    },
    next: { counter: 'multi-primary/counter', shoppingCart: 'multi-primary/shopping-cart' },
  },
  counter: {
    question: {
      before: 'merged',
      options: { thirteen: 'reply c1.3 ok 13', fifteen: 'reply c1.3 ok 15', twentyFive: 'reply c1.3 ok 25' },
    },
    stops: {
      partition: PARTITION,
      twoMore: 'reply c1.2 ok',
      threeMore: 'reply c2.1 ok',
      merged: N1_MERGES,
      read: 'reply c1.3 ok',
    },
    next: { lastTicket: 'multi-primary/last-ticket', sharedCount: 'multi-primary/shared-count' },
  },
  'last-ticket': {
    question: { before: 'secondSale', options: { sold: 'reply c2.1 ok true', refused: 'reply c2.1 ok false' } },
    stops: {
      partition: PARTITION,
      firstSale: 'reply c1.2 ok true',
      secondSale: 'reply c2.1 ok true',
      merged: N1_MERGES,
    },
    tasks: {
      oneSeller: {
        does: 'without partition; without request c2; at 220 request c2>n1 decrement tickets',
        stops: { refused: 'note refuses-decrement n1' },
      },
    },
    next: { raft: 'raft/minority-leader', shoppingCart: 'multi-primary/shopping-cart' },
  },
  'shopping-cart': {
    question: {
      before: 'merged',
      options: { empty: 'reply c1.5 ok []', milk: 'reply c1.5 ok ["milk"]', both: 'reply c1.5 ok ["eggs","milk"]' },
    },
    stops: {
      partition: PARTITION,
      milkAdded: 'reply c2.1 ok',
      emptied: 'reply c1.4 ok',
      merged: N1_MERGES,
      read: 'reply c1.5 ok',
    },
    next: { dynamoCart: 'ring/shopping-cart', counter: 'multi-primary/counter' },
  },
  'anti-entropy': {
    question: { before: 'staleRead', options: { old: 'reply c2.1 ok 1', new: 'reply c2.1 ok 2' } },
    stops: {
      n3Crashes: 'down n3',
      written: 'reply c1.2 ok',
      n3Restarts: 'up n3',
      staleRead: 'reply c2.1 ok 1',
      asks: 'note requests-sync n3',
      caughtUp: 'note updates-copy n3',
    },
    tasks: {
      ruleOff: { does: 'rule anti-entropy off', stops: { staysStale: 'reply c2.2 ok 1' } },
    },
    next: { merkle: 'ring/merkle', arrivalOrder: 'multi-primary/arrival-order' },
  },
  'arrival-order': {
    stops: {
      bothWritten: 'note accepts-write n2',
      n2Overwrites: 'note resolves-conflict n2',
      swapped: 'broken StrongConvergence',
    },
    tasks: { ruleOn: { does: 'rule merge-copies on', stops: { agreed: 'seen Replicated' } } },
    next: { sharedCount: 'multi-primary/shared-count', rules: '#rules' },
  },
  'shared-count': {
    question: { before: 'likeLost', options: { one: 'reply c1.2 ok 1', two: 'reply c1.2 ok 2' } },
    stops: { bothCounted: 'note accepts-write n2', likeLost: 'broken NoLostUpdate', read: 'reply c1.2 ok' },
    tasks: { ruleOn: { does: 'rule per-server-counts on', stops: { bothKept: 'reply c1.2 ok 2' } } },
    next: { counter: 'multi-primary/counter', rules: '#rules' },
  },
});
