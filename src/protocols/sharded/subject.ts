import type { SubjectDescription } from '#model/subject.ts';
import { shardedSubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = {
  strings: shardedSubjectStrings,
  comparedWith: 'MongoDB',
  featured: ['second-join', 'transfer', 'coordinator-dies', 'leader-dies-pulling', 'forgotten-commit'],
  groups: {
    advanced: ['hot-shard', 'range-split', 'ring-join', 'move-waits'],
  },
  guarantees: ['coordinator-dies', 'second-join', 'leader-dies-pulling', 'stale-client'],
  limits: [null, 'controller-partition', null],
};
