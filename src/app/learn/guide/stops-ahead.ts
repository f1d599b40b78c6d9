/** Finds a guide's next stops, and advances a run towards them, without a screen. */
import type { Branch } from '#app/run/branch.ts';
import { playEvent } from '#app/run/simulate.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Millis } from '#model/protocol.ts';
import type { Question, Stop } from '#model/story/guide.ts';
import { lookAhead, type Forecast } from './look-ahead.ts';

/** How long to wait for a task's stops, in virtual ms. */
export const STOP_TIMEOUT_MS = 6_000;

/** Returns the stops that occur from the run's latest moment onwards. */
export function stopsAhead(
  branch: Branch,
  stops: readonly Stop[],
  until: Millis,
  question: Question | null = null,
): Forecast {
  return runToEnd(lookAhead(branch, branch.moments.length - 1, { stops, next: 0, question }, until));
}

/** Advances by one event, as chosen by the scheduler. */
export function advance(branch: Branch): void {
  playEvent(branch, clockScheduler(branch.scenario)(branch.moments.at(-1)!.world)!);
}
