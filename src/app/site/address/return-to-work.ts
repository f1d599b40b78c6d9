/** Brings back a workspace after a reload, with Back or with a subject's tab, together with its guide, lesson or question. */
import type { Lab } from '#app/lab.ts';
import { placeIn } from '#app/learn/guide/place-in-run.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { isWorthKeeping } from '#app/play/stepping/mode.ts';
import { unpackRecord } from '#app/work/packing.ts';
import { visit } from '#app/work/show-version.ts';
import { entryOnScreen, findEntry, recordingOf, type Viewpoint, type WorkRecord } from '#app/work/workspace.ts';
import type { PluginSource } from '#model/plugin.ts';
import { showScreenOfLink } from './screen-place.ts';
import { storedIds, storedRecords } from './stored-work.ts';

/** Returns null if the record is missing or damaged. `spare` is the copy in a history entry. */
export function findRecord({ screen: { work } }: Lab, id: string, spare?: unknown): WorkRecord | null {
  const known = id === work.record.id ? work.record : work.left.get(id);
  if (known !== undefined) return known;
  try {
    const record = unpackRecord(storedRecords.get(id) ?? String(spare));
    return entryOnScreen(record) === undefined ? null : record;
  } catch {
    return null;
  }
}

/** Returns false, after saying why, if the entry is not on screen. With `restoresDrawers`, they open as the user left them. */
export async function returnToEntry(
  lab: Lab,
  record: WorkRecord,
  id: string,
  restoresDrawers = true,
): Promise<boolean> {
  const { work } = lab.screen;
  if ([record, ...record.past, ...record.future].some(({ workspace }) => workspace.handout !== null))
    (await import('#app/play/remarks/open.ts')).attachHandouts(lab);
  if (findEntry(record.workspace, id)?.placement === undefined) controllerOf(lab).enter();
  const parameters = await lab.screen.showWork(() => visit(work, record, id));
  if (parameters === null) return false;
  if (restoresDrawers && parameters !== '') await showScreenOfLink(lab, new URLSearchParams(parameters), true);
  return true;
}

/** Starts the mode that these parameters of a link name, for the run on screen. */
export async function resumeMode(lab: Lab, plugins: readonly PluginSource[], text: string): Promise<void> {
  const parameters = new URLSearchParams(`s=${text}`);
  const { plugin, branch, embedded, preferences } = lab.store.getState();
  const isOpen = async (): Promise<boolean> => true;
  const question = parameters.get('ask');
  const place = placeIn(plugin, branch.scenario, parameters.get('g'));
  if (parameters.has('challenge') || parameters.has('exercise'))
    await (await import('#app/learn/open/exercise.ts')).openExercise(lab, plugins, `#s=${text}`, isOpen);
  else if (parameters.has('lesson'))
    await (await import('#app/learn/open/lesson.ts')).openLessonLink(lab, plugins, parameters, isOpen);
  else if (question !== null) await (await import('./question-in-link.ts')).showQuestionOfLink(lab, branch, question);
  else if (place !== null && !embedded && preferences.guides)
    await (await import('#app/learn/open/guide.ts')).startGuide(lab, place);
}

/** Returns to the subject's latest run. Returns false if it has none that is worth returning to. */
export async function returnToSubject(lab: Lab, name: string): Promise<boolean> {
  const { work } = lab.screen;
  const stored = lab.store.getState().embedded ? [] : storedIds();
  for (const id of new Set([work.record.id, ...[...work.left.keys()].toReversed(), ...stored])) {
    const record = findRecord(lab, id);
    const left = record?.viewpoints.find((viewpoint) => isRunOfSubject(lab, record, viewpoint, name));
    if (record === null || left === undefined) continue;
    // The handout stays at hand, and its author can add this run to it.
    const joins = work.keepsHandout && record.workspace.handout === null;
    if (joins) work.borrow(findEntry(record.workspace, left.entry)!, left);
    await returnToEntry(lab, joins ? work.record : record, left.entry, false);
    return true;
  }
  return false;
}

function isRunOfSubject(lab: Lab, record: WorkRecord, { entry: id, positions }: Viewpoint, name: string): boolean {
  const entry = findEntry(record.workspace, id);
  if (!entry?.runs.length || recordingOf(entry).trace.scenario.protocol !== name) return false;
  const { runId, length } = positions[0]!;
  const scripts = entry.runs[0]!.branches.map(({ recording }) => recording.trace.script);
  const hasBegun = length > 0 || record.past.length + record.future.length > 0;
  return hasBegun && isWorthKeeping(scripts, controllerOf(lab).activityOf(runId));
}
