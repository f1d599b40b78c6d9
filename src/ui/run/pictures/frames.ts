/** The times of an animation's frames. Every round gets about the same number, so that waiting does not fill the animation. */
import { defaultRange } from '#app/play/diagram/default-range.ts';
import type { DiagramSource } from '#app/play/diagram/source.ts';
import { flightsIn, slowDown, timeAt, type Flight, type Point } from '#app/play/stepping/flights.ts';
import type { Millis } from '#model/protocol.ts';
import type { TimeRange } from './time-range.ts';

/** The duration of a frame in real milliseconds. A GIF counts in hundredths of a second. */
export const FRAME_MS = 60;
export const SECONDS = { least: 1, most: 30 } as const;
const SECONDS_PER_ROUND = 0.8;
/** The least share of a third of a round that a message's flight gets. */
const FLIGHT_THIRDS = 0.75;
/** The messages of more events than this cannot all have a frame. */
const MOST_FOLLOWED_EVENTS = 2_000;

export interface Pacing {
  /** The times at which rounds end. */
  readonly stops: readonly Millis[];
  /** The longest message delay. */
  readonly delay: Millis;
}

const delayIn = ({ branch, reached }: DiagramSource): Millis => branch.moments[reached]!.world.network.latency[1];

export function pacingOf(sources: readonly DiagramSource[]): Pacing {
  return {
    stops: sources.flatMap(({ rounds }) => rounds.map(({ at }) => at)),
    delay: Math.max(1, ...sources.map(delayIn)),
  };
}

/** The times of the default figures' rounds, from the messages that cause the first. It is empty if there are no rounds. */
export function spanOfRounds(sources: readonly DiagramSource[], now: Millis): TimeRange {
  const spans = sources.map((source) => {
    const { rounds } = source;
    const { first, last } = defaultRange(source);
    return { from: rounds[first - 1]!.at - delayIn(source), to: last === rounds.length ? now : rounds[last - 1]!.at };
  });
  return { from: Math.min(...spans.map(({ from }) => from)), to: Math.max(...spans.map(({ to }) => to)) };
}

function splitIntoRounds({ from, to }: TimeRange, { stops }: Pacing): readonly TimeRange[] {
  const ends = [...new Set(stops.filter((at) => at > from && at < to)), to].sort((a, b) => a - b);
  return ends.map((end, index) => ({ from: ends[index - 1] ?? from, to: end }));
}

export function suggestedSeconds(range: TimeRange, pacing: Pacing): number {
  const seconds = Math.round(splitIntoRounds(range, pacing).length * SECONDS_PER_ROUND);
  return Math.max(2, Math.min(SECONDS.most / 2, seconds));
}

export function flightsWithin(sources: readonly DiagramSource[], { from, to }: TimeRange): readonly Flight[] {
  return sources.flatMap(({ branch }) => {
    const moments = branch.moments.filter(({ world }) => world.now > from && world.now <= to);
    return moments.length > MOST_FOLLOWED_EVENTS ? [] : flightsIn(branch, moments, to);
  });
}

/** The result includes both ends of the range. Without rounds, the frames are evenly spaced. */
export function frameTimes(
  range: TimeRange,
  seconds: number,
  pacing: Pacing,
  flights: readonly Flight[] = [],
): readonly Millis[] {
  const rounds = splitIntoRounds(range, pacing);
  // Messages travel at the beginning and the end of a long round, so the wait between them gets a third of its frames.
  const thirds = rounds.flatMap(({ from, to }) => {
    const flight = Math.min(rounds.length > 1 ? pacing.delay : Infinity, (to - from) / 3);
    return [from, from + flight, to - flight];
  });
  const steps = Math.round((seconds * 1_000) / FRAME_MS);
  const way = slowDown(
    [...thirds, range.to].map((time, index): Point => [index, time]),
    flights,
    FLIGHT_THIRDS,
  );
  return Array.from({ length: steps + 1 }, (_, step) => timeAt(way, way.at(-1)![0] * (step / steps)) ?? range.to);
}
