import { defineStrings } from '#model/language.ts';

export const fileStoreSubjectStrings = defineStrings('fileStoreSubject', {
  title: 'File store',
  question: 'How does a file survive the loss of several servers?',
  tool: 'Try your own files',
  aliases: [
    'distributed file system',
    'object storage',
    'HDFS',
    'Ceph',
    'chunks',
    'deduplication',
    'erasure coding',
    'Reed-Solomon',
    'rack awareness',
    'garbage collection',
    'checksums',
    'bit rot',
    'scrubbing',
  ],
});
