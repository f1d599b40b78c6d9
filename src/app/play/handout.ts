/**
 * A handout is an author's title and remarks for one or more runs. It is kept outside `RunState`, so that nothing that
 * replaces a run, such as Undo or another scenario, can delete its text. This file is in the first download, and
 * the folder `remarks` is loaded when it is needed.
 */
import { createStore } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Original } from '#app/run/run-state.ts';
import type { SavedRemark } from '#app/share/remark-lines.ts';
import type { Shared } from '#app/share/shared.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';

/** A moment at which the screen can rest. A conclusion may be at the same event as the last round. */
export interface Place {
  readonly kind: 'start' | 'round' | 'conclusion';
  readonly to: number;
  readonly at: Millis;
}

export interface Remark extends SavedRemark {
  /** Null if its moment is not in the run, and undefined until the run has been replayed. */
  readonly place?: Place | null;
}

export interface HandoutRun {
  readonly id: number;
  readonly plugin: ProtocolPlugin;
  readonly shared: Shared;
  /** Once they have places, they are in reading order, with the unplaced ones last. */
  readonly remarks: readonly Remark[];
  /** Set once the run has been on screen. */
  readonly shown?: { readonly original: Original; readonly version: Version } | undefined;
}

export interface Handout {
  readonly title: string;
  readonly runs: readonly HandoutRun[];
  /** The run that was on screen last. */
  readonly index: number;
  /** An author's changes to a run become part of the handout, whereas a reader's are a detour. */
  readonly isAuthor: boolean;
  /** The id under which the browser stores it, or null if the user has only read it. */
  readonly draft: string | null;
}

export const handoutOf = cachedPerObject((_lab: Lab) => createStore<Handout | null>(() => null));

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

/** The id of the handout's run that a scenario belongs to. Edits, settings and sizes all keep a run's `original`. */
export const runIds = new WeakMap<Original, number>();

/** Where the user last was in the run at the handout's `index`. A detour ends there. */
export const lastPlaces = new WeakMap<Lab, Place | undefined>();

/** What an entry of the browser's history knows about a handout, beyond what its address says. */
export interface RemarksEntry {
  readonly draft: string | null;
  readonly index: number;
  readonly place: Place | undefined;
  /** False during a detour. */
  readonly isOnScreen: boolean;
  /** Set if the address is an earlier version of the run at `index`, to which Undo returns. */
  readonly isUndo?: boolean;
}

/** Objects that are all the same if two branches differ only in how far they have been simulated. */
type Version = readonly unknown[];

export function versionOf({ moments, scenario, script }: Branch): Version {
  // An action joins the script before its event has been computed.
  return [moments[0], scenario, script.findLast(([seq]) => seq < moments.length - 1)];
}

/** The run from which the one on screen comes, even if the user has changed it since. */
export function relatedRun(lab: Lab): HandoutRun | null {
  const id = runIds.get(lab.store.getState().original);
  const runs = handoutOf(lab).getState()?.runs;
  return runs?.find((run) => run.id === id) ?? null;
}

/** The run that is on screen exactly as its author left it. */
export function runOnScreen(lab: Lab): HandoutRun | null {
  const run = relatedRun(lab);
  if (run?.shown === undefined || lab.paired !== null) return null;
  const version = versionOf(lab.store.getState().branch);
  return run.shown.version.every((part, index) => part === version[index]) ? run : null;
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

/** An author who presents the handout reads it like anyone else. */
export function isWriting(lab: Lab): boolean {
  return handoutOf(lab).getState()?.isAuthor === true && !lab.store.getState().presenting;
}

export function isReadingRemarks(lab: Lab): boolean {
  return runOnScreen(lab) !== null && !isWriting(lab);
}

export function hasNextRun(lab: Lab): boolean {
  return isReadingRemarks(lab) && runOnScreen(lab) !== handoutOf(lab).getState()!.runs.at(-1);
}

/** Where Next round has to stop, even in the middle of a round. It stops at conclusions anyway. */
export function stopsOfRemarks(lab: Lab): readonly Place[] {
  return runOnScreen(lab)?.remarks.flatMap(({ place }) => (place?.kind === 'round' ? place : [])) ?? [];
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
