import type { SubjectDescription } from '#model/subject.ts';
import { chubbySubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = {
  strings: chubbySubjectStrings,
  featured: ['paused-holder', 'holder-crashes', 'jeopardy-and-back', 'delayed-request', 'sleeping-cache'],
  groups: {
    advanced: ['ephemeral-file', 'access-control', 'deleted-file', 'check-sequencer', 'own-lock-delay'],
  },
  guarantees: ['handles-after-fail-over', 'jeopardy-and-back', 'holder-crashes', 'no-jeopardy'],
  limits: ['paused-holder', null, 'sleeping-cache', null, null],
};
