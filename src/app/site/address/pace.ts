/** Browsers limit how often the address may change, Safari to 100 times in 30 seconds. */

/** How long something that keeps changing must be idle before the address is written, in real ms. */
export const PACE_MS = 400;

const PERIOD_MS = 5000;
const MAX_AT_ONCE = 5;

let recent: readonly number[] = [];

/** How long to wait before writing the user's change. Usually not at all, because a reload may follow at once. */
export function delayOfEdit(now = Date.now()): number {
  recent = recent.filter((time) => Math.abs(now - time) < PERIOD_MS);
  if (recent.length >= MAX_AT_ONCE) return PACE_MS;
  recent = [...recent, now];
  return 0;
}
