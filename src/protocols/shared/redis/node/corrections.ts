/** Fixes to the Redis client that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const REDIS_CORRECTIONS = {
  'seek-master-everywhere': {
    since: 9,
    text: 'A client that looks for a single Redis master tries every server before it returns to one, and pauses if all of them are replicas.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof REDIS_CORRECTIONS>();
