import type { SubjectDescription } from '#model/subject.ts';
import { storeSubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = {
  strings: storeSubjectStrings,
  featured: ['leader-crash', 'hot-key', 'retry-storm', 'cold-cache', 'lost-write'],
  groups: { failures: ['hot-key', 'retry-storm'], advanced: ['restore-backup'] },
  guarantees: ['leader-crash', 'hot-key', 'retry-storm'],
  limits: ['lost-write', 'hot-key', 'cold-cache', null],
};
