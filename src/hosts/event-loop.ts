/**
 * Helpers for running long tasks in slices on one thread. Between slices the event loop runs and the task can be
 * paused.
 */

/**
 * Waits for one turn of the event loop, so that messages are received and the page is drawn. A timer would add 4 ms
 * each time.
 */
export function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}

/** How long to work before yielding, in real ms. A frame lasts 16 ms. */
const SLICE_MS = 12;

/**
 * Runs a generator in slices, so that the thread stays responsive. The first slice runs synchronously. If the signal is
 * aborted, the work is abandoned and the result is null.
 */
export function inSlices<T>(work: Iterator<unknown, T>): Promise<T>;
export function inSlices<T>(work: Iterator<unknown, T>, signal: AbortSignal): Promise<T | null>;
export async function inSlices<T>(work: Iterator<unknown, T>, signal?: AbortSignal): Promise<T | null> {
  const pause = slices();
  while (signal?.aborted !== true) {
    const next = work.next();
    if (next.done === true) return next.value;
    const paused = pause();
    if (paused !== undefined) await paused;
  }
  return null;
}

/**
 * The clock behind `inSlices`, for work that is itself asynchronous. Await the returned function after each step. It
 * returns a promise only if the slice is used up, and calls `onPause` first.
 */
export function slices(sliceMs: number = SLICE_MS): (onPause?: () => void) => Promise<void> | undefined {
  let deadline = performance.now() + sliceMs;
  return (onPause) => {
    if (performance.now() < deadline) return undefined;
    onPause?.();
    return yieldToEventLoop().then(() => {
      deadline = performance.now() + sliceMs;
    });
  };
}

export class Pausable {
  private paused = false;
  private wake: (() => void) | null = null;

  get isPaused(): boolean {
    return this.paused;
  }

  pause(): void {
    this.paused = true;
  }

  resume(): void {
    this.paused = false;
    this.wake?.();
    this.wake = null;
  }

  /**
   * Await this between slices. It resolves after one turn of the event loop or, if the task is paused, after `resume`.
   */
  async nextSlice(): Promise<void> {
    await yieldToEventLoop();
    while (this.paused)
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
  }
}

/**
 * Returns a throttled function that runs the task only if `interval` ms have passed since its last run or since it was
 * created.
 */
export function atMostEvery(interval: number, task: () => void): () => void {
  let previous = performance.now();
  return () => {
    if (performance.now() - previous <= interval) return;
    task();
    previous = performance.now();
  };
}
