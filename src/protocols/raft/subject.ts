import type { SubjectDescription } from '#model/subject.ts';
import { raftSubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = {
  strings: raftSubjectStrings,
  comparedWith: 'etcd',
  featured: ['split-vote', 'minority-leader', 'three-regions'],
  picture: 'new-leader',
  groups: {
    basics: ['replication', 'snapshot'],
    failures: [
      'figure-7',
      'figure-8',
      'different-members',
      'stuck-disk',
      'forced-recovery',
      'three-regions',
      'two-data-centres',
    ],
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
      'far-leader',
    ],
  },
  guarantees: ['leader-crash', 'reordered-append', 'minority-leader'],
  limits: ['minority-leader', 'empty-disk', 'different-members', 'forced-recovery', null, null, null, null, null, null],
};
