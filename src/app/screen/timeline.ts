/** The display state of a lab's timeline: viewport, filter, follow mode and markers. The run does not depend on it. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Millis } from '#model/protocol.ts';

/** The visible range of virtual time. */
export interface Viewport {
  /** The virtual time at the start of the viewport. */
  readonly start: Millis;
  /** Pixels per virtual ms. */
  readonly scale: number;
  /** The viewport's length in pixels. */
  readonly extent: number;
}

/** The initial scale, in pixels per virtual ms. */
export const FIRST_SCALE = 2.6;

export interface TimelineState {
  readonly viewport: Viewport;
  /** If set, the viewport scrolls to keep the current time visible. */
  readonly follow: boolean;
  readonly shows: 'diagram' | 'table';
  /** The filter, made of message types and nodes. Items that do not match every word are dimmed. */
  readonly query: string;
  /** The id of the only shard or request that is shown (`View.focus`), or null. */
  readonly focus: string | null;
  readonly hideHeartbeats: boolean;
  /** If set, a valid order of the clients' operations is drawn as a line through them. */
  readonly order: boolean;
  /** Bookmarked times in virtual ms, in ascending order. */
  readonly markers: readonly Millis[];
  /** Incremented to move the focus to the filter. */
  readonly filterAsked: number;
}

export function createTimeline(): StoreApi<TimelineState> {
  return createStore<TimelineState>(() => ({
    viewport: { start: 0, scale: FIRST_SCALE, extent: 800 },
    follow: true,
    shows: 'diagram',
    query: '',
    focus: null,
    hideHeartbeats: false,
    order: false,
    markers: [],
    filterAsked: 0,
  }));
}

/** Resets the timeline for a new run, scrolling to the start and clearing the focus and the markers. */
export function resetTimeline(timeline: StoreApi<TimelineState>): void {
  timeline.setState(({ viewport }) => ({
    viewport: { ...viewport, start: 0, scale: FIRST_SCALE },
    follow: true,
    focus: null,
    markers: [],
  }));
}
