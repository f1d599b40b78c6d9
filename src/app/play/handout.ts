/**
 * A handout is an author's title and remarks for one or more runs. This file reads it from the workspace. It is in the first
 * download, and the folder `remarks` is loaded when it is needed.
 */
import { createStore } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { Lab } from '#app/lab.ts';
import type { SavedPlacement, SavedRun } from '#app/share/handout.ts';
import { draftOf, shownBranch, type Entry, type Place, type Remark } from '#app/work/workspace.ts';
import { cachedPerObject } from '#base/maps.ts';

export type { Place, Remark };

type Placed = Pick<Entry, 'id' | 'remarks'>;
export type HandoutRun = Omit<SavedRun, 'remarks'> & Placed;
export type HandoutEntry = HandoutRun | (Omit<SavedPlacement, 'remarks'> & Placed);

export interface Handout {
  readonly title: string;
  readonly runs: readonly HandoutEntry[];
  /** The run that was on screen last. */
  readonly index: number;
  /** An author's changes to a run become part of the handout, whereas a reader's are a detour. */
  readonly isAuthor: boolean;
  /** The id under which the browser stores it, or null if the user has only read it. */
  readonly draft: string | null;
}

/** A read-only store. Its value stays the same object until one of its fields changes. */
export const handoutOf = cachedPerObject(({ screen: { work } }: Lab) => {
  const runOf = cachedPerObject(({ id, runs, remarks, placement, isUnlocked = false }: Entry): HandoutEntry => {
    const [a, b] = runs.map((run) => {
      const shared = { ...shownBranch(run).recording, provenance: run.provenance };
      return { plugin: work.cache.plugins.get(shared.trace.scenario.protocol)!, shared };
    });
    return placement ? { id, remarks, placement } : { id, remarks, ...a!, second: b && { ...b, isUnlocked } };
  });
  const runsOf = cachedPerObject((entries: readonly Entry[]) => entries.map(runOf));
  let latest: Handout | null = null;
  const getState = (): Handout | null => {
    const { workspace, viewpoints, isPreview } = work.record;
    if (workspace.handout === null) return null;
    const { title, entries } = workspace.handout;
    const visited = [work.entry.from, ...viewpoints.map(({ entry }) => entry)];
    const index = visited.map((id) => entries.findIndex((entry) => entry.id === id)).find((found) => found >= 0) ?? 0;
    const draft = draftOf(work.record)?.id ?? null;
    const handout = { title, runs: runsOf(entries), index, isAuthor: draft !== null && !isPreview, draft };
    return shallow(handout, latest) ? latest : (latest = handout);
  };
  const store = createStore<Handout | null>(getState);
  work.store.subscribe(() => store.setState(getState(), true));
  // Earlier subscribers of the work must see the new handout too.
  return { getState, getInitialState: getState, subscribe: store.subscribe };
});

/** How many handouts are being opened. */
export const openingsOf = cachedPerObject((_lab: Lab) => createStore(() => 0));

/** A handout's first run opens before its remarks, and may be at its end, so the screen hides it until they are there. */
export async function hidingRunIf<T>(lab: Lab, isHandout: boolean, open: () => Promise<T>): Promise<T> {
  if (!isHandout) return open();
  openingsOf(lab).setState((count) => count + 1);
  try {
    return await open();
  } finally {
    openingsOf(lab).setState((count) => count - 1);
  }
}

/** The run from which the one on screen comes, even if the user has changed it since. */
export function relatedRun(lab: Lab): HandoutEntry | null {
  const { id, from = id } = lab.screen.work.entry;
  const runs = handoutOf(lab).getState()?.runs;
  return runs?.find((run) => run.id === from) ?? null;
}

/** The run that is on screen exactly as its author left it. */
export function runOnScreen(lab: Lab): HandoutEntry | null {
  const run = relatedRun(lab);
  return run?.id === lab.screen.work.entry.id ? run : null;
}

/** The address bar also keeps the handout during a detour, and while its author builds another run. */
export function handoutForAddress(lab: Lab): Handout | null {
  const handout = handoutOf(lab).getState();
  return handout?.draft != null || relatedRun(lab) !== null ? handout : null;
}

/** The remarks that a change has moved or left without a moment. */
export function remarksToCheck({ runs }: Handout): readonly Remark[] {
  const remarks = runs.flatMap((run) => run.remarks);
  return remarks.filter(({ where, place, needsCheck }) => needsCheck || place === null || where === 'unplaced');
}

export function isSingleRun(entry: HandoutEntry): boolean {
  return entry.placement === undefined && entry.second === undefined;
}

export function isWriting(lab: Lab): boolean {
  return lab.screen.work.isWriting;
}

export function isReadingRemarks(lab: Lab): boolean {
  return runOnScreen(lab) !== null && !isWriting(lab);
}

export function hasNextRun(lab: Lab): boolean {
  return isReadingRemarks(lab) && runOnScreen(lab) !== handoutOf(lab).getState()!.runs.at(-1);
}

/** Where Next round has to stop, even in the middle of a round. It stops at conclusions anyway. */
export function stopsOfRemarks(lab: Lab): readonly Place[] {
  const run = runOnScreen(lab);
  return run && isSingleRun(run) ? run.remarks.flatMap(({ place }) => (place?.kind === 'round' ? place : [])) : [];
}

/** The text of the remarks at a place, with a line for each. */
export function remarkAt(lab: Lab, place: Omit<Place, 'at'>): string {
  const remarks = runOnScreen(lab)?.remarks.filter((remark) => isAt(lab, remark, place)) ?? [];
  return remarks.map(({ text }) => text).join('\n');
}

/** A conclusion is identified by the actions around it, because the screen can show it at several events. */
export function isAt(lab: Lab, { place }: Remark, { kind, to }: Omit<Place, 'at'>): boolean {
  if (place?.kind !== kind) return false;
  if (kind !== 'conclusion') return kind === 'start' || place.to === to;
  return lab.store.getState().branch.script.every(([seq]) => seq < to === seq < place.to);
}
