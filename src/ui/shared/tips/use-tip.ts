/** Which mark of a panel is pointed at or has the focus: one set of handlers for all of them. */
import { useMemo, useState } from 'react';

export interface TipTarget {
  readonly mark: Element | null;
  /** Absent: it stands at the mark. */
  readonly anchor?: Pick<Element, 'getBoundingClientRect'> | undefined;
  /** Absent: what the mark says to a screen reader. */
  readonly text?: string | null;
  readonly hide: () => void;
}

export interface TipHandlers extends TipTarget {
  readonly handlers: Pick<React.DOMAttributes<Element>, 'onPointerOver' | 'onPointerLeave' | 'onFocus' | 'onBlur'>;
}

/** Cells (`data-cell`) and whatever else says more than it shows (`data-tip`). */
const TIPPED = '[data-cell], [data-tip]';

/** Marks that link to a decision, either by its name or by its time in ms. Their tooltip says so. */
export const DECIDED = '[data-decision], [data-decided]';

export function useTip(): TipHandlers {
  const [mark, setMark] = useState<Element | null>(null);
  return useMemo(() => {
    const hide = () => setMark(null);
    const show = (event: React.SyntheticEvent) => setMark((event.target as Element).closest(TIPPED));
    return { mark, hide, handlers: { onPointerOver: show, onPointerLeave: hide, onFocus: show, onBlur: hide } };
  }, [mark]);
}
