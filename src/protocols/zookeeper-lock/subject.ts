import type { SubjectDescription } from '#model/subject.ts';
import { zookeeperLockSubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = {
  strings: zookeeperLockSubjectStrings,
  featured: ['paused-holder', 'holder-crashes', 'waiting-in-line', 'lock-outlives-leader', 'election'],
  groups: {
    advanced: [
      'election',
      'leader-awaited',
      'leader-missed',
      'lock-revoked',
      'revocation-needs-consent',
      'conditional-delete',
      'own-timeouts',
      'session-needs-password',
    ],
  },
  guarantees: ['holder-crashes', 'holder-cut-off', 'lock-outlives-leader', null],
  limits: ['paused-holder', null, 'fast-leader-clock', null, null],
};
