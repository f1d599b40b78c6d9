/** Fixes to three-phase commit that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const THREE_PHASE_CORRECTIONS = {
  'lone-site-decides-first': {
    since: 8,
    text: 'A restarted site that is alone in a transaction decides it before it begins another one.',
  },
  'three-phase-recovers-in-batches': {
    since: 8,
    text: 'A restarted site resumes its open transactions in batches, however many there are.',
  },
  'three-phase-wakes-in-batches': {
    since: 8,
    text: 'When locks are released, a site resumes the waiting transactions in batches, however many there are.',
  },
  'commit-keeps-reads': {
    since: 8,
    text: 'In quorum commit, an abortable coordinator that commits a transaction returns everything that the transaction has read.',
  },
  'quorum-attempts-wait-longer': {
    since: 9,
    text: 'In the quorum-based variants, a site doubles its timeouts for a transaction when a state arrives too late, so that it also decides on a slow network.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof THREE_PHASE_CORRECTIONS>();
