/** Plays one round in about a second, and rests with the new messages on their way. */
import type { Branch } from '#app/run/branch.ts';
import { restingTime } from '#app/run/resting-time.ts';
import type { FramePace } from '#app/screen/screen.ts';
import type { Millis } from '#model/protocol.ts';

/** The real time for the silence before a round, for its messages, and for the new messages to set off. */
const SILENCE_MS = 350;
const MESSAGES_MS = 550;
export const SETTING_OFF_MS = 300;

export class RoundPace implements FramePace {
  private readonly branch: Branch;
  private readonly to: number;
  /** Pairs of real and virtual times, between which the run plays at a constant speed. */
  private points: readonly (readonly [real: number, virtual: Millis])[];
  private elapsed = 0;
  private rest: Millis | null = null;
  private readonly pause: () => void;

  /** The round ends at event `to` and virtual time `end`. */
  constructor(branch: Branch, start: Millis, to: number, end: Millis, pause: () => void) {
    const last = end - branch.moments.at(-1)!.world.network.latency[1];
    this.branch = branch;
    this.to = to;
    this.pause = pause;
    this.points =
      last > start
        ? [
            [0, start],
            [SILENCE_MS, last],
            [SILENCE_MS + MESSAGES_MS, end],
          ]
        : [
            [0, start],
            [end > start ? MESSAGES_MS : 0, end],
          ];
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
