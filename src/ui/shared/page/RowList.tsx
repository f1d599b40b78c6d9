/** A scrolling list that renders only its visible rows, and can scroll to a row without fighting the user. */
import { useImperativeHandle, useRef, type HTMLAttributes, type ReactElement, type Ref } from 'react';
import { Virtualizer, type VirtualizerHandle } from 'virtua';

type Align = 'nearest' | 'center';

export interface RowListHandle {
  reveal(index: number, align?: Align): void;
}

type Props<T> = Omit<HTMLAttributes<HTMLDivElement>, 'children'> & {
  readonly ref: Ref<RowListHandle>;
  readonly data: ArrayLike<T>;
  /** An estimate for rows that have not been rendered yet. */
  readonly rowHeight: number;
  readonly children: (item: T, index: number) => ReactElement;
};

/** The rows around a revealed row count as measured once no size has changed for this long. */
const SETTLE_MS = 150;

/**
 * A row's position is only known once the rows around it are measured, so `reveal` scrolls again after each measurement.
 * The library's `scrollToIndex` does that too, but cannot be cancelled, and so undoes a scroll that the user starts meanwhile.
 */
export function RowList<T>({ ref, data, rowHeight, children, style, ...attributes }: Props<T>): ReactElement {
  const viewport = useRef<HTMLDivElement>(null);
  const list = useRef<VirtualizerHandle>(null);
  const target = useRef<{ index: number; align: Align } | null>(null);
  const timer = useRef<number>(undefined);
  const release = (): void => {
    target.current = null;
  };
  const scrollToTarget = (): void => {
    if (target.current === null || viewport.current === null || list.current === null) return;
    // A new or hidden list has no size yet. It reports a resize when it gets one.
    if (list.current.viewportSize === 0) return;
    const { index, align } = target.current;
    const top = list.current.getItemOffset(index);
    const spare = list.current.viewportSize - list.current.getItemSize(index);
    const now = viewport.current.scrollTop;
    const next = align === 'center' ? top - spare / 2 : Math.min(top, Math.max(top - spare, now));
    if (next !== now) viewport.current.scrollTo({ top: next, behavior: 'instant' });
    window.clearTimeout(timer.current);
    timer.current = window.setTimeout(release, SETTLE_MS);
  };
  useImperativeHandle(ref, () => ({
    reveal(index, align = 'nearest') {
      window.clearTimeout(timer.current);
      target.current = { index, align };
      scrollToTarget();
    },
  }));
  return (
    <div
      {...attributes}
      ref={viewport}
      style={{ overflowY: 'auto', contain: 'strict', width: '100%', height: '100%', ...style }}
      onWheelCapture={release}
      onPointerDownCapture={release}
      onKeyDownCapture={release}
    >
      {/* The microtask runs after the list has rendered its new height. */}
      <Virtualizer ref={list} data={data} itemSize={rowHeight} onResize={() => queueMicrotask(scrollToTarget)}>
        {children}
      </Virtualizer>
    </div>
  );
}
