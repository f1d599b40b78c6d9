/** Keys that are pressed while a dialog or a text field is loading belong to it, and not to the lab behind it. */
import type { Lab } from '#app/lab.ts';
import { TYPING } from './typing.ts';

/** Null unless a field is awaited. */
let waiting: AbortController | null = null;
let typed = '';

/** Holds back what the user types until a text field takes the focus, and then inserts it there. */
export function holdKeysForField(): void {
  if (waiting !== null) return;
  waiting = new AbortController();
  const options = { capture: true, signal: waiting.signal };
  const onFocus = ({ target }: Event): void => {
    const text = typed;
    if ((target as Element).closest?.(`${TYPING}, [role=dialog]`) == null) return;
    releaseKeys();
    // The field first selects its old text, if it does so. Unlike setting its value, this command notifies React.
    if (text !== '') queueMicrotask(() => document.execCommand('insertText', false, text));
  };
  addEventListener('focusin', onFocus, options);
  addEventListener('pointerdown', releaseKeys, options);
}

/** Call this if the field is not coming after all. */
export function releaseKeys(): void {
  waiting?.abort();
  waiting = null;
  typed = '';
}

/** Takes the key and returns true if a dialog or a field has been asked for, but does not have the focus yet. */
export function holdKey(lab: Lab, event: KeyboardEvent): boolean {
  const { key, target } = event;
  const { dialog, page } = lab.store.getState();
  const isLoading = dialog !== null && dialog !== page && document.querySelector('[role="dialog"]') === null;
  if (isLoading) holdKeysForField();
  if (key === 'Escape' || (!isLoading && (key === 'Tab' || (target as Element).closest?.(TYPING)))) releaseKeys();
  if (waiting === null || event.ctrlKey || event.metaKey || event.altKey) return false;
  if (key === 'Backspace') typed = typed.slice(0, -1);
  else if (key.length === 1) typed += key;
  event.preventDefault();
  event.stopImmediatePropagation();
  return true;
}
