import { defineStrings } from '#model/language.ts';

export const fileStoreSubjectStrings = defineStrings('fileStoreSubject', {
  title: 'File store',
  question: 'How do files survive when the servers that hold them are destroyed?',
  aliases: ['distributed file system', 'erasure coding', 'deduplication'],
});
