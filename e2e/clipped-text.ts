import type { Locator } from '@playwright/test';

/** The texts in `part` that are partly or wholly out of view, even if scrolling would show them. An ellipsis is deliberate. */
export function findClippedText(part: Locator): Promise<readonly string[]> {
  return part.evaluate((root) => {
    /** How far `box` extends beyond `element`, its ancestors or the window. */
    const overhang = (box: DOMRect, element: Element | null): number => {
      const frame = element?.getBoundingClientRect() ?? new DOMRect(0, 0, innerWidth, innerHeight);
      // The box of a line is higher than its letters.
      const down = Math.max(frame.top - box.top, box.bottom - frame.bottom) - 0.15 * box.height;
      const across = Math.max(frame.left - box.left, box.right - frame.right);
      if (element === null) return Math.max(down, across);
      const { overflowX, overflowY, textOverflow, contain, position, display } = getComputedStyle(element);
      const clips = (overflow: string): boolean =>
        display !== 'contents' && (overflow !== 'visible' || /strict|paint/.test(contain));
      // Text for screen readers is in a box of one pixel.
      if (clips(overflowX) && frame.width <= 1) return 0;
      // A picture leaves out the lines for which it has no room, by moving them out of its box.
      if (/hidden|clip/.test(overflowY) && box.top >= frame.bottom - 1) return 0;
      const isShortened = textOverflow === 'ellipsis';
      const shown = isShortened ? new DOMRect(frame.x, box.y, frame.width, box.height) : box;
      return Math.max(
        clips(overflowY) ? down : 0,
        clips(overflowX) && !isShortened ? across : 0,
        overhang(shown, position === 'fixed' ? null : element.parentElement),
      );
    };
    return [root, ...root.querySelectorAll('*')].flatMap((element) =>
      [...element.childNodes].flatMap((node) => {
        if (!(node instanceof Text) || node.data.trim() === '') return [];
        if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return [];
        const range = new Range();
        range.selectNode(node);
        const pixels = Math.max(0, ...Array.from(range.getClientRects(), (box) => overhang(box, element)));
        return pixels > 1 ? [`${Math.round(pixels)} px of “${node.data.trim()}”`] : [];
      }),
    );
  });
}
