/** Where a line may be broken in text that is drawn, and therefore not wrapped by the browser. */
import { UNSPACED } from './prose.ts';

const OPENING = '（“‘《「『【(\\[';
const CLOSING = '，。、；：？！）”’》」』】…—%,.;:?!)\\]';

/** Spaces, or the gap beside a Chinese character, unless it follows an opening mark or precedes a closing one. */
const BREAK = new RegExp(
  `\\s+|(?<=[^\\s${OPENING}])(?:(?<=[${UNSPACED}][${CLOSING}]*)|(?=[${OPENING}]*[${UNSPACED}]))(?=[^\\s${CLOSING}])`,
  'gu',
);

/** A line may end at `end`, and the next one then begins at `next`. What lies between them is white space. */
export interface LineBreak {
  readonly end: number;
  readonly next: number;
}

export function lineBreaksIn(text: string): readonly LineBreak[] {
  return Array.from(text.matchAll(BREAK), ({ index, 0: space }) => ({ end: index, next: index + space.length }));
}
