/** Fits a node's values and notes into its slot. */
import type { Box } from '#base/geometry.ts';
import { lineBreaksIn, type LineBreak } from '#base/line-breaks.ts';
import type { ShownValue } from '#model/stage-view.ts';
import { usedPart, type Slot } from '#ui/run/stage/geometry/free-space.ts';
import { rowHeightOf, type Type } from '#ui/run/stage/geometry/layout.ts';
import { fitText } from '#base/text-width.ts';

/** `note` is a line of text without a box. `excused` is a wrong result that the protocol does not rule out. */
export interface Entry extends Omit<ShownValue, 'state'> {
  readonly state: ShownValue['state'] | 'note' | 'excused';
}

export interface Chip extends Entry, Box {
  readonly fontSize: number;
}

export const ICON_WIDTH = 15;
const PADDING = 6;
const GAP = 4;

const isBare = ({ state }: Entry): boolean => state === 'note' || state === 'none';

/** Values come before notes. If they do not all fit, the first ones are replaced by their number. */
export function chipsIn(slot: Slot, values: readonly Entry[], notes: readonly string[], type: Type): readonly Chip[] {
  const rowHeight = rowHeightOf(type);
  const [width, most] = [slot.right - slot.left, Math.max(1, Math.floor((slot.bottom - slot.top) / rowHeight + 0.1))];
  const sized = (entry: Entry) => sizedChip(entry, width, type);
  // One row is kept for a note, unless it is the only one.
  const valueRows = notes.length > 0 && most > 2 ? most - 1 : most;
  let rows = wrapped(values.map(sized), width);
  const continued = (entry: Entry) => inParts(entry, (part) => sized(part).text === part.text).map(sized);
  // A long value continues on the next row if there is one, even if that displaces a note.
  const uncut = wrapped(values.flatMap(continued), width);
  for (let hidden = 1; rows.length > valueRows && hidden < values.length; hidden++) {
    const rest = values.slice(hidden).map(sized);
    rows = wrapped([sized({ text: `+${hidden}`, state: 'none' }), ...rest], width);
    if (rows.length > valueRows && rest.length === 1) rows = [rest];
  }
  rows = uncut.length <= valueRows || (uncut.length <= most && values.length <= 2) ? uncut : rows.slice(0, most);
  const noteEntries = notes.map((text): Entry => ({ text, state: 'note' }));
  const [free, uncutNotes] = [most - rows.length, noteEntries.flatMap(continued)];
  const noteRows = (uncutNotes.length <= free ? uncutNotes : noteEntries.slice(0, free).map(sized)).map((note) => [
    note,
  ]);
  // Values are next to their node, so that they are not taken for a neighbour's.
  rows = slot.side === 'above' ? [...noteRows, ...rows] : [...rows, ...noteRows];
  const { top } = usedPart(slot, width, rows.length * rowHeight);
  return rows.flatMap((row, i) => {
    let { left } = usedPart(slot, widthOf(row), rowHeight);
    return row.map(({ width: own, ...chip }) => {
      const box = { left, right: left + own, top: top + i * rowHeight + 2, bottom: top + (i + 1) * rowHeight - 2 };
      left += own + GAP;
      return { ...chip, ...box };
    });
  });
}

/** Splits an entry that does not fit in two, at a comma if possible, otherwise at a space, and else near its middle. */
export function inParts(entry: Entry, fits: (part: Entry) => boolean): readonly Entry[] {
  if (fits(entry)) return [entry];
  const { icon: _, ...plain } = entry;
  const { text } = entry;
  const breaks = lineBreaksIn(text);
  const offCentre = ({ end }: LineBreak): number => Math.abs(2 * end - text.length);
  const splits = [
    ...breaks.filter(({ end }) => /[,，、]/.test(text.charAt(end - 1))),
    ...breaks.filter(({ end }) => text[end] === ' ').toReversed(),
    ...breaks.filter(({ end, next }) => end === next).toSorted((a, b) => offCentre(a) - offCentre(b)),
  ].map(({ end, next }) => [
    { ...entry, text: text.slice(0, end).replace(/[,，、]$/, '') },
    { ...plain, text: text.slice(next) },
  ]);
  return splits.find((parts) => parts.every(fits)) ?? [entry];
}

type Sized = Entry & { readonly width: number; readonly fontSize: number };

function sizedChip(entry: Entry, most: number, type: Type): Sized {
  const { main, small, min } = type;
  const { icon, ...plain } = entry;
  const extra = (isBare(entry) ? 0 : 2 * PADDING) + (icon === undefined ? 0 : ICON_WIDTH);
  const fitted = fitText(entry.text, most - extra, isBare(entry) ? small + 1 : main, min);
  // A tick or a cross only repeats the word, so it gives way to one that cannot wrap.
  if ((icon === 'yes' || icon === 'no') && fitted.text !== entry.text && lineBreaksIn(entry.text).length === 0)
    return sizedChip(plain, most, type);
  return { ...entry, ...fitted, width: fitted.width + extra };
}

const widthOf = (row: readonly Sized[]): number => row.reduce((sum, { width }) => sum + width + GAP, -GAP);

function wrapped(chips: readonly Sized[], width: number): readonly (readonly Sized[])[] {
  const rows: Sized[][] = [];
  for (const chip of chips) {
    const row = rows.at(-1);
    if (row !== undefined && widthOf([...row, chip]) <= width) row.push(chip);
    else rows.push([chip]);
  }
  return rows;
}
