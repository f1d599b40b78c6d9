import type { SubjectDescription } from '#model/subject.ts';
import { etcdLockSubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = {
  strings: etcdLockSubjectStrings,
  featured: ['paused-holder', 'holder-crashes', 'queue', 'renewed-for-ever', 'follower-hangs'],
  groups: {
    advanced: ['lease-checkpoints', 'through-a-follower', 'mixed-tokens'],
  },
  guarantees: ['holder-crashes', 'leader-crashes', null],
  limits: [
    'paused-holder',
    'follower-hangs',
    'stuck-watch',
    null,
    'ignores-lost-lock',
    null,
    null,
    'renewed-for-ever',
    'mixed-tokens',
  ],
};
