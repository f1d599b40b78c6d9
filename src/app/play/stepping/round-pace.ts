/** Plays one press slowly enough to follow each message, and rests with the new messages on their way. */
import { momentsAfter } from '#app/narration/rounds/conclusion/settle.ts';
import type { Branch } from '#app/run/branch.ts';
import { restingTime } from '#app/run/resting-time.ts';
import type { FramePace } from '#app/screen/screen.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';

/** The real time for the silence before a round, for its messages, and for the new messages to set off. */
const SILENCE_MS = 350;
const MESSAGES_MS = 550;
export const SETTING_OFF_MS = 300;
/** The least real time for messages that have almost arrived. */
const ARRIVAL_MS = 250;
/** The real time for each message's flight, unless the way to the round would then exceed `LONGEST_MS`. */
const FLIGHT_MS = 300;
const LONGEST_MS = 3_500;

type Point = readonly [real: number, virtual: Millis];
type Flight = readonly [sent: Millis, ended: Millis];

/** The messages other than heartbeats that arrive or are lost between two times. */
function flightsIn(branch: Branch, start: Millis, end: Millis): readonly Flight[] {
  const view = branch.plugin.views[FIXED_LANGUAGE];
  const from = branch.moments.findLastIndex(({ world }) => world.now <= start);
  const flights: Flight[] = [];
  for (const moment of momentsAfter(branch, from)) {
    const { now } = moment.world;
    if (now > end) break;
    for (const { packet } of [moment, ...moment.losses])
      if (packet && !packet.reset && !view.message(packet.message).kind.startsWith('heartbeat'))
        flights.push([packet.sent, now]);
  }
  return flights;
}

/** Time rushes up to the last message delay, but slows down whenever one of the flights needs it. */
function planWay(start: Millis, end: Millis, delay: Millis, flights: readonly Flight[]): readonly Point[] {
  const last = Math.max(start, end - delay);
  const lastMs =
    last > start ? MESSAGES_MS : Math.max(ARRIVAL_MS, MESSAGES_MS * Math.min(1, (2 * (end - start)) / delay));
  const times = [...new Set([last, end, ...flights.flat()])].filter((time) => time > start).sort((a, b) => a - b);
  const points: Point[] = [[0, start]];
  for (const time of times) {
    const [real, before] = points.at(-1)!;
    const usual = time > last ? lastMs / (end - last) : SILENCE_MS / (last - start);
    const needed = flights.filter(([a, b]) => a < time && b >= time).map(([a, b]) => FLIGHT_MS / (b - a));
    points.push([real + (time - before) * Math.max(usual, ...needed), time]);
  }
  const scale = Math.min(1, LONGEST_MS / points.at(-1)![0]);
  return points.map(([real, time]) => [real * scale, time]);
}

export class RoundPace implements FramePace {
  private readonly branch: Branch;
  private readonly to: number;
  /** Pairs of real and virtual times, between which the run plays at a constant speed. */
  private points: readonly Point[];
  private elapsed = 0;
  private rest: Millis | null = null;
  private readonly pause: () => void;

  /** The round ends at event `to` and virtual time `end`. In a comparison, `beside` is the other run. */
  constructor(branch: Branch, start: Millis, to: number, end: Millis, pause: () => void, beside?: Branch) {
    const flights = [branch, beside].flatMap((one) => (one ? flightsIn(one, start, end) : []));
    this.branch = branch;
    this.to = to;
    this.pause = pause;
    this.points = planWay(start, end, branch.moments.at(-1)!.world.network.latency[1], flights);
  }

  frame(time: Millis, elapsed: number): { readonly until: Millis; readonly rushing: boolean } {
    if (this.rest !== null && time >= this.rest) this.pause();
    this.elapsed += elapsed;
    const index = this.points.findIndex(([real]) => real > this.elapsed);
    if (index < 0) return { until: this.points.at(-1)![1], rushing: true };
    const [[realA, a], [realB, b]] = [this.points[index - 1]!, this.points[index]!];
    return { until: a + ((b - a) * (this.elapsed - realA)) / (realB - realA), rushing: false };
  }

  stops(branch: Branch, seq: number): boolean {
    if (branch !== this.branch || seq !== this.to) return false;
    const { now } = branch.moments[seq]!.world;
    this.rest = restingTime(branch, seq);
    this.points = [
      [0, now],
      [SETTING_OFF_MS, this.rest],
    ];
    this.elapsed = 0;
    return this.rest === now;
  }
}
