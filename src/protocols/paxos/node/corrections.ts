/** Fixes to Paxos that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const PAXOS_CORRECTIONS = {
  'proposer-replies-through-forwarder': {
    since: 9,
    text: 'A Paxos proposer replies to a forwarded request through the server that forwarded it.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof PAXOS_CORRECTIONS>();
