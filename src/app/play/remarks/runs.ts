/** Changes a handout's runs, and replays them off screen, so that looking for a moment gives nothing away. */
import type { Lab } from '#app/lab.ts';
import { handoutOf, type HandoutEntry, type HandoutRun, type Remark } from '#app/play/handout.ts';
import type { Branch } from '#app/run/branch.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import { recordBranch } from '#app/work/stored-run.ts';
import { findEntry, recordingOf, withEntry } from '#app/work/workspace.ts';
import type { Trace } from '#model/trace.ts';
import { inReadingOrder } from './places.ts';

/** Returns undefined if the run has been removed, or its handout closed. */
export function findRun(lab: Lab, id: string): HandoutEntry | undefined {
  const runs = handoutOf(lab).getState()?.runs;
  return runs?.find((run) => run.id === id);
}

/** The saved run must contain the remarks' events. If it does not, they come from `longer`, a copy of the run. */
export function setRemarks(lab: Lab, id: string, remarks: readonly Remark[], longer?: () => Branch): void {
  const { work } = lab.screen;
  const { workspace } = work.record;
  const entry = findEntry(workspace, id)!;
  let { runs } = entry;
  const isBeyond = ({ place }: Remark): boolean => (place?.to ?? 0) > recordingOf(entry).trace.length;
  if (longer !== undefined && runs.length === 1 && remarks.some(isBeyond)) {
    const copy = longer();
    const recording = recordBranch(copy);
    const { branches, branchId } = runs[0]!;
    const extended = branches.map((branch) => (branch.id === branchId ? { ...branch, recording } : branch));
    runs = runs.with(0, { ...runs[0]!, branches: extended });
    copies.set(recording.trace, Promise.resolve(copy));
  }
  work.commit(withEntry(workspace, { ...entry, runs, remarks: inReadingOrder(remarks) }));
}

/** Marks keep earlier recordings alive, so `placing.ts` deletes their copies. */
export const copies = new WeakMap<Trace, Promise<Branch>>();

/** A private copy of the run, which may be simulated further. */
export function copyOf({ plugin, shared }: Pick<HandoutRun, 'plugin' | 'shared'>): Promise<Branch> {
  const copy = copies.get(shared.trace) ?? replayInSlices(plugin, shared, () => {}).then(({ branch }) => branch);
  copies.set(shared.trace, copy);
  return copy;
}
