/**
 * Returns the focus to the control that opened a dialog. Base UI notes that control only after an `autoFocus` field has
 * taken the focus, and then falls back on whichever menu was used last. Pass `finalFocus={false}` to its popup.
 */
import { useLayoutEffect, useState, type RefObject } from 'react';
import { isNowhere, type Focusable } from '#ui/shared/keyboard/focus.ts';
import { focusOn, reachedByPointer } from '#ui/shared/keyboard/reached.ts';

interface Opener {
  readonly element: Focusable | null;
  readonly byPointer: boolean;
}

/** The openers of the latest dialog. One that it has opened in turn may replace it, and then inherits them. */
let latest: readonly Opener[] = [];

function findOpeners(): readonly Opener[] {
  const focused = isNowhere() ? null : (document.activeElement as Focusable);
  // A menu's item disappears with the menu, which is labelled by its button.
  const button = focused?.closest('[role=menu]')?.getAttribute('aria-labelledby');
  const own = { element: button ? document.getElementById(button) : focused, byPointer: reachedByPointer() };
  return focused?.closest('[role=dialog]') ? [own, ...latest] : [own];
}

/** If the opener is gone, the focus is left to `keepFocus`. */
export function useReturnFocus(isWanted?: RefObject<boolean>): void {
  const [openers] = useState(findOpeners);
  useLayoutEffect(() => {
    latest = openers;
    return () =>
      queueMicrotask(() => {
        const opener = openers.find(({ element }) => element?.isConnected);
        // oxlint-disable-next-line react/exhaustive-deps -- What counts is the value when the dialog closes.
        if (opener !== undefined && isNowhere() && isWanted?.current !== false)
          focusOn(opener.element!, opener.byPointer);
      });
  }, [openers, isWanted]);
}
