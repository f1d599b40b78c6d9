/** A leader has lasted if it led for this many election timeouts. */
export const LASTING_TIMEOUTS = 20;
