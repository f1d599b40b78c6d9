import { correctionChecker, type Corrections } from '#model/corrections.ts';
import { BOUNDED_BUFFERS, NETWORK_CORRECTIONS } from '#model/network-corrections.ts';

export const OWN_CORRECTIONS = {
  'wait-for-slow-reply': {
    since: 8,
    text: 'A client that has no other request to send waits for the reply to a write until its deadline.',
  },
} as const satisfies Corrections;

export const OWN_NETWORK_CORRECTIONS = {
  [BOUNDED_BUFFERS]: { ...NETWORK_CORRECTIONS[BOUNDED_BUFFERS], since: 15 },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof OWN_CORRECTIONS>();
