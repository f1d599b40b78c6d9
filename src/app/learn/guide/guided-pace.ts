/** Paces the introduction to its next stop, frame by frame. */
import type { Millis } from '#model/protocol.ts';
import type { Stop } from '#model/guide.ts';
import type { World } from '#model/world.ts';
import type { Branch } from '#app/run/branch.ts';
import type { FramePace } from '#app/screen/screen.ts';
import { isBusy, type Arrival } from './look-ahead.ts';
import { paceTo, type Pace } from './pace.ts';

/** The playback speed while a task waits for the user, in virtual ms per real ms. */
const IDLE = 0.12;
/** The longest stretch without messages after the user has answered, in real ms. */
const AFTER_ANSWER_MS = 2_200;

export class GuidedPace implements FramePace {
  /** Reduced motion: the run jumps from stop to stop when the user continues. */
  reduced = false;
  /** True while a task waits for the user and there is no next stop yet. */
  idles = false;
  /** True after the user has skipped ahead to the next stop. */
  jumps = false;
  private readonly branch: () => Branch;
  private target: Arrival | null = null;
  private pace: Pace | null = null;

  constructor(branch: () => Branch) {
    this.branch = branch;
  }

  aim(target: Arrival | null, stop: Stop | undefined): void {
    this.target = target;
    this.pace = target === null || stop === undefined ? null : paceTo(target, stop);
  }

  /** Speeds up idle time, so that the user does not wait long after answering. */
  shorten(time: Millis): void {
    const { target, pace } = this;
    if (target !== null && pace !== null)
      this.pace = { ...pace, quiet: Math.max(pace.quiet, (target.at - time) / AFTER_ANSWER_MS) };
  }

  /** Makes reaching the next stop take at least `atLeast` real ms, so that there is time to read the caption. */
  last(time: Millis, atLeast: Millis): void {
    const { target, pace } = this;
    if (target === null || pace === null) return;
    const slowest = (target.at - time) / atLeast;
    this.pace = { busy: Math.min(pace.busy, slowest), quiet: Math.min(pace.quiet, slowest) };
  }

  frame(time: Millis, elapsed: number, world: World): { readonly until: Millis; readonly rushing: boolean } {
    const { target, pace } = this;
    if (this.idles) return { until: time + elapsed * IDLE, rushing: false };
    if (target === null || pace === null) return { until: time, rushing: false };
    if (this.reduced || this.jumps) return { until: target.at, rushing: true };
    const speed = isBusy(this.branch(), world) ? pace.busy : pace.quiet;
    return { until: Math.min(target.at, time + elapsed * speed), rushing: false };
  }

  stops(branch: Branch, seq: number): boolean {
    return branch === this.branch() && seq === this.target?.seq;
  }
}
