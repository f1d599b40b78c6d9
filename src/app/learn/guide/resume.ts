/** Rebuilds the history of a guide from a saved position, so that it can continue or go back. */
import type { Guide } from '#model/story/guide.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import type { RunState } from '#app/state.ts';
import { begunActions } from './attempt.ts';
import { INITIAL_PROGRESS, EMPTY_DISPLAY, type GuideOptions, type Progress, type GuideDisplay } from './guide-state.ts';
import { inSlices } from '#hosts/event-loop.ts';
import { lookAhead, type Forecast } from './look-ahead.ts';
import type { GuideSnapshot } from './guide-snapshots.ts';
import { withNames } from './names.ts';
import { STOP_TIMEOUT_MS } from './pace.ts';
import type { GuidePlace } from './place.ts';
import { shownAtBeginning, shownAtStop, shownAtTask, stopsOf } from './guide-display.ts';
import { isVariation } from './variation.ts';

type Here = Pick<RunState, 'branch' | 'cursor'>;

export interface Resumed {
  readonly place: GuidePlace;
  /** The captions shown up to that position. */
  readonly marks: readonly GuideSnapshot[];
  /** The run as its scenario starts it, without the user's later actions. */
  readonly trace: Trace;
}

/** `scenario` is the guide's starting scenario, if it is not one of the plugin's own. */
export async function resumed(
  guide: Guide,
  state: Here & Pick<RunState, 'plugin' | 'scenarioId'>,
  said: GuidePlace,
  { until, scenario }: Pick<GuideOptions, 'until'> & { readonly scenario?: Scenario },
): Promise<Resumed> {
  const { plugin, scenarioId, branch } = state;
  const place = within(guide, state, said);
  const begun = scenario ?? {
    ...branch.scenario,
    plan: plugin.scenarios.find(({ id }) => id === scenarioId)!.scenario.plan,
  };
  const trace: Trace = { version: 1, scenario: begun, script: [], length: 0 };
  return { place, marks: await marksBefore(guide, state, place, until + STOP_TIMEOUT_MS), trace };
}

/** `until` limits how far the run is searched for stops. */
async function marksBefore(
  guide: Guide,
  here: Here,
  place: GuidePlace,
  until: Millis,
): Promise<readonly GuideSnapshot[]> {
  const { task, from } = place;
  const detour = task < 0 ? here.branch.script[0]?.[0] : undefined;
  const last = Math.min(place.left ?? place.given ?? Infinity, detour ?? Infinity, here.cursor);
  const { arrivals, answer: truth } = await ahead(guide, here, 0, INITIAL_PROGRESS, until);
  const led = marksOf(guide, here, { ...INITIAL_PROGRESS, truth }, place, shownAtBeginning(guide, at(here, 0)));
  // The first captions are not true of a run that a task has restarted with changes.
  const restart = guide.tasks
    .slice(0, from === null ? Math.max(0, task) : task + 1)
    .findLastIndex(({ solution }) => isVariation(solution));
  const end = task < 0 ? last : (from ?? last);
  const marks = restart >= 0 ? [] : [...led(0, arrivals, end)];
  if (task < 0) return marks;
  const addTask = (progress: Progress, seq: number): void =>
    void marks.push({ ...markAt(here, seq), progress, shown: shownAtTask(guide, at(here, seq), progress.task) });
  for (let index = Math.max(0, restart); index < task || (index === task && from !== null); index++) {
    const open: Progress = { ...INITIAL_PROGRESS, truth, task: index };
    const given = marks.at(-1)?.moment.world.seq ?? 0;
    const solution =
      index === task ? place : index === restart ? { ...open, from: 0 } : findSolution(guide, at(here, given), index);
    if (solution === null || (index < task && solution.from! > end)) continue;
    if (index !== restart) addTask(open, given);
    const solved = { ...open, on: solution.on, done: solution.done, acted: true };
    marks.push(
      ...(await marksAfterTask(guide, at(here, index === task ? last : end), solved, { ...place, ...solution }, until)),
    );
  }
  if (from === null) addTask({ ...INITIAL_PROGRESS, truth, task, on: place.on, done: place.done }, last);
  return marks;
}

/** A link describes only its latest task. An earlier one began with the first action after it was given. */
function findSolution({ tasks }: Guide, given: Here, task: number): Pick<GuidePlace, 'from' | 'on' | 'done'> | null {
  const actions = given.branch.script.filter(([after]) => after >= given.cursor);
  const first = actions.find(([, , { type }]) => type !== 'client');
  const begun = first && begunActions(tasks.slice(task), given, [first[2]]);
  return begun ? { from: actions[0]![0], on: begun[0]?.node ?? null, done: [] } : null;
}

/** The captions that follow a solved task, up to the cursor. */
async function marksAfterTask(
  guide: Guide,
  here: Here,
  progress: Progress,
  place: GuidePlace,
  until: Millis,
): Promise<readonly GuideSnapshot[]> {
  const { task, on } = progress;
  const { arrivals } = await ahead(guide, here, place.from!, progress, until);
  const end = Math.min(here.cursor, arrivals[0]?.seq ?? Infinity);
  const solved = Math.max(place.from!, (here.branch.script.findLast(([after]) => after < end)?.[0] ?? -1) + 1);
  const say = withNames(guide.tasks[task]!.now ?? '', at(here, solved), { on });
  const shown = { ...EMPTY_DISPLAY, say, step: shownAtTask(guide, here, task).step };
  return marksOf(guide, here, progress, place, shown)(solved, arrivals, here.cursor);
}

/** Drops the parts of a position that no longer exist in the guide. */
function within({ question, tasks }: Guide, { cursor }: Here, place: GuidePlace): GuidePlace {
  const { answer, from, done } = place;
  const task = Math.min(place.task, tasks.length);
  return {
    ...place,
    task,
    answer: answer !== null && answer < (question?.options.length ?? 0) ? answer : null,
    from: from !== null && from <= cursor && task < tasks.length ? from : null,
    done: done.filter((action) => action < (tasks[task]?.actions.length ?? 0)),
  };
}

/** Builds a snapshot for the start and for each stop up to an event. */
function marksOf(guide: Guide, here: Here, progress: Progress, { answer }: GuidePlace, beginning: GuideDisplay) {
  return (from: number, arrivals: Forecast['arrivals'], upTo: number): readonly GuideSnapshot[] => {
    const marks: GuideSnapshot[] = [{ ...markAt(here, from), progress, shown: beginning }];
    for (const arrival of arrivals.filter(({ seq }) => seq <= upTo)) {
      const { question } = marks.at(-1)!.shown;
      const shown = shownAtStop(guide, at(here, arrival.seq), arrival, progress, { question, answer });
      marks.push({ ...markAt(here, arrival.seq), progress: { ...progress, next: arrival.index + 1 }, shown });
    }
    return marks;
  };
}

function at({ branch }: Here, cursor: number): Here {
  return { branch, cursor };
}

function markAt({ branch }: Here, seq: number): Pick<GuideSnapshot, 'moment' | 'run' | 'markId'> {
  const { moments, scenario, script } = branch;
  const trace: Trace = { version: 1, scenario, script: [...script], length: moments.length - 1 };
  return { moment: moments[seq]!, run: { runId: branch.runId, trace }, markId: 0 };
}

function ahead(guide: Guide, { branch }: Here, from: number, { task, on }: Progress, until: Millis): Promise<Forecast> {
  const stops = stopsOf(guide, task, on);
  const question = task < 0 ? (guide.question ?? null) : null;
  return inSlices(lookAhead(branch, from, { stops, next: 0, question }, until));
}
