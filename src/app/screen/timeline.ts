/** What a lab's timeline shows and how: window, filter, follow, markers. The run does not depend on it. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Millis } from '#model/protocol.ts';

/** The window on virtual time. */
export interface Viewport {
  /** Virtual time at the window's start. */
  readonly start: Millis;
  /** Pixels per virtual ms. */
  readonly scale: number;
  /** Pixels. */
  readonly extent: number;
}

/** Pixels per virtual ms, until the reader zooms. */
export const FIRST_SCALE = 2.6;

export interface TimelineState {
  readonly viewport: Viewport;
  /** The window keeps the present in view. */
  readonly follow: boolean;
  readonly shows: 'diagram' | 'table';
  /** What the user looks for: message types and nodes; all words must fit. The rest is dimmed. */
  readonly query: string;
  readonly hideHeartbeats: boolean;
  /** An order that explains the clients' operations is drawn as a line through them. */
  readonly order: boolean;
  /** Bookmarks, virtual ms, ascending. */
  readonly markers: readonly Millis[];
  /** Counts the requests to put the focus into the filter. */
  readonly filterAsked: number;
}

export function createTimeline(): StoreApi<TimelineState> {
  return createStore<TimelineState>(() => ({
    viewport: { start: 0, scale: FIRST_SCALE, extent: 800 },
    follow: true,
    shows: 'diagram',
    query: '',
    hideHeartbeats: false,
    order: false,
    markers: [],
    filterAsked: 0,
  }));
}

/** For another run: from its beginning, and without the markers of the last. */
export function resetTimeline(timeline: StoreApi<TimelineState>): void {
  timeline.setState(({ viewport }) => ({
    viewport: { ...viewport, start: 0, scale: FIRST_SCALE },
    follow: true,
    markers: [],
  }));
}
