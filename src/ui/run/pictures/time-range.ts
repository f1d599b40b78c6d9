/** The part of a run that a picture shows. */
import { extendTracks, tracksOf, type Arrow } from '#app/play/tracks/tracks.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { Viewport } from '#app/screen/timeline.ts';
import type { LabState } from '#app/state.ts';
import type { Millis } from '#model/protocol.ts';
import { spanOf } from '#ui/shared/drawing/viewport.ts';

export interface TimeRange {
  readonly from: Millis;
  readonly to: Millis;
}

/** In a range of more message delays than this, the arrows are too steep for names. */
const MOST_DELAYS = 20;

export function isHeartbeat({ kind }: Arrow): boolean {
  return kind === 'heartbeat' || kind === 'heartbeatReply';
}

/** The times of a run's faults, requests and messages, apart from heartbeats. */
export function activityOf({ branch, plugin, language, length, time }: LabState): readonly TimeRange[] {
  const tracks = tracksOf(branch, viewOf(plugin, language));
  extendTracks(tracks, branch, length);
  const messages = tracks.arrows.items.filter((arrow) => !isHeartbeat(arrow));
  return [
    ...messages.map(({ packet, end }) => ({ from: packet.sent, to: end?.at ?? Math.max(time, packet.due) })),
    ...tracks.flags.map(({ at }) => ({ from: at, to: at })),
  ];
}

interface Situation {
  readonly markers: readonly Millis[];
  /** The timeline's window, if the user is looking at it or has moved it. */
  readonly viewport: Viewport | null;
  readonly activity: readonly TimeRange[];
  /** An animation's rounds, which replace the latest activity. */
  readonly rounds?: TimeRange;
  readonly time: Millis;
  readonly end: Millis;
}

/**
 * Returns the range from the first marker to the last, or between a single marker and the current time. Without
 * markers, it fits the activity in the timeline's window, or else the latest activity.
 */
export function suggestedRange({ markers, viewport, activity, rounds, time, end }: Situation): TimeRange {
  const marked = markers.length === 1 ? [...markers, Math.round(time)] : markers;
  const window =
    viewport === null ? latestWindow(activity, time) : { from: viewport.start, to: viewport.start + spanOf(viewport) };
  const candidates = [
    { from: Math.min(...marked), to: Math.max(...marked) },
    ...(rounds !== undefined && viewport === null ? [rounds] : []),
    trimSilence(window, activity),
    window,
  ];
  const range = candidates
    .map(({ from, to }) => ({ from: Math.max(0, Math.floor(from)), to: Math.min(end, Math.ceil(to)) }))
    .find(({ from, to }) => from < to);
  return range ?? { from: 0, to: end };
}

/** Reaches from some message delays before the last message to the current time. */
function latestWindow(activity: readonly TimeRange[], time: Millis): TimeRange {
  const messages = activity.filter(({ from, to }) => from < time && from < to);
  const delays = messages.map(({ from, to }) => to - from).sort((a, b) => a - b);
  const lastSent = messages.reduce((latest, { from }) => Math.max(latest, from), 0);
  return { from: lastSent - MOST_DELAYS * (delays[Math.floor(delays.length / 2)] ?? 0), to: time };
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
