/**
 * The workspaces of a screen, and Undo. `commit` is the only function that changes a workspace. Runs report their changes
 * here, and `show-version.ts` puts an earlier or another version on screen.
 */
import { createStore } from 'zustand/vanilla';
import { randomId } from '#app/run/random-id.ts';
import type { RunChange } from '#app/run/run-state.ts';
import type { Run } from '#app/run/run.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import type { PluginSource } from '#model/plugin.ts';
import { RunCache } from './run-cache.ts';
import { storeRun } from './stored-run.ts';
import {
  draftOf,
  entryOnScreen,
  showsSameActions,
  withEntry,
  withRuns,
  withTrial,
  withViewpoint,
  type Entry,
  type Mark,
  type Viewpoint,
  type WorkRecord,
  type Workspace,
} from './workspace.ts';

export const MAX_MARKS = 1_000;
/** A page keeps this many workspaces in memory. Back reads earlier ones from the tab's storage. */
const MAX_RECORDS = 20;

export interface WorkState {
  readonly record: WorkRecord;
  /** Names the text field whose changes are joining one step of Undo. */
  readonly typing: string | null;
  /** How often a workspace or an entry has been opened. Each time gets an entry in the browser's history. */
  readonly openings: number;
}

interface WorkScreen {
  runs(): readonly Run[];
  isPresenting(): boolean;
}

/** What the controller of the first run adds to a viewpoint. */
export interface Narration {
  read(): Viewpoint['shows'];
  show(shows: Viewpoint['shows']): Promise<void>;
  takesRemarks(): boolean;
}

/** What only the page can do, because it needs the features above this layer. */
export interface Site {
  readonly plugins: readonly PluginSource[];
  readParameters(): string;
  /** Starts the guide, lesson, exercise or question that the parameters name, unless it is there. */
  resumeMode(parameters: string): Promise<void>;
  /** Adds a second run to the screen. */
  openSecondRun(): Promise<void>;
  openPlacementPage(): void;
}

/** `parameters` are those of the viewpoint that is now on screen, or null if nothing has changed. */
export interface Shown {
  readonly parameters: string | null;
  readonly loadError: LoadError | null;
}

export class Work {
  readonly store = createStore<WorkState>(() => ({ record: newRecord(), typing: null, openings: 0 }));
  readonly cache = new RunCache();
  /** The workspaces that the user has left, with the latest one last. */
  readonly left = new Map<string, WorkRecord>();
  narration: Narration | undefined;
  site: Site | undefined;
  /** Set while a key placement is the current entry. It makes the run behind that page current again. */
  uncoverRun: (() => void) | null = null;
  readonly screen: WorkScreen;
  /** Set while changes join the latest step of Undo. */
  private isJoining = false;

  constructor(screen: WorkScreen) {
    this.screen = screen;
  }

  get record(): WorkRecord {
    return this.store.getState().record;
  }

  get entry(): Entry {
    return entryOnScreen(this.record);
  }

  get isWriting(): boolean {
    return draftOf(this.record) !== undefined && !this.isReading;
  }

  /** An author who previews or presents the handout reads it like anyone else. */
  private get isReading(): boolean {
    return this.record.isPreview || this.screen.isPresenting();
  }

  /** Whether another run opens beside the handout, instead of in a new workspace. */
  get keepsHandout(): boolean {
    return draftOf(this.record) !== undefined || (this.record.workspace.handout?.entries.length ?? 0) > 1;
  }

  /** The record with the present viewpoint. */
  snapshot(entry = this.record.viewpoints[0]!.entry): WorkRecord {
    const states = this.screen.runs().map(({ store }) => store.getState());
    const viewpoint: Viewpoint = {
      entry,
      positions: states.map(({ branch, cursor }) => ({
        runId: branch.runId,
        event: cursor,
        length: branch.moments.length - 1,
      })),
      time: states[0]!.time,
      shows: this.narration?.read() ?? 'round',
      parameters: this.site?.readParameters() ?? '',
    };
    return withViewpoint(this.record, viewpoint);
  }

  // Changing the work

  /** `shown` is the entry that the screen now belongs to, if that has changed. Call `mark` first to allow Undo. */
  commit(workspace: Workspace, shown?: string): void {
    this.store.setState({ record: { ...this.snapshot(shown), workspace } });
  }

  /** Adds an entry of another workspace as a trial, together with the place at which the user left it. */
  borrow(entry: Entry, left: Viewpoint): void {
    this.mark();
    this.commit(withTrial(this.record.workspace, entry));
    this.store.setState({ record: { ...this.record, viewpoints: this.record.viewpoints.toSpliced(1, 0, left) } });
  }

  /** Changes what Undo leaves alone. */
  annotate(change: Partial<Pick<WorkRecord, 'drafts' | 'isPreview'>>): void {
    this.store.setState({ record: { ...this.record, ...change } });
  }

  /** Begins a step of Undo, unless the user is still typing in the same `field`. */
  mark(field: string | null = null): void {
    if (this.isJoining || (field !== null && field === this.store.getState().typing)) return;
    const record = this.snapshot();
    const { workspace, viewpoints, past } = record;
    const mark = { id: (past.at(-1)?.id ?? 0) + 1, workspace, viewpoints, isAuthors: this.isWriting };
    this.store.setState({ record: { ...record, past: [...past, mark].slice(-MAX_MARKS), future: [] }, typing: field });
  }

  endTyping(): void {
    if (this.store.getState().typing !== null) this.store.setState({ typing: null });
  }

  /** Whatever `change` does is one step of Undo. */
  async asOneStep<T>(change: () => Promise<T>): Promise<T> {
    this.mark();
    this.isJoining = true;
    try {
      return await change();
    } finally {
      this.isJoining = false;
    }
  }

  /** A run calls this before it changes. */
  willChange(change: RunChange): void {
    if (change !== 'open') this.uncoverRun?.();
    this.uncoverRun = null;
    if (change === 'open' && !this.keepsHandout) this.noteViewpoint();
    else this.mark();
  }

  /** Records the runs on screen. An author's edit changes the handout, and anyone else's begins a detour. */
  changed(change: RunChange): void {
    this.uncoverRun?.();
    const states = this.screen.runs().map(({ store }) => store.getState());
    if (change === 'open' || change === 'replace') {
      const entry = { id: randomId(), runs: [storeRun(states[0]!)], remarks: [] };
      const { handout, trials } = this.record.workspace;
      const others = change === 'open' ? trials : trials.filter((trial) => trial !== this.entry);
      // A second of a load test cannot be stored, so it never joins a handout's workspace.
      const isAlone = !this.keepsHandout || states[0]!.branch.origin !== undefined;
      if (change === 'open' && isAlone) this.start({ handout: null, trials: [entry] }, entry.id);
      else this.commit(withTrial({ handout, trials: others }, entry), entry.id);
      if (change === 'open') this.countOpening();
    } else {
      const runs = states.map((state, side) => storeRun(state, this.entry.runs[side]));
      this.recordEdit(runs);
    }
    this.keepCache();
  }

  private recordEdit(runs: Entry['runs']): void {
    const { entry } = this;
    const { workspace } = this.record;
    const source = workspace.handout?.entries.find(({ id }) => id === entry.from);
    const isAuthorsEdit = this.isWriting && runs.length === entry.runs.length && this.narration?.takesRemarks();
    if (source !== undefined && showsSameActions(source, runs))
      this.commit(withEntry(workspace, withRuns(source, runs)), source.id);
    else if (workspace.trials.includes(entry) || isAuthorsEdit === true || showsSameActions(entry, runs))
      this.commit(withEntry(workspace, withRuns(entry, runs)));
    else {
      const detour = { id: randomId(), runs, remarks: [], from: entry.id };
      this.commit(withTrial(workspace, detour), detour.id);
    }
  }

  /** Begins another workspace, in which the screen shows this entry. */
  start(workspace: Workspace, shown: string): void {
    const viewpoints = this.snapshot(shown).viewpoints.slice(0, 1);
    this.switchTo({ ...newRecord(), workspace, viewpoints });
  }

  /** The run that has just opened turns out to come with a handout. A workspace that has its own goes back to how it was. */
  reopenAs(workspace: Workspace): void {
    const { record, entry } = this;
    if (record.workspace.handout === null) return this.commit(workspace);
    const mark = record.past.at(-1)!;
    this.start(workspace, entry.id);
    const before = { workspace: mark.workspace, viewpoints: mark.viewpoints, past: record.past.slice(0, -1) };
    this.left.set(record.id, { ...record, ...before });
  }

  // Showing another version

  /** The marks that Undo or Redo can reach. */
  reachable(direction: 'past' | 'future'): readonly Mark[] {
    const marks = this.record[direction];
    return this.isReading ? marks.slice(marks.findLastIndex(({ isAuthors }) => isAuthors) + 1) : marks;
  }

  noteViewpoint(): void {
    this.store.setState({ record: this.snapshot(), typing: null });
  }

  /** Makes this the current record. Its entry must be on screen already. */
  switchTo(record: WorkRecord, isOpening = false): void {
    const before = this.record;
    this.left.delete(record.id);
    if (before.id !== record.id && before.viewpoints.length > 0) this.left.set(before.id, before);
    if (this.left.size >= MAX_RECORDS) this.left.delete([...this.left.keys()][0]!);
    this.store.setState({ record, typing: null });
    if (isOpening) this.countOpening();
    this.keepCache();
  }

  private countOpening(): void {
    this.store.setState(({ openings }) => ({ openings: openings + 1 }));
  }

  private keepCache(): void {
    const shown = this.screen.runs().flatMap(({ store }) => store.getState().branches);
    this.cache.keep(shown, [this.record, ...this.left.values()]);
  }
}

function newRecord(): WorkRecord {
  const workspace = { handout: null, trials: [] };
  return { id: randomId(), workspace, viewpoints: [], past: [], future: [], drafts: {}, isPreview: false };
}
