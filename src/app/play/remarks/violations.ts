/** Finds the violations that a reader must see, whatever the remarks say. The branch must not be the one on screen. */
import { readingOf } from '#app/narration/rounds/stops.ts';
import type { Place } from '#app/play/handout.ts';
import { guaranteeOf, type Branch } from '#app/run/branch.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Round } from '#model/story/story.ts';
import type { Trace } from '#model/trace.ts';
import { placeAt, rankOf, roundsAfter } from './places.ts';

/** A failure is a property that does not hold, but that the protocol does not guarantee under this fault. */
const isViolation = ({ kind }: Round): boolean => kind === 'violation' || kind === 'failure';

/** The first round with a violation that comes after event `seq` and before `place`. */
export async function findViolation(branch: Branch, seq: number, place: Place): Promise<Place | null> {
  const reading = await readingOf(branch, FIXED_LANGUAGE);
  const inconsistent = await findInconsistency(branch, place.to);
  const after = (event: number): Round | null => reading.after(branch, event, place.to);
  for (let round = after(seq); round !== null && round.to < rankOf(place); round = after(round.to))
    if (isViolation(round) || (seq < inconsistent && inconsistent <= round.to)) return placeAt(branch, round.to);
  return null;
}

/** The event that violates sequential consistency, or 0. It has no round of its own, and only a replay checks for it. */
async function findInconsistency(branch: Branch, length: number): Promise<number> {
  if (guaranteeOf(branch) !== 'sequential') return 0;
  const { plugin, scenario, script, moments } = branch;
  const trace: Trace = { version: 1, scenario, script, length };
  const shared = { trace, moments: moments.slice(0, length + 1), position: 0, checksum: null };
  return (await replayInSlices(plugin, shared, () => {})).branch.promises.at(-1) ?? 0;
}

/** The last event of the last such round after event `seq`, or 0 if there is none. */
export async function findLastViolation(branch: Branch, seq: number): Promise<number> {
  const reading = await readingOf(branch, FIXED_LANGUAGE);
  return [...roundsAfter(reading, branch, seq)].findLast(isViolation)?.to ?? 0;
}
