/** Slows a movement through virtual time down, so that the eye can follow each message. */
import type { Branch } from '#app/run/branch.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';

/** Between two points, a run plays at a constant speed. */
export type Point = readonly [real: number, virtual: Millis];
export type Flight = readonly [sent: Millis, ended: Millis];

/** The messages other than heartbeats that arrive or are lost in these moments, up to the time `end`. */
export function flightsIn({ plugin }: Branch, moments: Iterable<Moment>, end: Millis): readonly Flight[] {
  const view = plugin.views[FIXED_LANGUAGE];
  const flights: Flight[] = [];
  for (const moment of moments) {
    const { now } = moment.world;
    if (now > end) break;
    for (const { packet } of [moment, ...moment.losses])
      if (packet && !packet.reset && !view.message(packet.message).kind.startsWith('heartbeat'))
        flights.push([packet.sent, now]);
  }
  return flights;
}

/** Stretches the way wherever a whole flight would otherwise take less real time than `least`. */
export function slowDown(way: readonly Point[], flights: readonly Flight[], least: number): readonly Point[] {
  const [start, end] = [way[0]![1], way.at(-1)![1]];
  const times = new Set([...way.map(([, time]) => time), ...flights.flat()]);
  const points: Point[] = [way[0]!];
  for (const time of [...times].filter((one) => one > start && one <= end).sort((a, b) => a - b)) {
    const index = way.findIndex(([, one]) => one >= time);
    const [[realA, a], [realB, b]] = [way[index - 1]!, way[index]!];
    const needed = flights.filter(([from, to]) => from < time && to >= time).map(([from, to]) => least / (to - from));
    const [real, before] = points.at(-1)!;
    points.push([real + (time - before) * Math.max((realB - realA) / (b - a), ...needed), time]);
  }
  return points;
}

/** The virtual time at a real time, or null once the way has ended. */
export function timeAt(way: readonly Point[], real: number): Millis | null {
  const index = way.findIndex(([one]) => one > real);
  if (index < 0) return null;
  const [[realA, a], [realB, b]] = [way[index - 1]!, way[index]!];
  return a + ((b - a) * (real - realA)) / (realB - realA);
}
