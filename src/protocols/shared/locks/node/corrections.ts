/** Fixes to the code that the lock services share. Older saved runs replay without them. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const LOCK_CORRECTIONS = {
  'lock-steps-bounded': {
    since: 8,
    text: 'Lock servers and clients limit the work of one step, however many locks are held or requests have piled up.',
  },
  'rotate-past-redirects': {
    since: 9,
    text: 'An etcd or Consul client that was redirected to a silent leader goes on to a server that it has not asked yet.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof LOCK_CORRECTIONS>();
