/** Geometric checks of Chinese text, which the browser may break between any two characters. */
import type { Page } from '@playwright/test';

/** Smaller Chinese characters are hard to read. */
const SMALLEST_PX = 11;
/** A text with at most this many characters is a label, which must stay on one line. */
const LABEL_CHARACTERS = 6;

export const NO_CHINESE_FONT = 'There is no Chinese font. Install fonts-noto-cjk.';

/** Whether the browser draws Chinese characters. Without a font for them, they all look the same. */
export function hasChineseFont(page: Page): Promise<boolean> {
  return page.evaluate(() => {
    const draw = (character: string): string => {
      const context = new OffscreenCanvas(16, 16).getContext('2d')!;
      context.font = '14px "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", sans-serif';
      context.fillText(character, 0, 14);
      return context.getImageData(0, 0, 16, 16).data.join();
    };
    return draw('选') !== draw('举');
  });
}

/** Visible Chinese texts that are too small or cut off by a box that does not scroll, and labels that wrap. */
export async function textProblems(page: Page): Promise<readonly string[]> {
  return (await chineseTextsOn(page)).flatMap(({ text, size, lines, isAlone, hiddenPixels }) => [
    ...(size < SMALLEST_PX ? [`“${text}” has a size of ${size} px`] : []),
    ...(hiddenPixels > 1 ? [`${hiddenPixels} px of “${text}” are cut off`] : []),
    ...(isAlone && lines > 1 && text.length <= LABEL_CHARACTERS ? [`“${text}” takes ${lines} lines`] : []),
  ]);
}

function chineseTextsOn(page: Page) {
  return page.evaluate(() => {
    /** How far `box` extends beyond the ancestors that clip it. An ellipsis is deliberate, and so is scrolling. */
    const overhang = (box: DOMRect, element: Element | null): number => {
      if (element === null) return Math.max(-box.left, box.right - innerWidth);
      const { overflowX, overflowY, textOverflow, webkitLineClamp, position } = getComputedStyle(element);
      const isDeliberate = /auto|scroll/.test(overflowX + overflowY) || textOverflow === 'ellipsis';
      const frame = element.getBoundingClientRect();
      // Text for screen readers is in a box of one pixel.
      if (isDeliberate || webkitLineClamp !== 'none' || (overflowX !== 'visible' && frame.width <= 1)) return 0;
      // A picture leaves out the lines for which it has no room, by moving them out of its box.
      if (overflowY !== 'visible' && (box.top >= frame.bottom - 1 || box.left >= frame.right)) return 0;
      const leading = box.height * 0.15;
      return Math.max(
        overflowX === 'visible' ? 0 : Math.max(frame.left - box.left, box.right - frame.right),
        overflowY === 'visible' ? 0 : Math.max(frame.top - box.top, box.bottom - frame.bottom) - leading,
        overhang(box, position === 'fixed' ? null : element.parentElement),
      );
    };
    return [...document.body.querySelectorAll('*')].flatMap((element) =>
      [...element.childNodes].flatMap((node) => {
        if (!(node instanceof Text) || !/\p{Script=Han}/u.test(node.data)) return [];
        if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return [];
        const range = new Range();
        range.selectNode(node);
        const boxes = [...range.getClientRects()].filter(({ width }) => width > 0);
        if (boxes.length === 0) return [];
        let block = element;
        while (getComputedStyle(block).display === 'inline') block = block.parentElement!;
        if (block.getBoundingClientRect().width <= 1) return [];
        const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM()! : new DOMMatrix();
        const size = Math.hypot(matrix.a, matrix.b) * parseFloat(getComputedStyle(element).fontSize);
        return {
          text: node.data.trim(),
          size: Math.round(size * 10) / 10,
          lines: new Set(boxes.map(({ top }) => Math.round(top))).size,
          isAlone: block.textContent.trim() === node.data.trim(),
          hiddenPixels: Math.floor(Math.max(...boxes.map((box) => overhang(box, element)))),
        };
      }),
    );
  });
}
