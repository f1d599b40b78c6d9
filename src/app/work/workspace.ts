/** The user's work, as plain and immutable data. Moments, checks, rounds and the address are derived from it. */
import type { Branch } from '#app/run/branch.ts';
import type { RunState } from '#app/run/run-state.ts';
import type { SavedRemark } from '#app/share/remark-lines.ts';
import type { Shared } from '#app/share/shared.ts';
import type { Millis } from '#model/protocol.ts';
import type { Plan } from '#placement/lab/plan.ts';

export interface Workspace {
  readonly handout: StoredHandout | null;
  /** What is in no handout: an ordinary run, a reader's detour, or a run that the author has not added yet. */
  readonly trials: readonly Entry[];
}

export interface StoredHandout {
  readonly id: string;
  readonly title: string;
  readonly entries: readonly Entry[];
}

/** What the screen shows at one time. A comparison has two runs, and a key placement has none. */
export interface Entry {
  readonly id: string;
  readonly runs: readonly StoredRun[];
  readonly placement?: Placement | undefined;
  /** Once they have places, they are in reading order, with the unplaced ones last. */
  readonly remarks: readonly Remark[];
  /** Set if an action in one run of a comparison leaves the other alone. */
  readonly isUnlocked?: boolean;
  /** The handout's entry from which this trial is a detour. */
  readonly from?: string;
  /** Set while the actions are those of whoever sent the link or the file. */
  readonly isReceived?: boolean;
}

export interface Placement {
  readonly plan: Plan;
  /** The number of the plan's changes that have been applied. */
  readonly at: number;
  readonly follow: string | null;
  /** The tool's record of an exercise as it was typed. */
  readonly typed?: object | null;
  /** Set if it has the user's own keys, which must stay out of the address. */
  readonly isPrivate: boolean;
}

export interface StoredRun extends Pick<
  RunState,
  'scenarioId' | 'original' | 'about' | 'provenance' | 'property' | 'branchId'
> {
  readonly branches: readonly StoredBranch[];
  /** Set if it has the servers of a pasted file, which must stay out of the address. */
  readonly isPrivate?: boolean;
}

export interface StoredBranch extends Pick<Branch, 'id' | 'runId' | 'name' | 'parent' | 'wholePlan'> {
  /** The steps and what happened, at least up to the last change. Time that merely passes is in the viewpoint. */
  readonly recording: Shared;
}

/** A moment at which the screen can rest. A conclusion may be at the same event as the last round. */
export interface Place {
  readonly kind: 'start' | 'round' | 'conclusion';
  /** The event. In a comparison it counts milliseconds from 1, and in a key placement it counts the changes. */
  readonly to: number;
  readonly at: Millis;
}

export interface Remark extends SavedRemark {
  /** Null if its moment is not in the run, and undefined until the run has been replayed. */
  readonly place?: Place | null;
  /** The remark as its author last left it, if the run has changed since. Every change is measured against this. */
  readonly anchor?: Omit<SavedRemark, 'text'> & { readonly recordings: readonly Shared[] };
  /** Set until the remark has followed the latest change of its run. */
  readonly isStale?: boolean;
}

/** Where the user is in an entry. It is not part of the workspace, or else Play would edit that at every frame. */
export interface Viewpoint {
  readonly entry: string;
  /** For each run, the event on screen and the last one that has been simulated. */
  readonly positions: readonly { readonly runId: string; readonly event: number; readonly length: number }[];
  readonly time: Millis;
  readonly shows: 'round' | 'conclusion' | 'now';
  /** The parameters of a link that restore the mode and the drawers. */
  readonly parameters: string;
}

export interface Version {
  readonly workspace: Workspace;
  /** One for each entry that has been on screen. The first is on screen now. */
  readonly viewpoints: readonly Viewpoint[];
}

/** A version to which Undo or Redo returns. */
export interface Mark extends Version {
  /** Ids increase from the oldest mark of the past to the last one of the future. */
  readonly id: number;
  /** Only the handout's author may pass this mark. */
  readonly isAuthors: boolean;
}

/** Everything that a tab keeps about a workspace. */
export interface WorkRecord extends Version {
  readonly id: string;
  /** The nearest mark comes last. */
  readonly past: readonly Mark[];
  readonly future: readonly Mark[];
  /** By the id of each handout that the user has written. Undo leaves them alone. */
  readonly drafts: Readonly<Record<string, DraftLink>>;
  /** Set while the author views the handout as a reader. */
  readonly isPreview: boolean;
}

export interface DraftLink {
  /** The id under which the browser stores the draft. */
  readonly id: string;
  /** The digest of its file, as this tab last read or wrote it. */
  readonly digest: number | null;
}

export function entriesOf({ handout, trials }: Workspace): readonly Entry[] {
  return [...(handout?.entries ?? []), ...trials];
}

export function findEntry(workspace: Workspace, id: string | undefined): Entry | undefined {
  return entriesOf(workspace).find((entry) => entry.id === id);
}

export function entryOnScreen({ workspace, viewpoints }: Version): Entry {
  return findEntry(workspace, viewpoints[0]!.entry)!;
}

export function shownBranch({ branches, branchId }: StoredRun): StoredBranch {
  return branches.find(({ id }) => id === branchId)!;
}

/** The recording to which an entry's remarks refer. */
export function recordingOf({ runs }: Entry): Shared {
  return shownBranch(runs[0]!).recording;
}

/** Puts the viewpoint first, and drops those of entries that are gone. */
export function withViewpoint(record: WorkRecord, viewpoint: Viewpoint): WorkRecord {
  const others = record.viewpoints.filter(
    ({ entry }) => entry !== viewpoint.entry && findEntry(record.workspace, entry) !== undefined,
  );
  return { ...record, viewpoints: [viewpoint, ...others] };
}

export function draftOf({ workspace, drafts }: WorkRecord): DraftLink | undefined {
  return drafts[workspace.handout?.id ?? ''];
}

/** Replaces the entry that has the same id. */
export function withEntry({ handout, trials }: Workspace, entry: Entry): Workspace {
  const replace = (entries: readonly Entry[]): readonly Entry[] =>
    entries.map((other) => (other.id === entry.id ? entry : other));
  const isTrial = trials.some(({ id }) => id === entry.id);
  return isTrial || handout === null
    ? { handout, trials: replace(trials) }
    : { handout: { ...handout, entries: replace(handout.entries) }, trials };
}

/** Back can return to this many trials of a workspace. */
const MAX_TRIALS = 10;

export function withTrial({ handout, trials }: Workspace, entry: Entry): Workspace {
  return { handout, trials: [...trials.filter(({ id }) => id !== entry.id), entry].slice(-MAX_TRIALS) };
}

/** Whether two branches differ at most in how far they have been simulated. */
export function hasSameActions(one: StoredBranch, other: StoredBranch): boolean {
  const [a, b] = [one.recording.trace, other.recording.trace];
  const isSameScript = a.script.length === b.script.length && a.script.every((line, index) => line === b.script[index]);
  return one.runId === other.runId && a.scenario === b.scenario && isSameScript;
}

export function showsSameActions({ runs }: Entry, others: readonly StoredRun[]): boolean {
  const isSame = (run: StoredRun, side: number): boolean =>
    hasSameActions(shownBranch(run), shownBranch(others[side]!));
  return runs.length === others.length && runs.every(isSame);
}

/** Gives an entry other runs. If that changes what happens, its remarks have to find their moments again. */
export function withRuns(entry: Entry, runs: readonly StoredRun[]): Entry {
  if (showsSameActions(entry, runs)) return { ...entry, runs };
  const recordings = entry.runs.map((run) => shownBranch(run).recording);
  const remarks = entry.remarks.map((remark): Remark => {
    const { where, needsCheck = false, anchor = { where, needsCheck, recordings } } = remark;
    return { ...remark, anchor, isStale: true };
  });
  return { ...entry, runs, remarks, isReceived: false, isUnlocked: runs.length > 1 && entry.isUnlocked === true };
}
