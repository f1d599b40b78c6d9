/** Shows a handout from a link, a file, a draft or the browser's history. */
import type { Lab } from '#app/lab.ts';
import { handoutOf, lastPlaces, runIds, runOnScreen, type HandoutRun, type RemarksEntry } from '#app/play/handout.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { readHandoutFile } from '#app/share/handout-file.ts';
import type { SavedHandout, SavedRun } from '#app/share/handout.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import type { PluginSource } from '#model/plugin.ts';
import { sentenceIn } from '#model/sentence.ts';
import { print } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import { replaceRun } from './author.ts';
import { drafts, keepDrafts } from './drafts.ts';
import { placeOnScreen } from './on-screen.ts';
import { findPlace, rankOf, whereOf } from './places.ts';
import { attachReader, goToRun, lookAhead } from './reader.ts';
import { copyOf, markShown, newRunId, placeRemarks, setHandout, updateHandout } from './runs.ts';
import { remarkStrings } from './strings/en.ts';

interface Options {
  /** The index of the run that is on screen, or null if that is none of the handout's. */
  readonly shown: number | null;
  /** Otherwise the screen goes to the start of the run with the index `first`. */
  readonly keepsPlace: boolean;
  readonly first?: number;
  /** Makes the user the author of this draft. */
  readonly draft?: string | null;
}

export async function showHandout(lab: Lab, saved: SavedHandout, options: Options): Promise<void> {
  const { shown, keepsPlace, first = 0, draft = null } = options;
  const { original, branch } = lab.store.getState();
  const runs = saved.runs.map(({ plugin, shared, remarks }, index): HandoutRun => {
    const id = newRunId();
    return { id, plugin, shared, remarks, ...(index === shown && markShown(id, original, branch)) };
  });
  // A reader has reloaded the page during a detour.
  if (shown === null && keepsPlace && draft === null) runIds.set(original, runs[0]!.id);
  attachReader(lab);
  lastPlaces.delete(lab);
  setHandout(lab, { title: saved.title, runs, index: shown ?? 0, isAuthor: draft !== null, draft });
  if (!keepsPlace) {
    controllerOf(lab).guide?.end();
    return goToRun(lab, first);
  }
  await placeRemarks(lab, runs[shown ?? 0]!);
  lookAhead(lab);
}

/** Returns null if the draft is gone, or after saying why it cannot be opened. */
async function readDraft(lab: Lab, plugins: readonly PluginSource[], id: string): Promise<SavedHandout | null> {
  const file = drafts.get(id)?.file;
  if (file === undefined) return null;
  keepDrafts(lab).set(id, file);
  const read = await readHandoutFile(plugins, file);
  if (read === null || !('problem' in read)) return read;
  lab.showProblem((language) => ({
    kind: 'file',
    title: remarkStrings[language].drafts.unread,
    detail: sentenceIn(read.problem, language),
  }));
  return null;
}

export async function openDraft(lab: Lab, plugins: readonly PluginSource[], id: string): Promise<void> {
  const saved = await readDraft(lab, plugins, id);
  if (saved !== null) await showHandout(lab, saved, { shown: null, keepsPlace: false, draft: id });
}

/**
 * Call this once the address of a history entry has been opened. An author gets their draft, because the address may be
 * older than it, or too short for it.
 */
export async function resumeHandout(lab: Lab, plugins: readonly PluginSource[], entry: RemarksEntry): Promise<void> {
  const { draft, isOnScreen, isUndo = false } = entry;
  const saved = draft === null ? null : await readDraft(lab, plugins, draft);
  if (saved !== null) {
    const matches = saved.runs.flatMap((run, index) => (isShown(lab, run) ? index : []));
    const shown = isUndo ? null : matches.includes(entry.index) ? entry.index : (matches[0] ?? null);
    await showHandout(lab, saved, { shown, keepsPlace: true, draft });
  }
  const handout = handoutOf(lab).getState();
  const run = handout?.runs[entry.index];
  if (run === undefined) return;
  if (draft !== null && handout!.draft === null) {
    keepDrafts(lab);
    updateHandout(lab, { draft, isAuthor: true });
  }
  const place = entry.place && (await findPlace(await copyOf(run), whereOf(entry.place)));
  if (runOnScreen(lab) === null) {
    if (draft === null) runIds.set(lab.store.getState().original, run.id);
    updateHandout(lab, { index: entry.index });
    lastPlaces.set(lab, place ?? undefined);
  }
  if (saved === null || !isOnScreen) return;
  if (isUndo) return replaceRun(lab);
  const isThere = runOnScreen(lab)?.id === run.id && entry.place && rankOf(entry.place) === rankOf(placeOnScreen(lab));
  if (!isThere) await goToRun(lab, entry.index, place);
}

function isShown(lab: Lab, { plugin: { protocol }, shared: { trace } }: SavedRun): boolean {
  const { branch } = lab.store.getState();
  const actionsOf = (script: Trace['script']): string =>
    script.map(([seq, at, choice]) => `${seq} ${at} ${print(choice)}`).join('\n');
  return (
    trace.scenario.protocol === branch.scenario.protocol &&
    findDifference(protocol, trace.scenario, branch.scenario) === null &&
    actionsOf(trace.script) === actionsOf(branch.script)
  );
}
