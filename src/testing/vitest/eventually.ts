import { onTestFinished } from 'vitest';

/**
 * Repeats a check until it passes. Unlike `vi.waitFor`, it has no deadline that a busy machine could miss. If the test
 * itself times out, the check's last error is reported too. It needs real timers and a test that is not concurrent.
 */
export function eventually(check: () => void): Promise<void> {
  let retry: { readonly timer: ReturnType<typeof setTimeout>; readonly error: unknown } | null = null;
  onTestFinished(() => {
    if (retry === null) return;
    clearTimeout(retry.timer);
    throw retry.error;
  });
  return new Promise(function attempt(resolve) {
    try {
      check();
      retry = null;
      resolve();
    } catch (error) {
      retry = { timer: setTimeout(() => attempt(resolve), 1), error };
    }
  });
}
