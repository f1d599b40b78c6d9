/** What went on at a node, one thing after the other: for lanes. */
import { withLast } from '#base/copies.ts';
import type { Millis } from '#model/protocol.ts';

/** `to` null: it goes on. */
export interface Period {
  readonly from: Millis;
  readonly to: Millis | null;
}

/** What went on ends now, and the next period begins, if there is any. */
export function nextPeriod<P extends Period>(
  periods: readonly P[],
  now: Millis,
  next: Omit<P, 'from' | 'to'> | null,
): readonly P[] {
  const last = periods.at(-1);
  const ended = last?.to === null ? periods.with(-1, { ...last, to: now }) : periods;
  return next === null ? ended : withLast(ended, { from: now, to: null, ...next } as unknown as P);
}
