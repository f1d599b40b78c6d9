/**
 * Lays the answer to Why? over the screen, so that opening it moves nothing. It takes the first layout that fits:
 *
 * - `lines`: under the sentence, with one line for the facts and one for the rule.
 * - `paragraph`: the same as running text.
 * - `tall`: it also covers the strip of rounds, and scrolls if necessary.
 * - `card`: at the foot of the stage, which leaves the sentence, the picture and all buttons visible.
 */

/** About two and a half lines. Less is not worth scrolling. */
const MIN_SCROLLING_HEIGHT_PX = 42;

/** Keeps the answer in place until the returned function is called. */
export function placeAnswer(answer: HTMLElement): () => void {
  const narration = answer.closest('section')!;
  const stage = nearest(narration, '[data-stage-area]') ?? narration;
  const place = (): void => {
    const { scrollTop } = answer;
    layOut(answer, narration, stage);
    answer.scrollTop = scrollTop;
  };
  const observer = new ResizeObserver(place);
  for (const element of [narration, stage]) observer.observe(element);
  place();
  return () => observer.disconnect();
}

/** In a comparison, this finds the part that belongs to the same run. */
function nearest(from: Element | null, selector: string): Element | null {
  return from === null ? null : (from.querySelector(selector) ?? nearest(from.parentElement, selector));
}

function layOut(answer: HTMLElement, narration: Element, stage: Element): void {
  const put = (layout: string, left: number, top: number, width: number, height = 'auto'): DOMRect => {
    answer.dataset['answer'] = layout;
    answer.style.cssText = `left: ${left}px; top: ${top}px; width: ${width}px; height: ${height}`;
    return answer.getBoundingClientRect();
  };
  const room = narration.getBoundingClientRect();
  const sentence = narration.querySelector('[data-line=say]')?.getBoundingClientRect();
  const hasActions = narration.querySelector('[data-actions] button, [data-line=summary]') !== null;
  if (sentence !== undefined && sentence.height > 0 && !hasActions) {
    const { left, bottom: top } = sentence;
    const hasExperiments = narration.querySelector('[data-part=experiments]') !== null;
    const width = hasExperiments ? sentence.width : room.width - 2 * (left - room.left);
    if (['lines', 'paragraph'].some((layout) => put(layout, left, top, width).bottom <= room.bottom + 1)) return;
    const end = nearest(narration, '[data-part=rounds]')?.getBoundingClientRect().bottom || room.bottom;
    if (end - top >= MIN_SCROLLING_HEIGHT_PX) return void put('tall', left, top, width, `${end - top}px`);
  }
  const { left, bottom, width } = stage.getBoundingClientRect();
  put('card', left, Math.max(0, bottom - put('card', left, 0, width).height), width);
}
