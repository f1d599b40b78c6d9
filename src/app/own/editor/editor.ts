/**
 * The state of the code editor. Opening something never replaces a text: an example, a link or a file from disk is
 * only shown, and becomes a new saved file with the first edit. Every edit is saved at once.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { CoverageSummary } from '#checks/verify/coverage.ts';
import { CodeError, ownCode, splitCodeError } from '#model/own-name.ts';
import type { CodeWarning, TestResult, Tests } from '#model/own-tests.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { errorSentence, sentenceIn } from '#model/sentence.ts';
import {
  deleteFile,
  freeName,
  isNameTaken,
  isOnlyInMemory,
  newFileId,
  onFilesChanged,
  savedFile,
  savedFiles,
  saveFile,
  type SavedFile,
} from './saved-files.ts';
import { TRACK_DOCUMENT } from './track-file.ts';

export type EditorTab = 'task' | 'code' | 'tests';

export interface EditorDocument {
  /** Increases whenever another document is opened. It is 0 before the first one. */
  readonly key: number;
  /** The id of the saved file, or null if the text has not been edited. */
  readonly id: string | null;
  readonly fileName: string;
  readonly text: string;
  /** The version of the text that last ran. */
  readonly ran: string | null;
  /** Where the text is kept. `memory` means that the browser refused to store it, and `disk` that `serve` watches it. */
  readonly place: 'storage' | 'memory' | 'example' | 'elsewhere' | 'disk' | 'deleted';
}

/** Tests that replace a document's own ones. */
export interface Suite {
  readonly appliesTo: (document: EditorDocument) => boolean;
  readonly title: string;
  readonly tests: Tests;
  readonly onDone?: (results: readonly TestResult[]) => void;
}

export interface TestRun {
  readonly source: string;
  readonly titles: readonly string[];
  readonly results: readonly TestResult[];
  /** What went wrong, for each result that is a failure. */
  readonly messages: readonly (string | null)[];
  /** The number of finished runs of the current test. */
  readonly runs: number;
  readonly status: 'running' | 'done' | 'stopped';
  /** Present once the tests are done. */
  readonly coverage?: CoverageSummary;
  readonly warnings?: readonly CodeWarning[];
}

/** Why `source` could not be run, or the exception that it threw in its trial. */
export interface Failure {
  readonly source: string;
  readonly reason: string;
  readonly line: number | null;
  readonly column: number | null;
  /** The server that the exception crashed, and when. */
  readonly crash?: { readonly node: NodeId; readonly at: Millis };
}

/** Splits the message of a server's exception. */
export function toFailure(source: string, error: string): Failure {
  return { source, ...splitCodeError(error) };
}

interface EditorState {
  readonly document: EditorDocument;
  readonly tab: EditorTab;
  /** On a phone, the editor either fills the screen or shares it with the run. */
  readonly isLarge: boolean;
  readonly isRunning: boolean;
  readonly failure: Failure | null;
  /** The plan lines that the last Run could not carry over to the new code. */
  readonly leftOut: readonly string[];
  readonly suite: Suite | null;
  readonly tests: TestRun | null;
}

const NO_DOCUMENT: EditorDocument = { key: 0, id: null, fileName: '', text: '', ran: null, place: 'elsewhere' };
const DEFAULT_NAME = 'protocol';
export const MAX_NAME_LENGTH = 40;
const MAX_DELETED_FILES = 5;

/** The saved file that this tab had open last, and its code in this tab's run. Another tab may have changed it since. */
interface OpenFile {
  readonly id: string;
  readonly ran: string | null;
}

/** The last file that ran in this tab without being saved. The run keeps its code, but not its name. */
interface UnsavedFile {
  readonly fileName: string;
  readonly ran: string;
}

export class Editor {
  readonly lab: Lab;
  readonly store: StoreApi<EditorState> = createStore<EditorState>(() => ({
    document: NO_DOCUMENT,
    tab: 'code',
    isLarge: false,
    isRunning: false,
    failure: null,
    leftOut: [],
    suite: null,
    tests: null,
  }));
  private readonly jobs = new Map<'run' | 'tests', AbortController>();
  private isSaving = false;

  constructor(lab: Lab) {
    this.lab = lab;
    this.followRun();
    lab.store.subscribe(({ plugin }, before) => {
      if (plugin.protocol.name === before.plugin.protocol.name) return;
      this.followRun();
      const hasLeft = ownCode(before.plugin.protocol.name) !== null && ownCode(plugin.protocol.name) === null;
      if (hasLeft && lab.screen.drawers.getState().tab === 'code') lab.screen.drawers.setState({ tab: null });
    });
    onFilesChanged(() => this.followFile());
    this.store.subscribe(({ document }, before) => {
      if (document.id !== before.document.id || document.ran !== before.document.ran) this.rememberFile();
    });
    this.rememberFile();
  }

  /** The saved file that this tab had open last, even before a reload. */
  get lastFile(): SavedFile | null {
    const open = draftsOf(this.lab).get<OpenFile>('open file');
    const file = open && savedFile(open.id);
    return file && { ...file, ran: open!.ran };
  }

  /** The files that were deleted in this tab and can be restored, the latest first. */
  get deletedFiles(): readonly SavedFile[] {
    return draftsOf(this.lab).get('deleted files') ?? [];
  }

  get document(): EditorDocument {
    return this.store.getState().document;
  }

  /** Opens another document, and cancels whatever was running for the previous one. */
  show(document: Omit<EditorDocument, 'key'>): void {
    this.cancel('run');
    this.cancel('tests');
    this.store.setState(({ tab }) => ({
      document: { ...document, key: this.document.key + 1 },
      tab: tab === 'task' && document.id !== this.document.id ? 'code' : tab,
      isRunning: false,
      failure: null,
      leftOut: [],
      tests: null,
    }));
  }

  showFile({ id, fileName, text, ran }: SavedFile): void {
    if (id === this.document.id && text === this.document.text) return;
    this.show({ id, fileName, text, ran, place: placeOf(id) });
  }

  /** Shows the code of a link or a file. `title` is the protocol's name, if the code has run. */
  showSource(text: string, title: string | null = null): void {
    const words = title?.toLowerCase().match(/[a-z0-9]+/g) ?? [DEFAULT_NAME];
    const unsaved = draftsOf(this.lab).get<UnsavedFile>('unsaved file');
    const fileName = unsaved?.ran === text ? unsaved.fileName : `${words.join('-').slice(0, MAX_NAME_LENGTH)}.ts`;
    this.show({ id: null, fileName, text, ran: title === null ? null : text, place: 'elsewhere' });
  }

  /** Opens the drawer. */
  reveal(tab: EditorTab): void {
    this.store.setState({ tab, isLarge: true });
    this.lab.screen.drawers.setState({ tab: 'code', item: null });
  }

  showTab(tab: EditorTab): void {
    this.store.setState({ tab });
  }

  setSuite(suite: Suite | null): void {
    const before = this.store.getState().suite;
    const isSame = suite?.appliesTo === before?.appliesTo && suite?.title === before?.title;
    if (!isSame) this.cancel('tests');
    this.store.setState(isSame ? { suite } : { suite, tests: null });
  }

  edit(text: string): void {
    this.save({ text });
  }

  /** Records that this version of the document is about to be on screen. */
  markRun(source: string): void {
    if (this.document.id === null || this.document.place === 'deleted') this.update({ ran: source });
    else if (this.document.ran !== source) this.save({ ran: source });
  }

  /** Saves the document under this name. Returns false if another file has it. An empty name changes nothing. */
  rename(typed: string): boolean {
    const name = typed.trim();
    const fileName = /\.m?[jt]s$/i.test(name) ? name : `${name}.ts`;
    if (name === '' || fileName === this.document.fileName) return true;
    if (isNameTaken(fileName, this.document.id)) return false;
    this.save({ fileName });
    return true;
  }

  /** The text stays in the editor, so that an edit saves it again. */
  delete(): void {
    const file = this.document.id === null ? null : savedFile(this.document.id);
    if (file === null) return;
    draftsOf(this.lab).set('deleted files', [file, ...this.deletedFiles].slice(0, MAX_DELETED_FILES));
    deleteFile(file.id);
  }

  /** Saves one of `deletedFiles` again, as a copy if its id is in use. */
  restore(file: SavedFile): SavedFile {
    const others = this.deletedFiles.filter((other) => other !== file);
    draftsOf(this.lab).set('deleted files', others);
    const restored = this.add(file, savedFile(file.id) === null ? file.id : newFileId(file));
    this.followFile();
    return restored;
  }

  fail(source: string, error: unknown): void {
    const { said, line, column } =
      error instanceof CodeError ? error : { said: errorSentence(error), line: null, column: null };
    const reason = sentenceIn(said, this.lab.store.getState().language);
    this.store.setState({ failure: { source, reason, line, column } });
  }

  /** Cancels the previous job of this kind. The signal is aborted when this one is cancelled in turn. */
  begin(job: 'run' | 'tests'): AbortSignal {
    this.cancel(job);
    const controller = new AbortController();
    this.jobs.set(job, controller);
    return controller.signal;
  }

  cancel(job: 'run' | 'tests'): void {
    this.jobs.get(job)?.abort();
  }

  /** Continues in a copy that belongs to "Build Raft yourself", for code that is not recognised as one. */
  copyToTrack(): void {
    this.update({ id: newFileId({ ...this.document, id: TRACK_DOCUMENT }) });
    this.save({});
    this.showTab('task');
  }

  private add(file: SavedFile, id: string): SavedFile {
    const added = { ...file, id, fileName: freeName(file.fileName) };
    saveFile(added, this.lab.store.getState().embedded);
    return added;
  }

  private save(change: Partial<Pick<EditorDocument, 'fileName' | 'text' | 'ran'>>): void {
    const id = this.document.id ?? newFileId(this.document);
    const stored = savedFile(id);
    const { text, ran, fileName: wanted } = { ...this.document, ...change };
    const fileName = stored === null ? freeName(wanted) : (change.fileName ?? stored.fileName);
    this.isSaving = true;
    // The document has replaced this text, or another tab has saved it and this one has not heard of it.
    if (stored !== null && stored.text !== this.document.text) this.add(stored, newFileId(stored));
    saveFile({ id, fileName, text, ran, savedAt: Date.now() }, this.lab.store.getState().embedded);
    this.isSaving = false;
    this.update({ id, fileName, text, ran, place: placeOf(id) });
  }

  private rememberFile(): void {
    const { id, ran, fileName } = this.document;
    if (id !== null) draftsOf(this.lab).set('open file', { id, ran } satisfies OpenFile);
    else if (ran !== null) draftsOf(this.lab).set('unsaved file', { fileName, ran } satisfies UnsavedFile);
  }

  /** Shows the open file as it is now stored. */
  private followFile(): void {
    const { id } = this.document;
    if (id === null || this.isSaving) return;
    const file = savedFile(id);
    this.update(
      file === null ? { place: 'deleted' } : { fileName: file.fileName, text: file.text, place: placeOf(id) },
    );
  }

  private update(change: Partial<EditorDocument>): void {
    this.store.setState({ document: { ...this.document, ...change } });
  }

  /** Shows the code of a run that was opened in some other way, in the saved file that it came from if there is one. */
  private followRun(): void {
    const { plugin, language } = this.lab.store.getState();
    const source = ownCode(plugin.protocol.name);
    if (source !== null && source === this.document.ran) return;
    this.cancel('run');
    this.store.setState({ isRunning: false });
    if (source === null) return;
    const files = [this.lastFile ?? [], savedFiles()].flat();
    const file = files.find(({ text, ran }) => text === source || ran === source);
    if (file === undefined) return this.showSource(source, plugin.strings[language].name);
    this.showFile(file);
    this.update({ ran: source });
  }
}

const placeOf = (id: string): EditorDocument['place'] => (isOnlyInMemory(id) ? 'memory' : 'storage');

export const editorOf = cachedPerObject((lab: Lab) => new Editor(lab));
