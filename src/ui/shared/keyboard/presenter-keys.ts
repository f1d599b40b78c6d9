/** The keys that work only in presentation mode. */
export const PRESENTER_KEYS = {
  next: 'n',
  /** The keys that a presentation remote sends. */
  remote: 'PageDown',
  remoteBack: 'PageUp',
  results: 'y',
  leave: 'Escape',
} as const;

export const NEXT_STEP_KEYS = [PRESENTER_KEYS.next, PRESENTER_KEYS.remote];
