/**
 * The visible part of a grid. It follows the newest column until the user scrolls away. The scroller runs from right to
 * left, so its end stays visible as it grows without any scrolling or measuring.
 */
import { useLayoutEffect, useRef, useState } from 'react';

export interface Window {
  /** The visible width without the row headers, in px. */
  readonly width: number;
  /** Returns the scroll offset from the left in px, rounded to whole cells. */
  scrolled(total: number): number;
  readonly following: boolean;
  readonly follow: () => void;
  readonly onScroll: () => void;
  /** Scrolls an offset, given in px from the left, to the left edge. */
  readonly startAt: (offset: number) => void;
  /** Scrolls a range into view, given in px from the left. */
  readonly reveal: (from: number, to: number) => void;
}

/** `header` is the width of the row headers and `total` is the width of all columns, both in px. */
export function useWindow(
  scroller: React.RefObject<HTMLDivElement | null>,
  header: number,
  cell: number,
  total: number,
): Window {
  const [width, setWidth] = useState(0);
  const [left, setLeft] = useState(0);
  const [following, setFollowing] = useState(true);
  const known = useRef(total);
  useLayoutEffect(() => {
    const element = scroller.current!;
    const observer = new ResizeObserver(() => setWidth(Math.max(0, element.clientWidth - header)));
    observer.observe(element);
    return () => observer.disconnect();
  }, [scroller, header]);
  useLayoutEffect(() => {
    const grown = total - known.current;
    known.current = total;
    if (!following && grown !== 0) scroller.current!.scrollBy({ left: -grown });
  }, [scroller, following, total]);
  const onScroll = (): void => {
    const element = scroller.current!;
    setLeft(Math.floor(fromLeft(element) / cell) * cell);
    setFollowing(element.scrollLeft > -cell);
  };
  return {
    width,
    following,
    scrolled: (all) => (following ? Math.max(0, all - Math.floor(width / cell) * cell) : left),
    follow: () => {
      setFollowing(true);
      scroller.current!.scrollTo({ left: 0 });
    },
    onScroll,
    startAt: (offset) => {
      scroller.current!.scrollBy({ left: offset - fromLeft(scroller.current!) });
      onScroll();
    },
    reveal: (from, to) => {
      const element = scroller.current!;
      const [start, seen] = [fromLeft(element), element.clientWidth - header];
      if (from < start) element.scrollBy({ left: from - start });
      else if (to > start + seen) element.scrollBy({ left: to - seen - start });
    },
  };
}

function fromLeft({ scrollWidth, clientWidth, scrollLeft }: HTMLElement): number {
  return scrollWidth - clientWidth + scrollLeft;
}
