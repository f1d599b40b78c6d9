import type { SubjectDescription } from '#model/subject.ts';
import { multiPaxosSubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = {
  strings: multiPaxosSubjectStrings,
  featured: ['leader-crash', 'hole', 'pipelining', 'duel', 'reconfiguration'],
  picture: 'leader-crash',
  groups: {
    failures: ['duel'],
    advanced: [
      'rung-basic',
      'rung-leader',
      'rung-multi',
      'rung-pipelined',
      'rung-full',
      'rung-thrifty',
      'reconfiguration',
      'snapshot',
      'read-round',
      'lease',
      'lease-pause',
      'lease-clock-skew',
    ],
  },
  guarantees: ['leader-crash', 'pipelining', 'duel'],
  limits: [null, 'duel-broken', null, null, null, null, null, null],
};
