/** The ways to open the editor. Each resolves to false if it opened no run; any error is then on screen. */
import type { Lab } from '#app/lab.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { appStrings } from '#app/strings/en.ts';
import { exampleSource, type ExampleId } from '#hosts/own/examples.ts';
import { ownCode } from '#model/own-name.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { isTrackFile } from './track-file.ts';
import { editorOf, type EditorTab } from './editor.ts';
import { newFileId, savedFile, savedFiles, type SavedFile } from './saved-files.ts';
import { loadTrusted, trustIn } from './trust.ts';

const FIRST_EXAMPLE: ExampleId = 'broadcast';
/** How much of an unknown name an error message repeats. */
const MAX_NAME_LENGTH = 60;

/** "Write your own": the code of the run on screen, or else the latest saved file, or else the first example. */
export async function openOwnCode(lab: Lab): Promise<boolean> {
  const { plugin, page } = lab.store.getState();
  if (ownCode(plugin.protocol.name) !== null && page === null) {
    editorOf(lab).reveal('code');
    return true;
  }
  const latest = editorOf(lab).lastFile ?? savedFiles()[0];
  if (latest !== undefined) return openSavedFile(lab, latest);
  const isOpened = await openExample(lab, FIRST_EXAMPLE);
  if (isOpened) editorOf(lab).reveal('code');
  return isOpened;
}

/** Gives the editor something to show without changing the run, for a link that opens the drawer. */
export async function fillEmptyEditor(lab: Lab): Promise<void> {
  const editor = editorOf(lab);
  const latest = editor.lastFile ?? savedFiles()[0];
  const text = latest === undefined ? await exampleSource(FIRST_EXAMPLE) : '';
  if (editor.document.key !== 0) return;
  if (latest !== undefined) editor.showFile(latest);
  else editor.show({ id: null, fileName: `${FIRST_EXAMPLE}.ts`, text, ran: null, place: 'example' });
}

/** It does not open the drawer, so that the picture keeps its size. */
export async function openExample(lab: Lab, id: ExampleId, scenarioId?: string): Promise<boolean> {
  const text = await fetchOrReport(lab, exampleSource(id));
  if (text === null) return false;
  const editor = editorOf(lab);
  editor.show({ id: null, fileName: `${id}.ts`, text, ran: null, place: 'example' });
  editor.store.setState({ tab: 'code', isLarge: false });
  return start(lab, text, scenarioId);
}

/** Saves and starts a new file. Like `consensus-lab new`, it begins as a copy of the first example. */
export async function createFile(lab: Lab): Promise<boolean> {
  const initial = await fetchOrReport(lab, exampleSource(FIRST_EXAMPLE));
  return initial !== null && openDocument(lab, { id: newFileId(), fileName: 'protocol.ts', initial });
}

/** Runs the version that ran last, because later edits may be unfinished. */
export async function openSavedFile(lab: Lab, file: SavedFile, tab: EditorTab = 'code'): Promise<boolean> {
  const editor = editorOf(lab);
  editor.showFile(file);
  editor.reveal(tab);
  const { ran } = file;
  const isOnScreen = ran !== null && ran === ownCode(lab.store.getState().plugin.protocol.name);
  if (!isOnScreen && ran !== null && (await trustIn(lab, ran)) === 'trusted') return start(lab, ran);
  lab.closePage();
  return isOnScreen;
}

interface NamedDocument {
  readonly id: string;
  readonly fileName: string;
  /** The lab's own code, with which the document begins. */
  readonly initial: string;
  /** Starts again from `initial`. The text so far is kept as a separate file. */
  readonly replace?: boolean;
  readonly tab?: EditorTab;
}

/** Opens the saved file with a fixed id, and creates it if necessary. */
export function openDocument(lab: Lab, { id, fileName, initial, replace, tab = 'code' }: NamedDocument) {
  const editor = editorOf(lab);
  const file = savedFile(id);
  if (file !== null && replace !== true) return openSavedFile(lab, file, tab);
  // Saving finds the earlier text under this id, and keeps a copy of it.
  editor.show({ id, fileName, text: initial, ran: initial, place: 'storage' });
  editor.edit(initial);
  editor.reveal(tab);
  return start(lab, initial);
}

/**
 * Shows a file that the user dropped or chose. It does not run until the user presses Run. A file of "Build Raft
 * yourself" is saved at once, so that the steps continue with it.
 */
export function openCodeFile(lab: Lab, fileName: string, text: string): void {
  const editor = editorOf(lab);
  const document = { id: null, fileName, text, ran: null, place: 'elsewhere' } as const;
  const saved = savedFiles().find((file) => file.text === text);
  editor.show({ ...document, ...saved });
  if (saved !== undefined || isTrackFile(document)) editor.edit(text);
  editor.reveal('code');
  lab.closePage();
}

/** Begins a scenario of code that needs no question. */
async function start(lab: Lab, source: string, scenarioId = ''): Promise<boolean> {
  const plugin = await fetchOrReport(lab, loadTrusted(lab, source));
  if (plugin === null) return false;
  editorOf(lab).markRun(source);
  const preset = presetNamed(plugin, scenarioId);
  await beginScenario(lab, plugin, preset ?? plugin.scenarios[0]!);
  if (preset === undefined && scenarioId !== '') {
    const { language } = lab.store.getState();
    const { problems } = appStrings[language];
    const detail = problems.unknownScenario(plugin.strings[language].name, scenarioId.slice(0, MAX_NAME_LENGTH));
    lab.showProblem({ kind: 'link', title: problems.link, detail });
  }
  return true;
}

/** Resolves to null if loading failed, or if the user asked for something else in the meantime. */
function fetchOrReport<T>(lab: Lab, coming: Promise<T>): Promise<T | null> {
  const report = (error: Error): null => {
    const { problems, sentence } = appStrings[lab.store.getState().language];
    lab.showProblem({ kind: 'exhibit', title: problems.plugin, detail: sentence(error.message) });
    return null;
  };
  return lab.fetched('', coming.catch(report));
}
