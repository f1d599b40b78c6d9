/** A handout's run as far as its readers will see it, which can be further than it was recorded. */
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import type { Branch } from '#app/run/branch.ts';
import type { SavedRun } from '#app/share/handout.ts';
import { replaying } from '#app/share/replaying.ts';
import type { Shared } from '#app/share/shared.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { findPlace } from './places.ts';

/** Plays the run to its last remark and its conclusion. A recording that no longer replays stays as it is. */
export async function playWholeRun({ plugin, shared, remarks }: SavedRun): Promise<{ shared: Shared; branch: Branch }> {
  const { trace, loadError } = runToEnd(replaying(plugin, shared));
  const branch = replayToBranch(plugin, trace);
  if (loadError !== null) return { shared, branch };
  for (const { where } of remarks) await findPlace(branch, where);
  await findPlace(branch, 'end');
  const length = branch.moments.length - 1;
  return {
    shared: length === trace.length ? shared : { ...shared, trace: { ...trace, length }, checksum: null },
    branch,
  };
}
