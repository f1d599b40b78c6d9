/** Finds the event at which a run under load concludes. Its picture never settles, because requests keep coming. */
import type { Reading } from '#app/narration/rounds/reading.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Concluder } from '#model/story/conclusion.ts';
import type { World } from '#model/world.ts';
import { momentsAfter } from '#app/run/simulate.ts';

/** A load goes on for this long after the user's action, and for this long after the last round. */
const AFTER_ACTION_MS = 3_000;
const AFTER_ROUND_MS = 1_000;
/** A heavy load is watched for only this many events after the last round. */
const MOST_EVENTS_UNDER_LOAD = 2_000;

/** The first event from `seq` on at which a load has shown the effect of the user's latest action, or has ended. */
export function eventAfterLoad(concluder: Concluder, reading: Reading, branch: Branch, seq: number): number {
  const action = branch.script.findLast(([after]) => after < seq);
  if (action === undefined) return seq;
  const [after, actedAt] = action;
  const { at = 0, to = 0 } = reading.latest(branch, seq)?.round ?? {};
  const until = Math.max(actedAt + AFTER_ACTION_MS, at + AFTER_ROUND_MS);
  const limit = Math.max(after, to) + MOST_EVENTS_UNDER_LOAD;
  const isEnough = (world: World): boolean =>
    world.now >= until || world.seq >= limit || !concluder.isUnderLoad?.(world);
  let { world } = branch.moments[seq]!;
  if (!isEnough(world)) for ({ world } of momentsAfter(branch, seq)) if (isEnough(world)) break;
  return world.seq;
}
