/** The part of a run that a picture shows. */
import { extendTracks, tracksOf, type Arrow } from '#app/play/tracks/tracks.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { Viewport } from '#app/screen/timeline.ts';
import type { LabState } from '#app/state.ts';
import type { Millis } from '#model/protocol.ts';
import { spanOf } from '#ui/shared/drawing/follow-time.ts';

export interface TimeRange {
  readonly from: Millis;
  readonly to: Millis;
}

/** In a range of more message delays than this, the arrows are too steep for names. */
const MOST_DELAYS = 20;
/** A whole run, or a fault and what follows it, is worth losing some names for. */
const MOST_STORY_DELAYS = 60;
/** This is enough for the exchange that a fault interrupts. */
const DELAYS_BEFORE_FAULT = 10;

interface Activity extends TimeRange {
  readonly isFault?: boolean;
}

export function isHeartbeat({ kind }: Arrow): boolean {
  return kind === 'heartbeat' || kind === 'heartbeatReply';
}

/** The times of a run's faults, requests and messages, apart from heartbeats. */
export function activityOf({ branch, plugin, language, length, time }: LabState): readonly Activity[] {
  const tracks = tracksOf(branch, viewOf(plugin, language));
  extendTracks(tracks, branch, length);
  const messages = tracks.arrows.items.filter((arrow) => !isHeartbeat(arrow));
  return [
    ...messages.map(({ packet, end }) => ({ from: packet.sent, to: end?.at ?? Math.max(time, packet.due) })),
    ...tracks.flags.map(({ at, harmless, refused }) => ({ from: at, to: at, isFault: !harmless && refused === null })),
  ];
}

interface Situation {
  readonly markers: readonly Millis[];
  /** The timeline's window, if the user is looking at it or has moved it. */
  readonly viewport: Viewport | null;
  /** The window follows the current time, so the user did not choose what it leaves out. */
  readonly isFollowing?: boolean;
  readonly activity: readonly Activity[];
  /** An animation's rounds, which replace the latest activity. */
  readonly rounds?: TimeRange;
  readonly time: Millis;
  readonly end: Millis;
}

/**
 * Returns the range from the first marker to the last, or between a single marker and the current time. Without
 * markers, it fits the activity in the timeline's window, or else in the default window.
 */
export function suggestedRange(situation: Situation): TimeRange {
  const { markers, activity, rounds, time, end } = situation;
  const marked = markers.length === 1 ? [...markers, Math.round(time)] : markers;
  const shown = shownWindow(situation);
  const window = shown ?? defaultWindow(situation);
  const candidates = [
    { from: Math.min(...marked), to: Math.max(...marked) },
    ...(rounds !== undefined && shown === null ? [rounds] : []),
    trimSilence(window, activity),
    window,
  ];
  const range = candidates
    .map(({ from, to }) => ({ from: Math.max(0, Math.floor(from)), to: Math.min(end, Math.ceil(to)) }))
    .find(({ from, to }) => from < to);
  return range ?? { from: 0, to: end };
}

/** Returns null if there is no window, or if it has moved past the latest fault by itself. */
function shownWindow(situation: Situation): TimeRange | null {
  const { viewport, isFollowing, activity } = situation;
  if (viewport === null) return null;
  const fault = faultWindow(situation);
  if (isFollowing && fault !== null && trimSilence(fault, activity).from < viewport.start) return null;
  return { from: viewport.start, to: viewport.start + spanOf(viewport) };
}

/** A short run is shown whole. A longer one shows its latest fault, or else its latest messages. */
function defaultWindow(situation: Situation): TimeRange {
  const { activity, time } = situation;
  const delay = medianDelay(situation);
  const busy = trimSilence({ from: 0, to: time }, activity);
  if (busy.to - busy.from <= MOST_STORY_DELAYS * delay) return { from: 0, to: time };
  const lastSent = sentMessages(situation).reduce((latest, { from }) => Math.max(latest, from), 0);
  return faultWindow(situation) ?? { from: lastSent - MOST_DELAYS * delay, to: time };
}

function faultWindow(situation: Situation): TimeRange | null {
  const faults = situation.activity.filter(({ isFault, from }) => isFault && from <= situation.time);
  const delay = medianDelay(situation);
  if (faults.length === 0 || delay === 0) return null;
  const from = faults.reduce((latest, { to }) => Math.max(latest, to), 0) - DELAYS_BEFORE_FAULT * delay;
  return { from, to: Math.min(situation.time, from + MOST_STORY_DELAYS * delay) };
}

function sentMessages({ activity, time }: Situation): readonly TimeRange[] {
  return activity.filter(({ from, to }) => from < time && from < to);
}

function medianDelay(situation: Situation): Millis {
  const delays = sentMessages(situation).map(({ from, to }) => to - from);
  return delays.toSorted((a, b) => a - b)[Math.floor(delays.length / 2)] ?? 0;
}

/** The result is an empty range if nothing happens in the window. */
function trimSilence(window: TimeRange, activity: readonly TimeRange[]): TimeRange {
  const inside = activity.filter(({ from, to }) => to >= window.from && from <= window.to);
  const first = inside.reduce((earliest, { from }) => Math.min(earliest, from), Infinity);
  const last = inside.reduce((latest, { to }) => Math.max(latest, to), -Infinity);
  return { from: Math.max(window.from, first), to: Math.min(window.to, last) };
}

export function isWithin({ from, to }: TimeRange, end: Millis): boolean {
  return from >= 0 && from < to && to <= end;
}
