/** Fixes to the way in which a plan's `write`, `read` and `propose` find their client. */
import { correctionChecker, type Correctable, type Corrections } from './corrections.ts';

export const CHOOSE_READY_CLIENT = 'choose-ready-client';

export const ROUTING_CORRECTIONS = {
  [CHOOSE_READY_CLIENT]: {
    since: 16,
    text: 'Plan lines for different servers at the same time compete, a write on a minority gets a client that has a session, and a write on the ring reads first.',
  },
} as const satisfies Corrections;

const lacks = correctionChecker<typeof CHOOSE_READY_CLIENT>();

/** `lacks` alone is not enough, because a run never lacks a correction that its protocol does not list. */
export function choosesReadyClient(listed: Corrections | undefined, run: Correctable): boolean {
  return listed?.[CHOOSE_READY_CLIENT] !== undefined && !lacks(run, CHOOSE_READY_CLIENT);
}
