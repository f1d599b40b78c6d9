/** The time that the live picture shows, and the actions that the user takes at that time. */
import { createStore } from 'zustand/vanilla';
import type { LiveAction } from '#model/live-picture.ts';
import { BUCKET_MS } from '#model/load.ts';
import type { Millis } from '#model/protocol.ts';
import { withLines } from './fault-plan.ts';
import { loadPage, runTest, selectedRun } from './load-store.ts';
import { changedSetup, parseSeconds, type LoadTest } from './load-test.ts';
import { isRunning, measurements, type Measurement } from './measurements.ts';

export interface Playhead {
  /** A multiple of `BUCKET_MS`. If it is null, the picture shows the latest time that has been measured. */
  readonly at: Millis | null;
  readonly isPlaying: boolean;
}

export const playhead = createStore<Playhead>(() => ({ at: null, isPlaying: false }));

/** The picture waits at the latest measured time until the run reaches the playhead. */
export function shownTime({ at }: Playhead, { items }: Pick<Measurement, 'items'>): Millis {
  return Math.min(at ?? Infinity, items.length * BUCKET_MS);
}

const shownMeasurement = (): Measurement => measurements.getState().measure.get(selectedRun(loadPage.getState()).key)!;

export function followRun(): void {
  playhead.setState({ at: null, isPlaying: false });
}

export function showTime(at: Millis = shownTime(playhead.getState(), shownMeasurement())): void {
  playhead.setState({ at, isPlaying: false });
}

/** Plays from the time that is shown, or from the start if the picture is at the latest one. */
export function play(): void {
  const { at } = playhead.getState();
  const measurement = shownMeasurement();
  const isAtEnd = at === null || (!isRunning(measurement) && at >= measurement.items.length * BUCKET_MS);
  playhead.setState({ at: isAtEnd ? 0 : at, isPlaying: true });
}

/** Call this every `BUCKET_MS` of real time while the picture plays. */
export function advance(): void {
  const at = playhead.getState().at ?? 0;
  const measurement = shownMeasurement();
  if (at < measurement.items.length * BUCKET_MS) playhead.setState({ at: at + BUCKET_MS });
  else if (!isRunning(measurement)) followRun();
}

/** The latest action, with the tests before and after it, so that it can be undone. */
export const lastAction = createStore<{
  readonly label: string;
  readonly at: Millis;
  readonly before: LoadTest;
  readonly after: LoadTest;
} | null>(() => null);

/** A run is made longer if less than the first of these times would remain to show what an action does. */
const [LEAST_AFTER_ACTION_MS, EXTENSION_MS] = [3_000, 10_000];

/** Adds the action to the plan at the time that is shown, and plays on from there. */
export function act({ lines, label }: LiveAction): void {
  const test = loadPage.getState().test!;
  const at = shownTime(playhead.getState(), shownMeasurement());
  const isTooShort = parseSeconds(test.duration) - at < LEAST_AFTER_ACTION_MS;
  runTest({
    ...test,
    setup: changedSetup(test, { plan: withLines(test.setup.plan, at, lines) }),
    ...(isTooShort && { duration: String(Math.ceil((at + EXTENSION_MS) / 1000)) }),
  });
  lastAction.setState({ label, at, before: test, after: loadPage.getState().test! }, true);
  playhead.setState({ at, isPlaying: loadPage.getState().problem === null });
}

export function undoAction(): void {
  const { before, at } = lastAction.getState()!;
  runTest(before);
  showTime(at);
}

// A time in one test means nothing in an unrelated one.
loadPage.subscribe((now, before) => now.test?.base !== before.test?.base && followRun());
