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
  'stale-configurations-refreshed': {
    since: 9,
    text: 'Groups and clients find a newer configuration even if the servers that they asked first are cut off and still respond.',
  },
  'replies-retrace-route': {
    since: 9,
    text: 'If a leader’s direct replies to another group do not arrive, they return through the follower that forwarded the request.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof SHARDED_CORRECTIONS>();
