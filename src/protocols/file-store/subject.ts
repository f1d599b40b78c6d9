import type { SubjectDescription } from '#model/subject.ts';
import { fileStoreSubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = { strings: fileStoreSubjectStrings };
