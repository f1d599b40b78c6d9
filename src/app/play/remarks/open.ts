/** Shows a handout from a link, a file or a draft. */
import type { Lab } from '#app/lab.ts';
import { handoutOf } from '#app/play/handout.ts';
import { scenarioIdOf } from '#app/play/scenarios/scenario-id.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { randomId } from '#app/run/random-id.ts';
import { digest } from '#app/share/codec.ts';
import { readHandoutFile } from '#app/share/handout-file.ts';
import { simulatedRunsOf, type SavedHandout, type SavedPlacement, type SavedRun } from '#app/share/handout.ts';
import type { DraftLink, Entry, StoredRun } from '#app/work/workspace.ts';
import type { PluginSource } from '#model/plugin.ts';
import { sentenceIn } from '#model/sentence.ts';
import { drafts, keepDrafts } from './drafts.ts';
import { placeRemarks, placingOf } from './placing.ts';
import { goOn, goToRun, lookAhead } from './reader.ts';
import { remarkStrings } from './strings/en.ts';

/** Call this before a lab gets a handout. */
export function attachHandouts(lab: Lab): void {
  placingOf(lab);
  keepDrafts(lab);
  controllerOf(lab).openNextRun = () => goOn(lab);
}

interface Options {
  /** The index of the run that has just opened, or null if the screen shows none of the handout's. */
  readonly shown: number | null;
  /** Otherwise the screen goes to the start of the run with the index `first`. */
  readonly keepsPlace: boolean;
  readonly first?: number;
  /** Makes the user the author of this draft. */
  readonly draft?: DraftLink;
}

export async function showHandout(lab: Lab, saved: SavedHandout, options: Options): Promise<void> {
  const { keepsPlace, first = 0, draft } = options;
  const { work } = lab.screen;
  const { entry } = work;
  // A link for readers has only run A of its own comparison.
  const isWhole = entry.runs.length === (saved.runs[options.shown ?? 0]!.second ? 2 : 1);
  const shown = isWhole ? options.shown : null;
  const entries = saved.runs.map((run, index) => (index === shown ? { ...entry, remarks: run.remarks } : entryOf(run)));
  for (const { plugin, shared } of simulatedRunsOf(saved))
    work.cache.plugins.set(shared.trace.scenario.protocol, plugin);
  const handout = { id: randomId(), title: saved.title, entries };
  // The address of a reader's detour has the handout beside its own run.
  const trials = shown === null ? [{ ...entry, remarks: [], ...(keepsPlace && { from: entries[0]!.id }) }] : [];
  attachHandouts(lab);
  if (options.shown !== null || keepsPlace) work.reopenAs({ handout, trials });
  else work.start({ handout, trials }, entry.id);
  if (draft !== undefined) work.annotate({ drafts: { [handout.id]: draft } });
  if (!keepsPlace || shown !== options.shown) {
    controllerOf(lab).guide?.end();
    return goToRun(lab, first);
  }
  await placeRemarks(lab, handoutOf(lab).getState()!.runs[shown ?? 0]!);
  lookAhead(lab);
}

function entryOf(saved: SavedRun | SavedPlacement): Entry {
  const entry = { id: randomId(), remarks: saved.remarks };
  if (saved.placement === undefined) {
    const { second } = saved;
    return { ...entry, runs: [saved, ...(second ? [second] : [])].map(runOf), isUnlocked: second?.isUnlocked === true };
  }
  const { keys } = saved.placement.plan;
  const isPrivate = keys.kind === 'pasted' && keys.ring === undefined;
  return { ...entry, runs: [], placement: { ...saved.placement, at: 0, isPrivate } };
}

function runOf({ plugin, shared }: Pick<SavedRun, 'plugin' | 'shared'>): StoredRun {
  const { trace, checksum, steps, provenance = {} } = shared;
  const scenarioId = scenarioIdOf(plugin, trace.scenario);
  const recording = { trace, checksum, steps, position: 0 };
  const branches = [{ id: 1, runId: randomId(), name: '', parent: null, recording }];
  const original = { scenarioId, scenario: trace.scenario };
  return { scenarioId, original, about: '', provenance, property: null, branchId: 1, branches };
}

/** Does nothing if the draft is gone, and says why if it cannot be opened. */
export async function openDraft(lab: Lab, plugins: readonly PluginSource[], id: string): Promise<void> {
  const file = drafts.get(id)?.file;
  const read = file === undefined ? null : await readHandoutFile(plugins, file);
  if (read === null) return;
  if (!('problem' in read))
    return showHandout(lab, read, { shown: null, keepsPlace: false, draft: { id, digest: digest(file!) } });
  lab.showProblem((language) => ({
    kind: 'file',
    title: remarkStrings[language].drafts.unread,
    detail: sentenceIn(read.problem, language),
  }));
}
