/** Tracks which mark in a panel is hovered or focused, with one set of handlers for all marks. */
import { useMemo, useRef, useState } from 'react';

export interface TipTarget {
  readonly mark: Element | null;
  /** Defaults to the mark. */
  readonly anchor?: Pick<Element, 'getBoundingClientRect'> | undefined;
  /** Defaults to the mark's accessible name. */
  readonly text?: string | null;
  readonly hide: () => void;
}

export interface TipHandlers extends TipTarget {
  readonly handlers: Pick<
    React.DOMAttributes<Element>,
    'onPointerOver' | 'onPointerMove' | 'onPointerDown' | 'onPointerLeave' | 'onFocus' | 'onBlur'
  >;
}

/** The elements that have a tooltip: cells (`data-cell`) and anything with extra text (`data-tip`). */
const TIPPED = '[data-cell], [data-tip]';

/** Marks that link to a decision, either by its name or by its time in ms. Their tooltip says so. */
export const DECIDED = '[data-decision], [data-decided]';

/** Marks that open the questions about their subject instead. */
export const ASKED = '[data-asks] :is([data-cell][data-subject], [data-subject] [data-tip])';

export function useTip(): TipHandlers {
  const [mark, setMark] = useState<Element | null>(null);
  // The browser also reports a resting pointer when the layout changes under it, which must not override the keyboard.
  const followsKeyboard = useRef(false);
  return useMemo(() => {
    const hide = () => {
      followsKeyboard.current = false;
      setMark(null);
    };
    const show = (event: React.SyntheticEvent) => {
      const target = event.target as Element;
      followsKeyboard.current = event.type === 'focus' && target.matches(':focus-visible');
      setMark(target.closest(TIPPED));
    };
    const followPointer = (event: React.SyntheticEvent) => {
      if (followsKeyboard.current) show(event);
    };
    const handlers: TipHandlers['handlers'] = {
      onPointerOver: (event) => {
        if (!followsKeyboard.current) show(event);
      },
      onPointerLeave: () => {
        if (!followsKeyboard.current) hide();
      },
      onPointerMove: followPointer,
      onPointerDown: followPointer,
      onFocus: show,
      onBlur: hide,
    };
    return { mark, hide, handlers };
  }, [mark]);
}
