/** The sizes of the diagram's texts. They are estimated, because the command line has no fonts to measure. */
import type { Label, LabelledColumn } from '#app/play/diagram/layout/labels.ts';
import { startsWithName } from '#app/plugins/notation.ts';
import type { Size } from '#base/geometry.ts';
import { wrap } from '#base/wrap.ts';
import { cutToWidth, textWidth } from '#base/text-width.ts';

export const FONT_PX = { node: 13.5, title: 12.5, label: 12, decision: 11, small: 10.5 } as const;
export const LINE_PX = 15;
const LONGEST_LABEL_PX = 190;
/** A saved figure may be shown in a wider font than the page's, such as DejaVu Sans Bold. These are ems per letter. */
const ALLOWANCES = [
  { letters: /[!-~]/g, ems: 0.04 },
  { letters: /[A-Z+=<>@&#]/g, ems: 0.09 },
  { letters: /1/g, ems: 0.27 },
];

export type Words = Pick<Label, 'name' | 'text'>;

export function widthOf(text: string, size: number): number {
  const allowance = ALLOWANCES.reduce((sum, { letters, ems }) => sum + (text.match(letters)?.length ?? 0) * ems, 0);
  return textWidth(text, size) + allowance * size;
}

export function shorten(text: string, size: number, width = LONGEST_LABEL_PX): string {
  let short = text;
  for (let room = width; room > 0 && widthOf(short, size) > width + 0.01; room -= size / 2)
    short = cutToWidth(text, size, room);
  return short;
}

/** The last of the `most` lines is shortened if the text needs more. */
export function wrapText(text: string, size: number, width: number, most = Infinity): readonly string[] {
  const lines = wrap(text, (line) => widthOf(line, size) <= width + 0.01);
  if (lines.length <= most) return lines;
  return [...lines.slice(0, most - 1), shorten(lines.slice(most - 1).join(' '), size, width)];
}

export function wordsOf({ name, text }: Words): Words {
  return { name: shorten(name, FONT_PX.label), text: shorten(text, FONT_PX.label) };
}

/** Leaves out a name that the column's title already gives. */
export function withoutTitle({ name, text }: Words, { title }: LabelledColumn): Words {
  return wordsOf({ name: text !== '' && name !== '' && startsWithName(title, name) ? '' : name, text });
}

export function wordsInHead({ name, distantText }: Label, column: LabelledColumn): Words {
  return withoutTitle({ name, text: distantText }, column);
}

/** With the name above the text. */
export function stackedSize({ name, text }: Words): Size {
  const width = Math.max(widthOf(name, text === '' ? FONT_PX.label : FONT_PX.small), widthOf(text, FONT_PX.label));
  return { width: width + 4, height: name !== '' && text !== '' ? 28 : 16 };
}

/** Where the text begins if it follows the name on one line. */
export function indentAfter(name: string): number {
  return name === '' ? 0 : widthOf(name, FONT_PX.small) + 3;
}
