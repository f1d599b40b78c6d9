/** Replays a run with a change, and lets it run on past its original end. */
import { carriedMoments } from '#app/play/repeat/carry-over.ts';
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { checkLatestResponse } from '#checks/sequential.ts';
import type { Millis } from '#model/protocol.ts';

/** A replay may have this many more events than the original run. */
const MOST_FURTHER_EVENTS = 600;

/** Awaited after each replayed event. The page uses it to draw frames, and rejects it to abandon the work. */
export type Pause = () => Promise<void>;

/** The result's script lacks the actions that were no longer possible. */
export async function replayWith(
  run: Branch,
  { scenario = run.scenario, script = run.script }: Partial<Pick<Branch, 'scenario' | 'script'>>,
  extraTime: Millis,
  pause: Pause,
): Promise<Branch> {
  const replay = firstBranch(run.plugin, scenario);
  const moments = carriedMoments({ ...run, script }, replay, {
    maxEvents: run.moments.length + MOST_FURTHER_EVENTS,
    ...(extraTime > 0 && { until: run.moments.at(-1)!.world.now + extraTime }),
  });
  for (;;) {
    const next = moments.next();
    if (next.done === true) return { ...replay, script: [...next.value.trace.script] };
    extend(replay, next.value);
    checkLatestResponse(replay);
    await pause();
  }
}
