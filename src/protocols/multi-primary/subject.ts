import type { SubjectDescription } from '#model/subject.ts';
import { multiPrimarySubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = {
  strings: multiPrimarySubjectStrings,
  comparedWith: 'MariaDB',
  featured: ['concurrent-writes', 'siblings', 'counter', 'last-ticket', 'anti-entropy'],
  groups: { basics: ['concurrent-writes', 'siblings', 'counter', 'shopping-cart'] },
  guarantees: ['write-anywhere', 'anti-entropy', 'counter', 'siblings'],
  limits: ['concurrent-writes', 'clock-skew', 'last-ticket', 'anti-entropy'],
};
