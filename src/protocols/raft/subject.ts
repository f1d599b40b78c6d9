import type { SubjectDescription } from '#model/subject.ts';
import { raftSubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = {
  strings: raftSubjectStrings,
  comparedWith: 'etcd',
  featured: ['split-vote', 'minority-leader', 'joint-consensus'],
  picture: 'new-leader',
  groups: {
    basics: ['replication', 'snapshot'],
    failures: ['figure-7', 'figure-8', 'different-members', 'forced-recovery'],
    advanced: [
      'read-index',
      'lease',
      'lease-clock-skew',
      'single-server-change',
      'joint-consensus',
      'replace-member',
      'leadership-transfer',
      'leader-leaves',
      'pre-vote-migration',
    ],
  },
  guarantees: ['leader-crash', 'reordered-append', 'minority-leader'],
  limits: ['minority-leader', 'empty-disk', 'different-members', 'forced-recovery', null, null, null, null, null, null],
};
