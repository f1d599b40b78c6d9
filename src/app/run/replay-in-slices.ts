/** Replays a shared run in slices, so that a long one shows progress and never blocks the page. */
import { slices } from '#hosts/event-loop.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { extend, firstBranch, type Branch } from './branch.ts';
import { checkGuarantee } from './checkers/guarantee.ts';
import { needsCheck, needsWholeCheck } from '#checks/checked-run.ts';
import { MAX_STORED_MB, storesTooMuch } from './stored-size.ts';
import { replaying } from '#app/share/replaying.ts';
import type { Shared } from '#app/share/shared.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';

/** How long to work before yielding to the renderer, in real ms. */
const SLICE_MS = 30;

/**
 * `loadError` says why the run ended early or diverged, if it did. `progress` receives a fraction from 0 to 1. The
 * replay stops at virtual time `until` if that comes before the end of the run. It extends `beginning`, if given.
 */
export async function replayInSlices(
  plugin: ProtocolPlugin,
  shared: Shared,
  progress: (share: number) => void,
  until: Millis = Infinity,
  beginning?: Branch,
): Promise<{ readonly branch: Branch; readonly loadError: LoadError | null }> {
  const { scenario, length } = shared.trace;
  const branch: Branch = { ...(beginning ?? firstBranch(plugin, scenario, shared.origin)), steps: shared.steps };
  const run = replaying(plugin, shared, beginning?.moments.at(-1)!.world);
  const pause = slices(SLICE_MS);
  for (let next = run.next(); ; next = run.next()) {
    if (next.done === true) {
      if (needsWholeCheck(branch)) (await import('#checks/sequential.ts')).checkLongHistory(branch);
      return { branch: { ...branch, script: [...next.value.trace.script] }, loadError: next.value.loadError };
    }
    if (next.value.world.now > until) {
      return { branch: { ...branch, script: [...shared.trace.script] }, loadError: null };
    }
    if (next.value.choice !== null) extend(branch, next.value);
    // Properties compare successive worlds by identity, so a new branch must begin with the replay's own first world.
    else if (beginning === undefined) branch.moments[0] = next.value;
    if (needsCheck(branch)) await checkGuarantee(branch);
    const { seq } = next.value.world;
    if (seq < length && storesTooMuch([branch])) {
      const script = shared.trace.script.filter(([after]) => after < seq);
      return { branch: { ...branch, script }, loadError: { kind: 'stores-too-much', seq, megabytes: MAX_STORED_MB } };
    }
    await pause(() => progress(seq / Math.max(1, length)));
  }
}
