/** Finds the word of a glossary at a point of the page, in HTML and SVG alike, also where the pointer passes through it. */
import type { TipTarget } from '#ui/shared/tips/use-tip.ts';
import type { Glossary } from './glossary.ts';
import { meaningsIn, usesIn } from './sentence.ts';

export interface Explanation {
  readonly mark: Element;
  readonly lines: readonly string[];
  /** Where the tip stands, if not at the mark. */
  readonly anchor?: TipTarget['anchor'];
}

/** What a canvas shows at a point of the page, in words. */
export type Drawn = (point: Point) => string;
type Point = Pick<MouseEvent, 'clientX' | 'clientY'>;

/** These have a tip of their own, or open something that a tip would cover. */
const HAS_TIP = 'button[aria-description], [data-no-words], [data-cell], [data-tip]';

/** `data-words` holds the words for which an abbreviation or a picture stands. */
function wordsFor(element: Element): string | null {
  return element.getAttribute('data-words');
}

export function explanationAt(glossary: Glossary, area: Element, point: Point, drawn?: Drawn): Explanation | null {
  const { clientX: x, clientY: y } = point;
  const pointed = document.elementFromPoint(x, y);
  if (pointed === null || !area.contains(pointed) || pointed.closest(HAS_TIP) !== null) return null;
  if (drawn !== undefined && pointed.matches('canvas')) {
    // Above the canvas, which has a tooltip of its own at the pointer.
    const anchor = { getBoundingClientRect: () => new DOMRect(x, pointed.getBoundingClientRect().top) };
    return { mark: pointed, anchor, lines: meaningsIn(glossary, drawn(point)) };
  }
  const short = pointed.closest('[data-words]:not([role=slider])'); // A handle is there to be dragged.
  if (short !== null) return { mark: short, lines: meaningsIn(glossary, wordsFor(short)!) };
  const word = wordAt(glossary, pointed, point);
  // A name that is in no glossary, such as that of a property, brings its meaning with it.
  const named = pointed.closest('[data-meaning]');
  return named === null ? word : { mark: named, lines: [named.getAttribute('data-meaning')!, ...(word?.lines ?? [])] };
}

function wordAt(glossary: Glossary, pointed: Element, { clientX: x, clientY: y }: Point): Explanation | null {
  // Texts of an SVG may leave the pointer to what is under them; in HTML any other text would be hidden or cut off.
  const texts = document.createTreeWalker(pointed.closest('svg') ?? pointed, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    const mark = text.parentElement!;
    for (const { word, start } of usesIn(glossary, text.textContent!)) {
      range.setStart(text, start);
      range.setEnd(text, start + word.length);
      if ([...range.getClientRects()].some((box) => x >= box.left && x <= box.right && y >= box.top && y <= box.bottom))
        return { mark, lines: meaningsIn(glossary, word) };
    }
  }
  return null;
}

/** Of what has the focus; of a list, its current row. */
export function explanationOf(glossary: Glossary, focused: Element): Explanation | null {
  if (focused.matches(HAS_TIP)) return null;
  const mark = focused.querySelector('[aria-current=true]') ?? focused;
  const words = wordsFor(mark) ?? mark.getAttribute('aria-label') ?? textOf(mark);
  return { mark, lines: meaningsIn(glossary, words) };
}

function textOf(node: Node): string {
  return node.hasChildNodes() ? Array.from(node.childNodes, textOf).join(' ') : (node.textContent ?? '');
}
