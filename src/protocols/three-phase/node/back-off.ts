/**
 * The quorum-based variants try again when too few sites reply in time. A late reply shows that the network is slow, so
 * the next attempt waits longer. Silence changes nothing, which keeps the recovery from a partition quick.
 */
import { lacks } from './corrections.ts';
import type { ActiveTransaction, Rank } from './state.ts';
import { changed, type SiteTurn } from './turn.ts';

const LARGEST_FACTOR = 256;
const REMEMBERED_ATTEMPTS = 64;

export function withExpiredAttempt(live: ActiveTransaction): ActiveTransaction {
  const expired = [...live.backOff.expired, live.entry.elected].slice(-REMEMBERED_ATTEMPTS);
  return changed(live, { backOff: { ...live.backOff, expired } });
}

/** Handles a reply to the attempt with this rank. */
export function backOffIfLate(turn: SiteTurn, live: ActiveTransaction, rank: Rank): void {
  if (lacks(turn.state.env, 'quorum-attempts-wait-longer')) return;
  const { factor, expired } = live.backOff;
  if (!expired.includes(rank)) return;
  turn.put(changed(live, { backOff: { factor: Math.min(2 * factor, LARGEST_FACTOR), expired: [] } }));
}
