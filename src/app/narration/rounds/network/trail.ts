/** The events that a narrator has read, newest first. It is a linked list, so that copies of a narrator share it. */
import type { Moment } from '#model/world.ts';

export interface Trail {
  readonly moment: Moment;
  readonly earlier: Trail | null;
}

/** No search goes further back, so that its cost does not grow with the run. */
const MOST_EVENTS = 5_000;

/** The events from the latest one that `isStart` accepts, oldest first. It is empty if there is none. */
export function eventsSince(trail: Trail | null, isStart: (moment: Moment) => boolean): readonly Moment[] {
  const events: Moment[] = [];
  for (let rest = trail; rest !== null && events.length < MOST_EVENTS; rest = rest.earlier) {
    events.push(rest.moment);
    if (isStart(rest.moment)) return events.toReversed();
  }
  return [];
}

/** The latest event that passes the test, from event `seq` on. */
export function findSince(trail: Trail | null, seq: number, test: (moment: Moment) => boolean): Moment | undefined {
  const first = Math.max(seq, (trail?.moment.world.seq ?? 0) - MOST_EVENTS);
  for (let rest = trail; rest !== null && rest.moment.world.seq >= first; rest = rest.earlier)
    if (test(rest.moment)) return rest.moment;
  return undefined;
}

export function eventAt(trail: Trail | null, seq: number): Moment | undefined {
  return findSince(trail, seq, ({ world }) => world.seq === seq);
}
