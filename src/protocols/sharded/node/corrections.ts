/** Fixes to the sharded store that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const SHARDED_CORRECTIONS = {
  'transactions-read-any-key': {
    since: 8,
    protects: ['ExactlyOnce'],
    text: 'A transaction can read every key, whatever its name.',
  },
  'sharded-polls-in-batches': {
    since: 8,
    text: 'A leader retries its open transactions in batches, however many there are.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof SHARDED_CORRECTIONS>();
