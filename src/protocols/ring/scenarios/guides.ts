/** The guides for the hash ring. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { ringGuideStrings } from '#protocols/ring/strings/en-guides.ts';

export const ringGuides = defineGuides(ringGuideStrings, {
  'put-and-get': {
    stops: {
      c1Writes: 'asks c1.1',
      forwarded: 'note forwards n1',
      copiesSent: 'note asks-for-copies n3',
      writeDone: 'note write-done n3',
      readDone: 'note read-done n2',
    },
    tasks: {
      crashReplica: {
        actions: {
          crashN2: { on: 'n2', does: 'crash {on}; request c2>n1 get x' },
          crashN3: { on: 'n3', does: 'crash {on}; request c2>n1 get x' },
          crashN4: { on: 'n4', does: 'crash {on}; request c2>n1 get x' },
        },
        any: true,
        solution: 'crash n4; request c2>n1 get x',
        stops: { readDone: 'reply c2.2 ok 1' },
      },
    },
    next: { partitionSiblings: 'ring/partition-siblings', staleRead: 'ring/stale-read' },
  },
  'partition-siblings': {
    question: { before: 'rightWritten', options: { both: 'reply c1.3 ok', onlyOne: 'else' } },
    stops: {
      partition: 'cut n2>n3',
      rightWritten: 'reply c2.2 ok',
      hintStored: 'note keeps-for n1',
      leftWritten: 'reply c1.3 ok',
      bothKept: 'note keeps-copy n2',
    },
    tasks: { read: { does: 'request c1>n3 get x', stops: { siblingsRead: 'reply c1.4 ok ["left","right"]' } } },
    next: { shoppingCart: 'ring/shopping-cart', strictRefuses: 'ring/strict-refuses' },
  },
  'stale-read': {
    question: { before: 'staleRead', options: { oldValue: 'reply c2.1 ok 1', newValue: 'reply c2.1 ok 2' } },
    stops: {
      c1Writes: 'reply c1.3 ok',
      staleRead: 'reply c2.1 ok',
    },
    tasks: { deliver: { does: 'release n3>n1; request c2>n1 get x', stops: { freshRead: 'reply c2.2 ok 2' } } },
    next: { newThenOld: 'ring/new-then-old', staleShare: 'ring/stale-share' },
  },
  'hinted-handoff': {
    stops: {
      n4Crashes: 'down n4',
      writeDone: 'reply c1.3 ok',
      hintStored: 'note keeps-for n1',
    },
    tasks: {
      restart: {
        on: 'n4',
        does: 'restart {on}',
        solution: 'restart n4',
        stops: { hintDelivered: 'note hint-delivered n1' },
      },
    },
    next: { readRepair: 'ring/read-repair', hintDropped: 'ring/hint-dropped' },
  },
  'no-tombstones': {
    question: { before: 'valueReturns', options: { oldValue: 'reply c2.1 ok 1', noValue: 'else' } },
    stops: {
      n1Crashes: 'down n1',
      deleted: 'reply c1.3 ok',
      valueReturns: 'broken Resurrection',
      copiedBack: 'note keeps-copy n2',
    },
    tasks: { ruleOn: { does: 'rule tombstones on', stops: { staysDeleted: 'reply c2.1 ok null' } } },
    next: { noAntiEntropy: 'ring/no-anti-entropy', rules: '#rules' },
  },
  'shopping-cart': {
    question: {
      before: 'siblingsRead',
      options: {
        milk: 'reply c1.4 ok milk',
        milkEggsBread: 'reply c1.4 ok milk+eggs+bread',
        both: 'reply c1.4 ok ["milk","milk+eggs+bread"]',
      },
    },
    stops: {
      partition: 'cut n1>n4',
      eggsRemoved: 'reply c1.3 ok',
      breadAdded: 'reply c2.2 ok',
      c1Reads: 'asks c1.4',
      siblingsRead: 'reply c1.4 ok',
      merged: 'reply c1.5 ok',
    },
    next: { strictRefuses: 'ring/strict-refuses', clockSkew: 'ring/clock-skew' },
  },
  'clock-skew': {
    question: { before: 'newAcknowledged', options: { old: 'reply c2.3 ok old', new: 'reply c2.3 ok new' } },
    stops: {
      oldWritten: 'reply c1.1 ok',
      newRequested: 'asks c2.2',
      newAcknowledged: 'reply c2.2 ok',
      writeLost: 'reply c2.3 ok old',
    },
    next: { clockSkewSiblings: 'ring/clock-skew-siblings', shoppingCart: 'ring/shopping-cart' },
  },
});
