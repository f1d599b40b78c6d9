/** What lasts from the load of a page to its end: its window, its timers and what its modules remember. */
import { setMaxListeners } from 'node:events';
import { vi } from 'vitest';
import { Stored } from '#app/screen/stored.ts';
import { cachedPerObject } from '#base/maps.ts';

/** Timers from this length on wait for `FakePage.wait`, so that a test decides what happens before they fire. */
const LONG_TIMER_MS = 100;
/** Work in the background is over after this many turns of the event loop in which nothing happened. */
const QUIET_TURNS = 3;

const real = { setTimeout, clearTimeout, Date, MessageChannel };

/** The time in all pages. It never goes back, because modules remember it from one test to the next. */
let now = Date.UTC(2027, 0, 1);

export class FakePage {
  readonly window = new EventTarget();
  private readonly events: Event[] = [];
  private readonly shortTimers = new Set<unknown>();
  private readonly longTimers = new Set<{ readonly at: number; readonly task: () => void }>();
  private activity = 0;

  constructor() {
    setMaxListeners(0, this.window);
    now += 60_000;
  }

  /** All pages share their modules here, so each needs its own copy of the values that could not be stored. */
  readonly ownCopyOf = cachedPerObject((stored: Stored<unknown>): Stored<unknown> =>
    Object.assign(Object.create(Stored.prototype), stored, { unsaved: new Map(), listeners: new Set(), isCopy: true }),
  );

  noteActivity(): void {
    this.activity += 1;
  }

  /** The event is dispatched when the page next settles. */
  queueEvent(event: Event): void {
    this.events.push(event);
  }

  stubGlobals(): void {
    const { window } = this;
    const noteActivity = (): void => this.noteActivity();
    vi.stubGlobal('window', window);
    for (const name of ['addEventListener', 'removeEventListener', 'dispatchEvent'] as const)
      vi.stubGlobal(name, window[name].bind(window));
    vi.stubGlobal('setTimeout', (task: () => void, delay = 0) => this.setTimer(task, delay));
    vi.stubGlobal('clearTimeout', (timer: never) => {
      this.shortTimers.delete(timer);
      if (!this.longTimers.delete(timer)) real.clearTimeout(timer);
    });
    vi.stubGlobal(
      'Date',
      new Proxy(real.Date, { get: (date, key) => (key === 'now' ? () => now : Reflect.get(date, key)) }),
    );
    // Long work opens a channel between its slices.
    vi.stubGlobal('MessageChannel', function () {
      noteActivity();
      return new real.MessageChannel();
    });
  }

  /** Waits until only long timers are left. `drain` waits for the lab's queue. */
  async settle(drain: () => Promise<void>): Promise<void> {
    for (let quiet = 0; quiet < QUIET_TURNS;) {
      const before = this.activity;
      for (const event of this.events.splice(0)) this.window.dispatchEvent(event);
      await drain();
      // Vitest loads modules through another thread.
      if (process.env['VITEST'] !== undefined) await vi.dynamicImportSettled();
      await new Promise((resolve) => setImmediate(resolve));
      quiet = this.activity === before && this.shortTimers.size + this.events.length === 0 ? quiet + 1 : 0;
    }
  }

  /** Lets time pass, and fires the timers that become due. */
  async wait(ms: number, drain: () => Promise<void>): Promise<void> {
    const end = now + ms;
    for (;;) {
      await this.settle(drain);
      const [next] = [...this.longTimers].filter(({ at }) => at <= end).toSorted((a, b) => a.at - b.at);
      now = Math.max(now, next?.at ?? end);
      if (next === undefined) return;
      this.longTimers.delete(next);
      next.task();
    }
  }

  private setTimer(task: () => void, delay: number): object {
    if (delay >= LONG_TIMER_MS) {
      const timer = { at: now + delay, task };
      this.longTimers.add(timer);
      return timer;
    }
    const timer = real.setTimeout(() => {
      this.shortTimers.delete(timer);
      this.noteActivity();
      task();
    }, delay);
    this.shortTimers.add(timer);
    return timer;
  }
}

/** Makes every `Stored` use the copy of the page that `current` returns. Returns a function that ends this. */
export function separateStoredValues(current: () => FakePage): () => void {
  const { prototype } = Stored;
  const originals = Object.getOwnPropertyDescriptors(prototype);
  for (const [name, { value: method }] of Object.entries(originals).filter(([key]) => key !== 'constructor'))
    Reflect.set(prototype, name, function (this: Stored<unknown>, ...values: unknown[]): unknown {
      return Reflect.apply(method as () => unknown, 'isCopy' in this ? this : current().ownCopyOf(this), values);
    });
  return () => void Object.defineProperties(prototype, originals);
}
