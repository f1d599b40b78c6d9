/**
 * What has no room in a bar goes, in the order that its style sheet says: `data-tight` lists the steps that were needed,
 * '1 2 3'. Measured, for names and languages differ in length.
 */
import { useLayoutEffect, useRef, type RefObject } from 'react';

const STEPS = 7;
/** Before this step names are not cut either (`data-name`). */
const CUTS = 5;

/** `names`: what the bar says. A group that fills the bar keeps its size when a name in it grows, so no observer tells. */
export function useFittingItems(names: string): RefObject<HTMLElement | null> {
  const bar = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = bar.current!;
    let frame = 0;
    const observe = (): void => {
      for (const part of [element, ...element.children]) observer.observe(part);
    };
    const observer = new ResizeObserver(() => {
      const before = element.dataset['tight'] ?? '';
      if (fit(element) === before) return;
      // Fitting has resized the observed elements. The browser cannot deliver that in the same frame and would report
      // a ResizeObserver loop error, so observation resumes in the next frame.
      observer.disconnect();
      frame = requestAnimationFrame(observe);
    });
    observe();
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
    };
  }, [names]);
  return bar;
}

/** Applies as few steps as the bar needs, and returns them. */
function fit(bar: HTMLElement): string {
  let steps = '';
  bar.dataset['tight'] = steps;
  for (let step = 1; step <= STEPS && !fits(bar, step <= CUTS); step++) bar.dataset['tight'] = steps += `${step} `;
  return steps;
}

function fits(bar: HTMLElement, whole: boolean): boolean {
  const parts = [bar, ...bar.children, ...(whole ? bar.querySelectorAll('[data-name]') : [])];
  // Of one pixel is what only screen readers find.
  return parts.every(({ scrollWidth, clientWidth }) => clientWidth === 1 || scrollWidth <= clientWidth + 1);
}
