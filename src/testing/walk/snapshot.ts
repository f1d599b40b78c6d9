/** All that the user can see of their work, read as the page reads it. */
import { simulatedRunsOf } from '#app/share/handout.ts';
import type { Lab } from '#app/lab.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { handoutOf, runOnScreen } from '#app/play/handout.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { isWorthKeeping } from '#app/play/stepping/mode.ts';
import { canonical } from '#base/fingerprint.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import { print, printPlan } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import { branchOf, listedActions, listedRows } from '#testing/app/edited-steps.ts';
import { compareViews, readView, type View } from './view.ts';

/** What the runs on screen do. `rows` also has each step's outcome, which is only known once it has run. */
export const RUNS = ['setup', 'steps', 'script'] as const;
export const HANDOUT = ['handout', 'remarks'] as const;
export const WORK = [...RUNS, ...HANDOUT, 'branches'] as const;
export const SCREEN = [...WORK, 'rows', 'place', 'view'] as const;
export const EVERYTHING = [...SCREEN, 'role', 'undo'] as const;

export type Part = (typeof EVERYTHING)[number];

export interface Snapshot extends View {
  readonly subject: string;
  /** Set in the introduction, which lasts only as long as its player. After that, the user sees this instead. */
  readonly withoutIntroduction: View | null;
  /** An introduction that the visitor has only watched starts again, or gives way to a story. */
  readonly isOnlyWatching: boolean;
  readonly undoable: number;
  readonly redoable: number;
  readonly parts: Readonly<Record<Exclude<Part, 'view'>, readonly string[]>>;
}

const printScript = (script: Trace['script']): readonly string[] =>
  script.map(([seq, at, choice]) => `${seq} ${at} ${print(choice)}`);

export const labsOf = (lab: Lab): readonly Lab[] => comparisonOf(lab).getState()?.labs ?? [lab];

/** A link spells out the settings that a scenario leaves at their defaults. */
function listSetup(lab: Lab): readonly string[] {
  const { plugin, scenario } = branchOf(lab);
  const { config, plan, ...rest } = scenario;
  const fields = Object.entries({ ...completeSettings(plugin.protocol, config), ...rest });
  return [...fields.map((field) => canonical(field)).toSorted(), ...printPlan(plan).split('\n')];
}

function listSteps(lab: Lab): readonly string[] {
  const actions = listedActions(lab);
  return stepsOf(branchOf(lab)).map(({ at }, index) => `${at} ${actions[index]}`);
}

/** The user is then on their own, and sees a finished round in place of a caption. */
async function leaveIntroduction(lab: Lab, view: View): Promise<View | null> {
  if (controllerOf(lab).guide?.address !== '') return null;
  if (view.kind !== 'round') return { ...view, isFreePlay: true };
  const branch = branchOf(lab);
  const finished = (await readingOf(branch, 'en')).latest(branch, view.cursor);
  return { ...view, isFreePlay: true, text: finished?.round.text ?? '' };
}

export async function takeSnapshot(lab: Lab): Promise<Snapshot> {
  const view = await readView(lab);
  const { branch, branches, undoable, redoable } = lab.store.getState();
  const labs = labsOf(lab);
  const handout = handoutOf(lab).getState();
  const runs = handout?.runs ?? [];
  const parts = {
    setup: labs.flatMap(listSetup),
    steps: labs.flatMap(listSteps),
    script: labs.flatMap((one) => printScript(branchOf(one).script)),
    rows: labs.flatMap((one) => listedRows(one)),
    branches: branches.map(({ id, name, parent, script }) =>
      [id, `“${name}”`, canonical(parent), ...printScript(script)].join(' '),
    ),
    handout: simulatedRunsOf({ title: '', runs }).map(({ shared: { trace } }) =>
      [trace.scenario.protocol, ...trace.scenario.servers, ...printScript(trace.script)].join(' '),
    ),
    remarks: [
      ...(handout?.title ? [handout.title] : []),
      ...runs.flatMap(({ remarks }, index) =>
        remarks.map(({ where, needsCheck, text }) => `run ${index + 1}, ${where}${needsCheck ? '?' : ''}: ${text}`),
      ),
    ],
    place: [
      `branch ${branch.id}`,
      `run ${runs.findIndex(({ id }) => id === runOnScreen(lab)?.id) + 1} of the handout`,
      ...labs.slice(1).map(({ store }) => `B at event ${store.getState().cursor}`),
    ],
    role: [controllerOf(lab).role, `locked: ${comparisonOf(lab).getState()?.store.getState().locked}`],
    undo: [`${undoable} to undo`, `${redoable} to redo`],
  };
  const withoutIntroduction = await leaveIntroduction(lab, view);
  const scripts = branches.map(({ script }) => script);
  const isOnlyWatching = !isWorthKeeping(scripts, controllerOf(lab).activity);
  return { ...view, withoutIntroduction, isOnlyWatching, subject: branch.scenario.protocol, undoable, redoable, parts };
}

/** Describes the first difference in these parts, or returns null. */
export function compareSnapshots(expected: Snapshot, actual: Snapshot, parts: readonly Part[]): string | null {
  const view = (actual.withoutIntroduction === null && expected.withoutIntroduction) || expected;
  const differences = parts.map((part) =>
    part === 'view' ? compareViews(view, actual) : compareLines(part, expected.parts[part], actual.parts[part]),
  );
  return differences.find((difference) => difference !== null) ?? null;
}

function compareLines(part: Part, expected: readonly string[], actual: readonly string[]): string | null {
  const longer = expected.length > actual.length ? expected : actual;
  const index = longer.findIndex((_, at) => expected[at] !== actual[at]);
  const quote = (line?: string): string => (line === undefined ? 'nothing' : `"${line}"`);
  return index < 0 ? null : `${part} has ${quote(actual[index])} instead of ${quote(expected[index])}`;
}
