/** The English questions of the experiments that the storage subjects suggest. */
import { defineStrings } from '#model/language.ts';

export const questionStrings = defineStrings('storage-questions', {
  spread: 'Where do the requests go?',
  speed: 'What happens to the requests?',
  failures: 'How many requests fail?',
  served: 'How many requests succeed?',
  interrupted: 'What happens to its request?',
  succeeds: 'Does the request succeed?',
  chunksSent: 'One byte is new. How much is sent?',
  chunksLost: 'What happens to its chunks?',
  noticed: 'Does the store notice?',
  writable: 'Can clients still write?',
  restorable: 'Can the database still be restored?',
  recovered: 'Which rows does it have?',
});
