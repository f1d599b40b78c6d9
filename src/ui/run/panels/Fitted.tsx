/** Fits a picture to the available space. It scrolls only if it would otherwise become too small to read. */
import { useLayoutEffect, useRef, useState, type CSSProperties, type ReactNode } from 'react';
import { SMALL_WINDOW } from '#app/screen/drawers.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { fillScale, firstScale, nextFit, type Fit } from './fit.ts';
import styles from './Fitted.module.css';
import { SpreadContext } from './spread.ts';
import { useRevealedRows } from './use-revealed-rows.ts';

/** In a small window, a picture in a lower frame than this scrolls anyway, so its text keeps its size. */
const MIN_SHRINKING_PX = 200;

interface Props {
  readonly maxScale: number;
  /** The fit only tightens as the picture grows, so that it stays steady. It is reset when this value changes. */
  readonly subject: unknown;
  readonly children: ReactNode;
}

export function Fitted({ maxScale, subject, children }: Props) {
  const frame = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLDivElement>(null);
  const [fit, setFit] = useState<Fit>({ scale: 1, spread: 0 });
  const [overflows, setOverflows] = useState(false);
  const isSmall = useMedia(SMALL_WINDOW);
  const onScroll = useRevealedRows(frame);
  useLayoutEffect(() => {
    const outer = frame.current!;
    let room = { width: 0, height: 0 };
    const restart = (): void => {
      const { offsetWidth: width, offsetHeight: height } = outer;
      if (width === room.width && height === room.height) return;
      room = { width, height };
      setFit({ scale: firstScale(room, maxScale), spread: 1 });
    };
    return observe(outer, restart);
  }, [maxScale, subject]);
  useLayoutEffect(() => {
    const [outer, inner] = [frame.current!, content.current!];
    return observe(inner, () => {
      const next = nextFit(fit, inner.offsetHeight, outer.offsetHeight);
      setOverflows(inner.offsetHeight > outer.offsetHeight);
      if (isSmall && outer.offsetHeight < MIN_SHRINKING_PX && next.scale < fit.scale) return;
      // A restart that is still pending takes precedence.
      if (next !== fit) setFit((latest) => (latest === fit ? next : latest));
    });
  }, [fit, isSmall]);
  const { scale, spread } = fit;
  return (
    <div ref={frame} className={styles.frame} onScroll={onScroll} tabIndex={overflows ? 0 : undefined} data-fitted>
      <div ref={content}>
        <div
          className={styles.scaled}
          style={{ zoom: scale, '--spread': spread } as CSSProperties}
          data-spread={spread > 0 || undefined}
        >
          <SpreadContext value={spread}>{children}</SpreadContext>
        </div>
      </div>
    </div>
  );
}

/** Calls `measure` now and whenever the element is resized. Returns a function that stops this. */
function observe(element: Element, measure: () => void): () => void {
  measure();
  const observer = new ResizeObserver(measure);
  observer.observe(element);
  return () => observer.disconnect();
}

/** The frame of a picture that adapts its own layout to the available space. It is only ever scaled up. */
export function Filled({ maxScale, children }: Omit<Props, 'subject'>) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const onScroll = useRevealedRows(frame);
  return (
    <div ref={frame} className={styles.frame} onScroll={onScroll} data-fitted="filled">
      <div className={styles.filled} style={{ zoom: size === null ? 1 : fillScale(size, maxScale) }}>
        {children}
      </div>
    </div>
  );
}
