/**
 * How what has the focus was reached. The browser's `:focus-visible` does not say it: any key that is pressed after a click
 * makes it true.
 */

let pointer = false;
/** What moves the focus now. */
let latest = false;

export function reachedByPointer(): boolean {
  return pointer;
}

/** Gives the focus to what nobody reached for. `byPointer`: as if it had been. */
export function focusOn(element: HTMLElement | SVGElement, byPointer: boolean): void {
  element.focus({ preventScroll: true });
  pointer = byPointer;
}

/** Begins to watch; returns how to end it. */
export function followFocus(): () => void {
  const watch = (event: Event): void => {
    if (event.type !== 'focusin') latest = event.type === 'pointerdown';
    if (event.type !== 'keydown') pointer = latest;
  };
  const types = ['pointerdown', 'keydown', 'focusin'];
  for (const type of types) window.addEventListener(type, watch, true);
  return () => {
    for (const type of types) window.removeEventListener(type, watch, true);
  };
}
