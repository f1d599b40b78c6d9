/** Puts an earlier or another version of the work on screen. Call these functions only from the screen's queue. */
import { pluginNamed, tryShared, type PluginError } from '#app/plugins/plugins.ts';
import type { Trace } from '#model/trace.ts';
import { coverRun } from './placement-entry.ts';
import { rebuildRun } from './rebuild-run.ts';
import type { Shown, Work } from './work.ts';
import {
  entryOnScreen,
  findEntry,
  shownBranch,
  withViewpoint,
  type StoredRun,
  type Version,
  type Viewpoint,
  type WorkRecord,
} from './workspace.ts';

/** Undoes or redoes one step. */
export async function travel(work: Work, from: 'past' | 'future'): Promise<Shown> {
  const mark = work.reachable(from).at(-1);
  if (mark === undefined) return { parameters: null, loadError: null };
  const record = work.snapshot();
  const to = from === 'past' ? 'future' : 'past';
  const marks = { [from]: record[from].slice(0, -1), [to]: [...record[to], { ...mark, ...versionOf(record) }] };
  return show(work, { ...record, ...marks, ...versionOf(mark) }, false);
}

const versionOf = ({ workspace, viewpoints }: Version): Version => ({ workspace, viewpoints });

/** Shows an entry where the user left it, or else at its beginning. If `event` is given, it opens there. */
export function visit(work: Work, stored: WorkRecord, id: string, event?: number): Promise<Shown> {
  const record = stored.id === work.record.id ? work.snapshot() : stored;
  const entry = findEntry(record.workspace, id) ?? entryOnScreen(record);
  const left = record.viewpoints.find((viewpoint) => viewpoint.entry === entry.id);
  const positions = entry.runs.map((run) => {
    const { runId, recording } = shownBranch(run);
    return { runId, event: event ?? 0, length: recording.trace.length };
  });
  const opened: Viewpoint = { entry: entry.id, positions, time: 0, shows: 'round', parameters: '' };
  return show(work, withViewpoint(record, (event === undefined && left) || opened), true);
}

/** Takes back everything since `record` was current, except for what was done to a handout. */
export function revert(work: Work, record: WorkRecord): Promise<Shown> {
  const latest = record.id === work.record.id ? work.record : work.left.get(record.id);
  const workspace = { ...record.workspace, handout: latest?.workspace.handout ?? null };
  const keepsHandout = workspace.handout !== null && findEntry(workspace, record.viewpoints[0]!.entry) !== undefined;
  return show(work, keepsHandout ? { ...latest!, workspace, viewpoints: record.viewpoints } : record, true);
}

const traceOf = (run: StoredRun): Trace => shownBranch(run).recording.trace;

/** Nothing changes if the record's plugins cannot be loaded. */
async function show(work: Work, record: WorkRecord, isOpening: boolean): Promise<Shown> {
  const { cache, screen } = work;
  work.noteViewpoint();
  const isUnchanged = record.workspace === work.record.workspace;
  const entry = entryOnScreen(record);
  const { positions, time, shows, parameters } = record.viewpoints[0]!;
  for (const run of [entry, ...(record.workspace.handout?.entries ?? [])].flatMap(({ runs }) => runs)) {
    const loadError = await loadPlugin(work, traceOf(run));
    if (loadError !== null) return { parameters: null, loadError };
  }
  // During a replay, a draft may be saved or a remark may find its place.
  const latest = (): WorkRecord => {
    const { id, drafts, workspace } = work.record;
    return { ...record, ...(record.id === id && { drafts }), ...(isUnchanged && { workspace }) };
  };
  if (entry.placement !== undefined) {
    coverRun(work);
    work.switchTo(latest());
    work.site!.openPlacementPage();
    return { parameters: '', loadError: null };
  }
  const rebuilt = [];
  for (const [side, run] of entry.runs.entries()) {
    const plugin = cache.plugins.get(traceOf(run).scenario.protocol)!;
    rebuilt.push(await rebuildRun(screen.runs()[0]!, plugin, run, positions[side], cache.branches));
  }
  const { length: present } = screen.runs();
  const opens = isOpening || work.uncoverRun !== null;
  work.uncoverRun = null;
  if (rebuilt.length > present) await work.site!.openSecondRun();
  // The workers start in the background, and the record follows the runs at once.
  const starting = rebuilt.map(({ view }, side) =>
    screen.runs()[side]!.restore({ ...view, time: Math.max(time, view.time) }, opens || side >= present),
  );
  work.switchTo(latest(), isOpening);
  await work.narration?.show(shows);
  await Promise.all(starting);
  return { parameters, loadError: rebuilt.find(({ loadError }) => loadError !== null)?.loadError ?? null };
}

/** A user's code passes through its source, which asks for consent and tries the run first. */
async function loadPlugin({ cache, site }: Work, trace: Trace): Promise<PluginError | null> {
  const name = trace.scenario.protocol;
  if (cache.plugins.has(name)) return null;
  const sources = site?.plugins ?? [];
  const plugin = await pluginNamed(sources, name);
  if ('kind' in plugin) return plugin;
  const problem = await tryShared(sources, trace);
  if (problem === null) cache.plugins.set(name, plugin);
  return problem;
}
