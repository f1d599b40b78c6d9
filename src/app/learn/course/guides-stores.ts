/** The questions, stops and tasks of the lessons on quorums, reads, conflicts and locks. */
import type { GuideScripts } from '#model/story/guide-script.ts';
import type { storeTexts } from './strings/en-guides-stores.ts';

const QUORUMS = 'set readQuorum 2; set writeQuorum 2';
const READ_INDEX = 'without request c1>n1 get; at 1000 request c1>n1 get x read-index';
const CHECKED_WRITE = 'without request c1>n1 put file v1; at 910 request c1>n1 cas file v0 v1';
const READ_THEN_TAKE = [
  'without request; without pause; without resume',
  'at 150 request c1>n1 get lock; at 150 request c2>n1 get lock',
  'at 400 request c1>n1 put lock c1; at 500 request c2>n1 put lock c2',
].join('; ');

export const storeScripts: GuideScripts<typeof storeTexts> = {
  'acknowledged-write': {
    question: {
      before: 'staleRead',
      options: { newValue: 'reply c2.1 ok 2', oldValue: 'reply c2.1 ok 1', error: 'reply c2.1 fail' },
      rightWith: { newValue: QUORUMS },
    },
    stops: {
      acknowledged: 'reply c1.3 ok',
      staleRead: 'reply c2.1 ok 1',
    },
    tasks: {
      largerQuorums: {
        does: QUORUMS,
        stops: {
          acknowledged: 'reply c1.3 ok',
          freshRead: 'reply c2.1 ok 2',
        },
      },
    },
  },
  'slow-replica': {
    question: {
      before: 'firstDone',
      options: {
        underOneSecond: { comes: 'reply c1.8 ok', between: [0, 1000] },
        oneToTwoSeconds: { comes: 'reply c1.8 ok', between: [1001, 2000] },
        overTwoSeconds: { comes: 'reply c1.8 ok', between: [2001, Infinity] },
      },
      rightWith: { overTwoSeconds: 'set writeQuorum 3' },
    },
    stops: {
      writesBegin: 'asks c1.1',
      firstDone: 'reply c1.1 ok',
      allDone: 'reply c1.8 ok',
    },
    tasks: { waitForAll: { does: 'set writeQuorum 3', stops: { allDone: 'reply c1.8 ok' } } },
  },
  'local-read': {
    question: {
      before: 'staleRead',
      options: { oldValue: 'reply c1.2 ok 1', newValue: 'reply c1.2 ok 2', nothing: 'else' },
      rightWith: {
        newValue: `${READ_INDEX}; at 1200 heal`,
        nothing: { changes: READ_INDEX, when: 'note client-no-answer c1 seq=2' },
      },
    },
    tasks: {
      readIndex: {
        does: `${READ_INDEX}; at 1200 heal`,
        stops: {
          readWaits: 'note read-round-began n1',
          freshRead: 'reply c1.2 ok 2',
        },
      },
    },
  },
  lease: {
    question: {
      before: 'leaseOutlived',
      options: { noValue: 'else', oldValue: 'reply c1.2 ok 1', newValue: 'reply c1.2 ok 2' },
      rightWith: { noValue: { changes: 'without clock', when: 'note client-no-answer c1 seq=2' } },
    },
    tasks: {
      noDrift: {
        does: 'without clock',
        stops: {
          n1StepsDown: 'note steps-down-no-quorum n1',
          noStaleRead: 'note client-no-answer c1 seq=2',
        },
      },
    },
  },
  'overlapping-quorums': {
    question: {
      before: 'secondRead',
      options: { newValue: 'reply c2.2 ok 2', oldValue: 'reply c2.2 ok 1', error: 'reply c2.2 fail' },
      rightWith: { newValue: 'set readQuorum 3' },
    },
    stops: {
      writeBegins: 'asks c1.3',
      firstRead: 'reply c2.1 ok 2',
      secondRead: 'reply c2.2 ok 1',
      thirdRead: 'reply c2.3 ok 2',
    },
  },
  'partitioned-writes': {
    question: {
      before: 'siblings',
      options: {
        left: 'reply c1.4 ok left',
        right: 'reply c1.4 ok right',
        bothValues: 'reply c1.4 ok ["left","right"]',
      },
      rightWith: {
        left: 'set conflicts last-writer-wins; at 450 clock n2 jump 50ms',
        right: 'set conflicts last-writer-wins',
      },
    },
    stops: {
      partition: 'cut n2>n3',
      bothWritten: 'reply c1.3 ok',
      siblings: 'seen Siblings',
    },
    tasks: {
      merge: {
        does: 'request c1>n3 put x both; request c1>n3 get x',
        stops: { siblingsReplaced: 'reply c1.6 ok both' },
      },
      strictQuorums: {
        does: 'set sloppy false',
        stops: { notAcknowledged: 'reply c1.3 unknown' },
      },
    },
  },
  timestamps: {
    question: {
      before: 'newAcknowledged',
      options: { new: 'reply c2.3 ok new', old: 'reply c2.3 ok old', bothValues: 'seen Siblings' },
      rightWith: { new: 'without clock' },
    },
    tasks: {
      versionVectors: { does: 'set conflicts siblings', stops: { replaced: 'reply c2.3 ok new' } },
    },
  },
  'paused-lock-holder': {
    question: {
      before: 'lateWrite',
      options: { newerWrite: 'reply c2.3 ok v2', lateWrite: 'reply c2.3 ok v1' },
      rightWith: { newerWrite: CHECKED_WRITE },
    },
    stops: {
      c1Paused: 'does pause c1',
      c2TakesOver: 'reply c2.2 ok',
      lateWrite: 'reply c1.3 ok',
      c2Reads: 'reply c2.3 ok v1',
    },
    tasks: {
      compareAndSet: {
        does: CHECKED_WRITE,
        stops: {
          writeRefused: 'reply c1.3 ok false',
          c2Reads: 'reply c2.3 ok v2',
        },
      },
      readThenTake: {
        does: READ_THEN_TAKE,
        stops: {
          bothFindFree: 'asks c1.2',
          bothTakeLock: 'reply c2.2 ok',
        },
      },
    },
  },
  'last-ticket': {
    question: {
      before: 'secondSale',
      options: { zero: 'reply c1.3 ok 0', minusOne: 'reply c1.3 ok -1', one: 'reply c1.3 ok 1' },
      rightWith: { zero: 'without partition' },
    },
    stops: {
      partition: 'cut n1>n2',
      firstSale: 'reply c1.2 ok true',
      secondSale: 'reply c2.1 ok true',
      merged: 'note resolves-conflict n1',
      read: 'reply c1.3 ok',
    },
  },
};
