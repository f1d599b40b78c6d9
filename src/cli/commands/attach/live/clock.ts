/** The time of a live run: that of the wall, without the stretches in which the run is stopped. */
import type { Millis } from '#model/protocol.ts';

export class RunClock {
  private reading = 0;
  /** When it showed `reading`; null: it is stopped. */
  private since: number | null = null;

  get isRunning(): boolean {
    return this.since !== null;
  }

  now(): Millis {
    return Math.floor(this.exact());
  }

  setRunning(isRunning: boolean): void {
    this.reading = this.exact();
    this.since = isRunning ? performance.now() : null;
  }

  /** Never back. */
  jumpTo(time: Millis): void {
    this.reading += Math.max(0, time - this.exact());
  }

  private exact(): number {
    return this.reading + (this.since === null ? 0 : performance.now() - this.since);
  }
}

/** On the wall's clock, ms. */
export function sleep(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, millis));
}
