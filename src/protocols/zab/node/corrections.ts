/** Fixes to ZAB that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const ZAB_CORRECTIONS = {
  'client-order': {
    since: 8,
    protects: ['ClientOrder'],
    text: 'A ZAB leader refuses a delayed write once it has handled a later write or sync of the same client.',
  },
  'replay-in-batches': {
    since: 8,
    text: 'A ZAB server that has a long history to deliver does so in several steps before it serves clients.',
  },
  'bounded-proposals': {
    since: 8,
    text: 'A ZAB leader limits its outstanding requests, and commits a backlog of proposals in several steps.',
  },
  'register-after-expiry': {
    since: 8,
    text: 'A ZAB server responds to a request for a new session even if an earlier request of that client is still pending.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof ZAB_CORRECTIONS>();
