/** The time that the chart and the live picture show, and the actions that the user takes at that time. */
import { createStore } from 'zustand/vanilla';
import { headlineOfReport } from '#app/narration/verdicts/load-headline.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { LiveAction } from '#model/load/live-picture.ts';
import { BUCKET_MS, CHECKPOINT_MS } from '#model/load/load.ts';
import type { Outage } from '#model/load/outage.ts';
import type { Millis } from '#model/protocol.ts';
import { withLines } from './fault-plan.ts';
import { changeSetup, loadPage, runTest, selectedRun } from './load-store.ts';
import { changedSetup, parseSeconds, type LoadTest } from './load-test.ts';
import { isRunning, measurements, type Measurement } from './measurements.ts';

export interface Playhead {
  /** A multiple of `BUCKET_MS`. If it is null, the user has not selected a time. */
  readonly at: Millis | null;
  readonly isPlaying: boolean;
}

export const playhead = createStore<Playhead>(() => ({ at: null, isPlaying: false }));

const openingTimes = new WeakMap<Measurement, Millis | null>();

/** A finished run opens in the middle of its headline's incident, at a whole second if possible. */
function selectedTime({ at }: Playhead, measurement: Measurement): Millis | null {
  if (at !== null || isRunning(measurement)) return at;
  if (!openingTimes.has(measurement)) {
    const { plugin } = loadPage.getState().measured!.test;
    const { spec, result } = measurement;
    const period = result && headlineOfReport(plugin, spec.scenario, result, FIXED_LANGUAGE).period;
    openingTimes.set(measurement, period && timeInside(period));
  }
  return openingTimes.get(measurement) ?? null;
}

/** A period that lies within one bucket gets the end of that bucket. */
function timeInside({ from, to }: Pick<Outage, 'from' | 'to'>): Millis {
  const after = (step: Millis): Millis => Math.ceil((from + to) / 2 / step) * step;
  const times = [after(CHECKPOINT_MS), after(BUCKET_MS), after(BUCKET_MS) - BUCKET_MS];
  return times.find((time) => time > from && time <= to) ?? after(BUCKET_MS);
}

/** The picture waits at the latest measured time until the run reaches the playhead. */
export function shownTime(position: Playhead, measurement: Measurement): Millis {
  return Math.min(selectedTime(position, measurement) ?? Infinity, measurement.items.length * BUCKET_MS);
}

const shownMeasurement = (): Measurement => measurements.getState().measure.get(selectedRun(loadPage.getState()).key)!;

export function followRun(): void {
  playhead.setState({ at: null, isPlaying: false });
}

export function showTime(at: Millis = shownTime(playhead.getState(), shownMeasurement())): void {
  playhead.setState({ at, isPlaying: false });
}

/** Plays from the time that the user selected, unless that is the end, or else from the start. */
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
  /** These two are absent if the plan was edited in the form. */
  readonly label?: string;
  readonly at?: Millis;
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

export function changePlan(plan: string): void {
  const before = loadPage.getState().test!;
  changeSetup({ plan });
  lastAction.setState({ before, after: loadPage.getState().test! }, true);
}

export function undoAction(): void {
  const { before, at } = lastAction.getState()!;
  runTest(before);
  if (at !== undefined) showTime(at);
}

// A changed run opens at its own incident.
loadPage.subscribe((now, before) => now.test?.setup !== before.test?.setup && followRun());
