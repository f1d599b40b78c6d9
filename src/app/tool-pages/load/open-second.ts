/** Opens one second of a measured run as an ordinary run, which begins at that second's checkpoint. */
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { Branch } from '#app/run/branch.ts';
import { inWholeRun, renumberTrace, type Origin } from '#app/share/origin.ts';
import { createOrigin } from '#app/share/create-origin.ts';
import { FIRST_SCALE } from '#app/screen/timeline.ts';
import { decodeLink, fragmentOf } from '#app/share/codec.ts';
import type { Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { explain } from '#app/share/strings/strings.ts';
import { appStrings } from '#app/strings/en.ts';
import { openCheckpoint } from '#checks/measure/checkpoints.ts';
import { measureProblem } from '#checks/measure/limits.ts';
import { CHECKPOINT_MS } from '#model/load/load.ts';
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import { traceUntil } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import type { RunSpec } from './load-test.ts';
import { findSecond } from './measurements.ts';
import { loadTestStrings } from './strings/en.ts';

export type MeasuredRun = Pick<RunSpec, 'scenario' | 'duration'>;

/** Resolves with null if the user has asked for something else in the meantime, or if an error is on screen. */
async function findOrigin(lab: Lab, plugin: ProtocolPlugin, { scenario, duration }: MeasuredRun, time: Millis) {
  const second = await lab.fetched('', findSecond(plugin, scenario, time));
  if (typeof second === 'string') report(lab, loadTestStrings[lab.store.getState().language].secondFailed, second);
  if (second === null || typeof second === 'string') return null;
  const checkState = openCheckpoint(plugin, scenario, second.checkpoint);
  const origin = createOrigin({ checkpoint: second.checkpoint.world, checkState, duration }, second.checkpoint.at);
  return { origin, position: second.position, events: Math.min(second.events, LIMITS.moments) };
}

function report(lab: Lab, title: string, clause: string): false {
  lab.showProblem({ kind: 'link', title, detail: appStrings[lab.store.getState().language].sentence(clause) });
  return false;
}

/** The timeline is zoomed in until single messages can be told apart. */
const PIXELS_PER_EVENT = 12;
const MAX_PIXELS_PER_MS = 60;

async function show(lab: Lab, plugin: ProtocolPlugin, shared: Shared, events: number): Promise<LoadError | null> {
  controllerOf(lab).enter();
  const { origin, scenario } = lab.store.getState().branch;
  const isRestart = scenario === shared.trace.scenario && origin?.world.now === shared.origin?.world.now;
  const error = await lab.openShared(plugin, shared, null, isRestart);
  const scale = Math.max(FIRST_SCALE, Math.min(MAX_PIXELS_PER_MS, (PIXELS_PER_EVENT * events) / CHECKPOINT_MS));
  const { time } = lab.store.getState();
  lab.timeline.setState(({ viewport }) => ({
    viewport: { ...viewport, scale, start: time - viewport.extent / scale / 2 },
    follow: true,
  }));
  return error;
}

/** Computes the second that contains `time`, and shows the run paused at that time, or at `event` of the whole run. */
export async function openSecond(
  lab: Lab,
  plugin: ProtocolPlugin,
  run: MeasuredRun,
  time: Millis,
  event?: number,
): Promise<void> {
  const found = await findOrigin(lab, plugin, run, time);
  if (found === null) return;
  const { origin, events } = found;
  const position = event === undefined ? found.position : event - origin.checkpoint.seq;
  await show(lab, plugin, { trace: traceUntil(run.scenario, [], events), position, checksum: null, origin }, events);
  const { branch, cursor, status } = lab.store.getState();
  if (branch.origin === origin && cursor === position && status !== 'playing') lab.seek(position, time);
}

/** Opens the seconds that contain `from` and `to`, and all between them, at `from`. Returns null if they are not on screen. */
export async function openSeconds(
  lab: Lab,
  plugin: ProtocolPlugin,
  run: MeasuredRun,
  from: Millis,
  to: Millis,
): Promise<Branch | null> {
  const last = await findOrigin(lab, plugin, run, to);
  const first = last === null || from >= last.origin.world.now ? last : await findOrigin(lab, plugin, run, from);
  if (last === null || first === null) return null;
  const { origin, position } = first;
  const events = last.origin.checkpoint.seq + last.events - origin.checkpoint.seq;
  const trace = traceUntil(run.scenario, [], events);
  await show(lab, plugin, { trace, position, checksum: null, origin }, last.events);
  const { branch } = lab.store.getState();
  return branch.origin === origin ? branch : null;
}

/** Opens a link with `from` and `for`. Returns false if no run was opened; the reason is then on screen. */
export async function openSecondLink(lab: Lab, sources: readonly PluginSource[], link: string): Promise<boolean> {
  const { language } = lab.store.getState();
  const refuse = (clause: string) => report(lab, appStrings[language].problems.link, clause);
  const opened = await lab.fetched('', decodeLink(sources, link, Number.MAX_SAFE_INTEGER));
  if (opened === null) return true;
  const { plugin, shared, loadError } = opened;
  if (plugin === null || loadError !== null) return refuse(explain(loadError!, language, plugin));
  const { noSuchSecond, notMeasurable } = loadTestStrings[language];
  if (plugin.measurable === undefined) return refuse(notMeasurable(plugin.strings[language].name));
  const [start = NaN, duration = NaN] = ['from', 'for'].map((key) => Number(fragmentOf(link)!.get(key) ?? NaN));
  if (!(start >= 0 && start < duration && start % CHECKPOINT_MS === 0)) return refuse(noSuchSecond);
  const { scenario } = shared.trace;
  const tooMuch = measureProblem(plugin, scenario, duration);
  if (tooMuch !== null) return refuse(sentenceIn(tooMuch, language));
  const found = await findOrigin(lab, plugin, { scenario, duration }, start);
  if (found === null) return lab.store.getState().problem === null;
  const { origin } = found;
  const trace = renumberTrace(shared.trace, -origin.checkpoint.seq);
  if (trace.length < 0 || trace.length > LIMITS.moments || trace.script.some(([seq]) => seq < 0))
    return refuse(noSuchSecond);
  const position = Math.max(0, shared.position - origin.checkpoint.seq);
  const error =
    (await show(lab, plugin, { trace, position, checksum: null, origin }, found.events)) ??
    difference(lab, origin, shared);
  if (error !== null) refuse(explain(error, language));
  return true;
}

function difference(lab: Lab, origin: Origin, { checksum: expected }: Shared): LoadError | null {
  const { branch } = lab.store.getState();
  if (branch.origin !== origin || expected === null) return null;
  const actual = signature(inWholeRun(branch.moments.at(-1)!.world, origin));
  return actual === expected ? null : { kind: 'differs', expected, actual };
}
