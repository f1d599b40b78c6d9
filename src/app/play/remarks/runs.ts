/** Changes a handout, and replays its runs off screen, so that looking for a moment gives nothing away. */
import type { Lab } from '#app/lab.ts';
import { handoutOf, runIds, versionOf, type Handout, type HandoutRun, type Remark } from '#app/play/handout.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import type { Original } from '#app/run/run-state.ts';
import { playOn } from '#app/run/simulate.ts';
import type { Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import type { Trace } from '#model/trace.ts';
import { findPlace, inReadingOrder } from './places.ts';

let lastRunId = 0;

export function newRunId(): number {
  return ++lastRunId;
}

/** Null closes the handout. */
export function setHandout(lab: Lab, handout: Handout | null): void {
  handoutOf(lab).setState(handout, true);
  controllerOf(lab).refresh();
}

export function updateHandout(lab: Lab, change: Partial<Handout>): void {
  setHandout(lab, { ...handoutOf(lab).getState()!, ...change });
}

/** Returns undefined if the run has been removed, or its handout closed. */
export function findRun(lab: Lab, id: number): HandoutRun | undefined {
  const runs = handoutOf(lab).getState()?.runs;
  return runs?.find((run) => run.id === id);
}

export function updateRun(lab: Lab, id: number, change: Partial<HandoutRun>): void {
  const old = findRun(lab, id);
  if (old === undefined) return;
  const changed = { ...old, ...change, remarks: inReadingOrder(change.remarks ?? old.remarks) };
  const { runs } = handoutOf(lab).getState()!;
  updateHandout(lab, { runs: runs.with(runs.indexOf(old), changed) });
}

/** Records that this branch shows the run. */
export function markShown(id: number, original: Original, branch: Branch): Pick<HandoutRun, 'shown'> {
  runIds.set(original, id);
  return { shown: { original, version: versionOf(branch) } };
}

const copies = new WeakMap<Shared, Promise<Branch>>();

/** A private copy of the run, which may be simulated further. */
export function copyOf({ plugin, shared }: Pick<HandoutRun, 'plugin' | 'shared'>): Promise<Branch> {
  const copy = copies.get(shared) ?? replayInSlices(plugin, shared, () => {}).then(({ branch }) => branch);
  copies.set(shared, copy);
  return copy;
}

/** Freezes the run on screen, whose columns grow in place. It is simulated at least up to event `last`. */
export function captureRun(lab: Lab, id: number, last = 0): Pick<HandoutRun, 'plugin' | 'shared' | 'shown'> {
  const { plugin, branch, original, provenance } = lab.store.getState();
  const copy = playOn(cutAfter(branch, branch.moments.length - 1), Infinity, last);
  return { plugin, shared: shareCopy(copy, { provenance }), ...markShown(id, original, branch) };
}

/** The saved form of a private copy, as far as it has been simulated. */
export function shareCopy(copy: Branch, rest: Pick<Shared, 'provenance'>): Shared {
  const { scenario, script, moments } = copy;
  const trace: Trace = { version: 1, scenario, script, length: moments.length - 1 };
  const shared = { ...rest, trace, position: 0, checksum: signature(moments.at(-1)!.world) };
  copies.set(shared, Promise.resolve(copy));
  return shared;
}

/** Finds the places of the remarks that came from a link or a file. */
export async function placeRemarks(lab: Lab, run: HandoutRun): Promise<void> {
  const placed = new Map<Remark, Remark>();
  for (const remark of run.remarks.filter(({ place }) => place === undefined))
    placed.set(remark, { ...remark, place: await findPlace(await copyOf(run), remark.where) });
  if (placed.size > 0) replaceRemarks(lab, run.id, placed);
}

/** Remarks that the author has rewritten in the meantime stay as they are. */
export function replaceRemarks(lab: Lab, id: number, replacements: ReadonlyMap<Remark, Remark>): void {
  const remarks = findRun(lab, id)?.remarks.map((remark) => replacements.get(remark) ?? remark);
  if (remarks !== undefined) updateRun(lab, id, { remarks });
}
