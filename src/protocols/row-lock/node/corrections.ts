/** Fixes to the database lock that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const ROW_CORRECTIONS = {
  'late-take-ignored': {
    since: 8,
    text: 'The database ignores a request for a lock that its client has stopped asking for.',
  },
  'release-covers-attempt': {
    since: 8,
    text: 'An unlock also frees a row that a late copy of the same request has taken again.',
  },
  'flush-asynchronous-commits': {
    since: 14,
    text: 'An asynchronous commit reaches the disk within 200 ms, so any crash loses the latest commits and no older ones.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof ROW_CORRECTIONS>();
