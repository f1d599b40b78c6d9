import { defineStrings } from '#model/language.ts';

export const storeSubjectStrings = defineStrings('storeSubject', {
  title: 'The whole store',
  question: 'What do users notice when a part of the system fails?',
  aliases: [
    'distributed key-value store',
    'YCSB',
    'group commit',
    'system design',
    'hot key',
    'cold cache',
    'cache stampede',
    'resharding',
    'latency spike',
    'capacity planning',
  ],
});
