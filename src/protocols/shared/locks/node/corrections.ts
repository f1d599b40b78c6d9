/** Fixes to the services whose clients can lose many locks at once. Older saved runs replay without them. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const LOCK_CORRECTIONS = {
  'lock-steps-bounded': {
    since: 8,
    text: 'Lock servers and clients limit the work of one step, however many locks are held or requests have piled up.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof LOCK_CORRECTIONS>();
