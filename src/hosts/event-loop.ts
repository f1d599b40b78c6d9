/** Long work in slices on one thread: between two slices the event loop runs, and the work may be paused. */

/** One turn of the event loop, in which messages are received and a page is drawn. A timer would wait 4 ms each time. */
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

  /** To be awaited between two slices: ends after one turn of the event loop, but not before `resume` if it is paused. */
  async nextSlice(): Promise<void> {
    await yieldToEventLoop();
    while (this.paused)
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
  }
}

/** Runs the task when it is called, unless it ran (or this was made) less than `interval` ms ago. */
export function atMostEvery(interval: number, task: () => void): () => void {
  let previous = performance.now();
  return () => {
    if (performance.now() - previous <= interval) return;
    task();
    previous = performance.now();
  };
}
