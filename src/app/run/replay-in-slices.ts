/** Replays a shared run in slices, so that a long one shows its progress and never blocks the screen. */
import { yieldToEventLoop } from '#hosts/event-loop.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { extend, firstBranch, type Branch } from './branch.ts';
import { checkGuarantee, needsCheck } from '#app/verdicts/guarantee.ts';
import { replaying } from '#app/share/replaying.ts';
import type { Shared } from '#app/share/shared.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';

/** Longest stretch of work before the screen gets its turn, real ms. */
const SLICE = 30;

/**
 * `loadError`: why the run ends early or differs, if it does. `progress` gets a share from 0 to 1. Ends with the last moment
 * at or before virtual time `until`, if that comes before the run's length.
 */
export async function replayInSlices(
  plugin: ProtocolPlugin,
  shared: Shared,
  progress: (share: number) => void,
  until: Millis = Infinity,
): Promise<{ readonly branch: Branch; readonly loadError: LoadError | null }> {
  const { scenario, length } = shared.trace;
  const branch = firstBranch(plugin, scenario);
  const run = replaying(plugin, shared);
  let deadline = performance.now() + SLICE;
  for (let next = run.next(); ; next = run.next()) {
    if (next.done === true) {
      return { branch: { ...branch, script: [...next.value.trace.script] }, loadError: next.value.loadError };
    }
    if (next.value.world.now > until) {
      return { branch: { ...branch, script: [...shared.trace.script] }, loadError: null };
    }
    if (next.value.choice !== null) extend(branch, next.value);
    if (needsCheck(branch)) await checkGuarantee(branch);
    if (performance.now() < deadline) continue;
    progress(next.value.world.seq / Math.max(1, length));
    await yieldToEventLoop();
    deadline = performance.now() + SLICE;
  }
}
