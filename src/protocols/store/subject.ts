import type { SubjectDescription } from '#model/subject.ts';
import { storeSubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = { strings: storeSubjectStrings };
