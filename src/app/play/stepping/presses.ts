/**
 * Groups rounds into presses of Next round. A press passes through folded rounds and ends at the next round that is
 * shown, or at a guide's stop. A fold is open for as long as the reader is inside it, so opening one needs no state.
 */
import { endOfWitness } from '#app/play/ask/shown-witness.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Reading } from '#app/narration/rounds/reading.ts';
import type { Millis } from '#model/protocol.ts';
import type { Round } from '#model/story/story.ts';
import type { Moment } from '#model/world.ts';

export interface Folding {
  readonly reading: Reading;
  readonly branch: Branch;
  /** The events that have a caption, in order. A press ends at each, even in the middle of a round. */
  readonly stops: readonly Pick<Round, 'to' | 'at'>[];
  /** `next` returns the following round, for which it may simulate the run up to the time `until`. */
  readonly isFolded: (round: Round, next: (until: Millis) => Round | null) => boolean;
  /** An exercise's goal may need more time than the rounds take. One more press then leads to it. */
  readonly findGoal?: () => Moment | null;
}

function hides({ reading, branch, stops, isFolded }: Folding, round: Round): boolean {
  const next = (until: Millis): Round | null => reading.after(branch, round.to, Infinity, until);
  return !stops.some(({ to }) => to === round.to) && isFolded(round, next);
}

const stopUpTo = ({ stops }: Folding, seq: number): number => stops.findLast(({ to }) => to <= seq)?.to ?? 0;

/** The last round that has ended by event `seq`, if it is folded and no stop has followed it. */
export function foldedRoundAt(folding: Folding, seq: number): Round | null {
  const round = folding.reading.latest(folding.branch, seq)?.round;
  return round !== undefined && round.to > stopUpTo(folding, seq) && hides(folding, round) ? round : null;
}

/** Where Next round goes from event `seq`, or null if only the conclusion is left. */
export function pressAfter(folding: Folding, seq: number): Pick<Round, 'to' | 'at'> | null {
  const { reading, branch, stops } = folding;
  const end = endOfWitness(branch) ?? -1;
  if (end === seq) return null;
  const stop = stops.find(({ to }) => to > seq) ?? (end > seq ? { to: end, at: branch.moments[end]!.world.now } : null);
  const isOpen = foldedRoundAt(folding, seq) !== null;
  const after = (event: number): Round | null => reading.after(branch, event, stop?.to);
  for (let round = after(seq); round !== null; round = after(round.to)) {
    if (stop !== null && stop.to <= round.to) break;
    if (isOpen || !hides(folding, round)) return round;
  }
  if (stop !== null) return stop;
  const goal = folding.findGoal?.()?.world;
  return goal !== undefined && goal.seq > seq ? { to: goal.seq, at: goal.now } : null;
}

/** The folded rounds that come directly before event `seq`. There are none inside an open fold. */
export function foldBefore(folding: Folding, seq: number): readonly Round[] {
  if (seq === 0 || foldedRoundAt(folding, seq) !== null) return [];
  const fold: Round[] = [];
  for (let round = foldedRoundAt(folding, seq - 1); round !== null; round = foldedRoundAt(folding, round.to - 1))
    fold.push(round);
  return fold.reverse();
}

/** The event to which Back goes from event `seq`, or 0 for the start. */
export function pressBefore(folding: Folding, seq: number): number {
  const last = (foldBefore(folding, seq)[0]?.to ?? seq) - 1;
  return Math.max(folding.reading.latest(folding.branch, last)?.round.to ?? 0, stopUpTo(folding, last));
}

/** Consecutive rounds as the strip shows them: each on its own, or several in a closed fold. */
export function groupRounds(folding: Folding, rounds: readonly Round[], seq: number): readonly (Round | Round[])[] {
  const groups: (Round | Round[])[] = [];
  for (const [index, round] of rounds.entries()) {
    const last = groups.at(-1);
    const stop = stopUpTo(folding, round.to);
    if (stop === round.to) continue;
    // Nothing more is simulated for a round that is still to come.
    const isFolded = round.to <= seq ? hides(folding, round) : folding.isFolded(round, () => rounds[index + 1] ?? null);
    if (!isFolded) groups.push(round);
    else if (Array.isArray(last) && last[0]!.to > stop) last.push(round);
    else groups.push([round]);
  }
  // A fold that may go on beyond the known rounds is left out, because its count would be wrong.
  const fold = groups.at(-2);
  const end = rounds.at(-1)!;
  if (
    Array.isArray(fold) &&
    fold[0]!.to > seq &&
    end.to >= folding.branch.moments.length &&
    folding.isFolded(end, () => end)
  )
    groups.length -= 2;
  const open = foldedRoundAt(folding, seq)?.to;
  return groups.flatMap((group) => (Array.isArray(group) && group.some(({ to }) => to === open) ? group : [group]));
}
