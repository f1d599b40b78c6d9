/** The key code of a key press that an input method has handled. */
const PROCESS_KEY_CODE = 229;

/**
 * Hides the keys that an input method uses, such as Enter to confirm and Escape to cancel, from every key handler on the
 * page, including those of libraries. Call this before any other listener is added.
 */
export function leaveKeysToInputMethod(): void {
  window.addEventListener(
    'keydown',
    (event) => {
      // Safari ends the composition before it reports the Enter that confirmed it, so only the key code tells.
      if (event.isComposing || event.keyCode === PROCESS_KEY_CODE) event.stopImmediatePropagation();
    },
    true,
  );
}
