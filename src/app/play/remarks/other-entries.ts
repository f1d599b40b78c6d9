/**
 * The places of a comparison and of a key placement. Two runs share only their clock, so a comparison's places are times.
 * Those of a placement are the numbers of its changes that have been applied.
 */
import type { Lab } from '#app/lab.ts';
import type { HandoutEntry, Place, Remark } from '#app/play/handout.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { firstViolation } from '#app/run/branch.ts';
import { parseWhere } from '#app/share/remark-lines.ts';
import type { Shared } from '#app/share/shared.ts';
import { momentOf, type RunState } from '#app/state.ts';
import { changePlacement } from '#app/work/placement-entry.ts';
import { canonical } from '#base/fingerprint.ts';
import type { Millis } from '#model/protocol.ts';
import { findPlace, MAX_ROUNDS } from './places.ts';
import { copyOf } from './runs.ts';

export const START: Place = { kind: 'start', to: 0, at: 0 };
/** Two runs conclude once, after all their actions. */
export const END_OF_PAIR: Place = { kind: 'conclusion', to: Number.MAX_SAFE_INTEGER / 2, at: Infinity };

export const placeAtTime = (at: Millis): Place => (at === 0 ? START : { kind: 'round', to: at + 1, at });
export const placeAfterChanges = (to: number): Place => (to === 0 ? START : { kind: 'round', to, at: 0 });

const statesOf = ({ screen }: Lab): readonly RunState[] =>
  screen.work.screen.runs().map(({ store }) => store.getState());

/** Returns null if a single run is on screen. While a round is playing, the place is its end. */
export function otherPlaceOnScreen(lab: Lab): Place | null {
  const { placement } = lab.screen.work.entry;
  if (placement !== undefined) return placeAfterChanges(placement.at);
  if (lab.paired === null) return null;
  if (controllerOf(lab).isConcluded) return END_OF_PAIR;
  const isAnimating = lab.screen.passingPace !== null;
  const times = statesOf(lab).map((state) => momentOf(state).world.now);
  return placeAtTime(isAnimating ? lab.paired.rounds.targetTime : Math.max(...times));
}

export function whereInPair({ kind, at }: Place): string {
  return { start: 'start', round: `${at}ms`, conclusion: 'end' }[kind];
}

/** Gives a remark its place. In a comparison, it keeps its time after a change, and needs a check if that came first. */
export async function placeInOtherEntry(entry: HandoutEntry, { isStale: _, ...remark }: Remark): Promise<Remark> {
  const { anchor } = remark;
  const { where: text } = anchor ?? remark;
  const where = parseWhere(text) ?? { kind: 'unplaced' };
  if (where.kind === 'unplaced') return { ...remark, place: null };
  if (entry.placement !== undefined) {
    const { length } = entry.placement.plan.changes;
    const count =
      where.kind === 'start' ? 0 : where.kind === 'end' ? length : where.kind === 'event' ? where.value : NaN;
    return { ...remark, place: count <= length ? placeAfterChanges(count) : null };
  }
  let place = where.kind === 'start' ? START : where.kind === 'time' ? placeAtTime(where.value) : END_OF_PAIR;
  if (where.kind === 'event') {
    const found = await findPlace(await copyOf({ ...entry, shared: anchor?.recordings[0] ?? entry.shared }), text);
    if (found === null) return { ...remark, place: null };
    place = placeAtTime(found.at);
  }
  if (anchor === undefined) return { ...remark, place };
  const hasChanged = [entry, entry.second!].some(
    ({ shared }, side) => printUntil(shared, place.at) !== printUntil(anchor.recordings[side], place.at),
  );
  return { ...remark, where: whereInPair(place), place, needsCheck: hasChanged || anchor.needsCheck === true };
}

function printUntil(shared: Shared | undefined, time: Millis): string {
  return canonical([shared?.trace.scenario ?? null, shared?.trace.script.filter(([, at]) => at <= time) ?? null]);
}

export async function showOtherPlace(lab: Lab, place: Place): Promise<void> {
  const { run, screen, paired } = lab;
  const { placement } = screen.work.entry;
  if (placement !== undefined) return changePlacement(screen.work, { ...placement, at: place.to });
  controllerOf(lab).setConcluded(false);
  if (place.kind === 'conclusion') await pressUntil(lab, place, false);
  else if (place.kind === 'round') await screen.act(run, () => run.reach(place.at), 'stuck');
  else {
    // Back leads from the first event to where all nodes have started.
    lab.seek(0);
    await paired?.rounds.back();
  }
}

/** Presses Next round in a comparison. Returns false if it has given up, because the runs never conclude. */
export async function pressUntil(lab: Lab, place: Place, stopsAtViolation: boolean): Promise<boolean> {
  for (let presses = 0; presses < MAX_ROUNDS && lab.paired !== null; presses++) {
    const before = statesOf(lab);
    await lab.paired.rounds.next(false);
    const here = otherPlaceOnScreen(lab)!;
    if (here.at > place.at) await showOtherPlace(lab, place);
    const isViolated = statesOf(lab).some(
      ({ branch, cursor }, side) =>
        cursor > before[side]!.cursor && firstViolation(branch, before[side]!.cursor, cursor),
    );
    if (here.at >= place.at || (stopsAtViolation && isViolated)) return true;
  }
  return false;
}
