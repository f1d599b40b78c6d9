/** Chooses which rounds of a long schedule to show. */
import type { Round } from '#model/story/story.ts';

/** A schedule of at most this many rounds is shown whole. */
const WHOLE_ROUNDS = 12;
const LAST_ROUNDS = 5;
const LAST_FAULTS = 2;
/** One click reveals at most this many rounds. */
const FOLD_ROUNDS = 200;

/** Returns ranges of indices that cover all rounds in order. A range of more than one round is folded. */
export function foldRows(rows: readonly Pick<Round, 'kind'>[], opened: readonly Range[]): readonly Range[] {
  const tail = rows.length <= WHOLE_ROUNDS ? 0 : rows.length - LAST_ROUNDS;
  const faults = [...rows.keys()].filter((index) => index < tail && rows[index]!.kind === 'fault').slice(-LAST_FAULTS);
  const isShown = (index: number): boolean =>
    index >= tail || faults.includes(index) || opened.some(([first, last]) => first <= index && index <= last);
  const ranges: [number, number][] = [];
  for (const index of rows.keys()) {
    const previous = ranges.at(-1);
    if (previous && !isShown(index - 1) && !isShown(index) && index - previous[0] < FOLD_ROUNDS) previous[1] = index;
    else ranges.push([index, index]);
  }
  return ranges;
}

export type Range = readonly [first: number, last: number];
