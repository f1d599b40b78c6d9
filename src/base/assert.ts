/** Throws on a programmer's error, and stays on. Expected failures are values, never exceptions. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) fail(message);
}

/** `if (…) fail(…)` asserts without building a message each time: for code that runs at every event. */
export function fail(message: string): never {
  throw new Error(`assertion failed: ${message}`);
}
