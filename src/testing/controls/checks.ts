/** Uses a control in one situation, and checks everything that the user could do next. */
import { Lab } from '#app/lab.ts';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { endingAt } from '#app/play/stepping/earlier-conclusions.ts';
import { finaleAt } from '#app/play/stepping/experiments.ts';
import { panelsOf, viewOf } from '#app/plugins/plugin-view.ts';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { readFile, writeFile } from '#app/share/file.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import type { Opened } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import { sharedRun } from '#app/site/address/address.ts';
import { momentOf } from '#app/state.ts';
import { canonical } from '#base/fingerprint.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { mainPanelOf } from '#model/panels/main-panel.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Scripted } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import { scenarioOf, type Control } from './controls.ts';

/** In all but `untouched`, the user has crashed a server halfway through the scenario. */
export type Situation = 'untouched' | 'after a crash' | 'at the conclusion' | 'in run B';

export interface Trial {
  readonly plugin: ProtocolPlugin;
  readonly preset: ScenarioPreset;
  readonly situation: Situation;
  readonly control: Control;
  /** Whether to also step through the changed run, which takes most of the time. */
  readonly concludes: boolean;
}

type Result = readonly [check: string, problem: string | null];

const MAX_PRESSES = 80;

/** Returns one line per failed check. */
export async function findProblems(trial: Trial): Promise<readonly string[]> {
  const lab = await prepareLab(trial);
  const problems: string[] = [];
  for await (const [check, problem] of runChecks(lab, trial))
    if (problem !== null) problems.push(`${check}: ${problem}`);
  firstLabOf(lab).dispose();
  return problems;
}

async function prepareLab({ plugin, preset, situation }: Trial): Promise<Lab> {
  const openHost = async () => ({ host: new InPlaceHost(plugin.protocol), fallback: null });
  const lab = new Lab(openHost, plugin, preset.scenario, { scenarioId: preset.id });
  controllerOf(lab).enter();
  if (situation !== 'untouched') {
    await goTo(lab, Math.floor(preset.until / 2));
    const { nodes } = momentOf(lab.store.getState()).world;
    const running = preset.scenario.servers.filter((id) => nodes[id]!.status === 'up');
    await lab.choose({ type: 'crash', node: running[1] ?? running[0]! });
  }
  await goTo(lab, preset.until);
  if (situation === 'at the conclusion' && !(await stepToConclusion(lab))) throw new Error('there is no conclusion');
  if (situation !== 'in run B') return lab;
  await compareWith(lab, { plugin: lab.store.getState().plugin, scenario: scenarioOf(lab) });
  await goTo(lab, preset.until);
  return comparisonOf(lab).getState()!.labs[1];
}

async function* runChecks(lab: Lab, { plugin, preset, situation, control, concludes }: Trial): AsyncGenerator<Result> {
  const { time, branch } = lab.store.getState();
  const [crash] = branch.script;
  const place = describePlace(lab);
  const expectPlace = (): string | null =>
    describePlace(lab) === place ? null : `${describePlace(lab)}, not ${place}`;
  await control.use(lab);
  const notice = noticeOf(lab);
  if (!control.isInForce(lab)) {
    // A refusal must be about the user's value, and never about nodes that the lab itself should have added.
    const isExplained = notice !== null && !notice.includes('follow from its settings');
    yield ['in force', isExplained ? null : (notice ?? 'the change was ignored')];
    return yield ['refusal', expectPlace()];
  }
  yield ['actions', findActionProblem(lab, crash, branch.scenario.plan.length, control)];
  if (situation === 'at the conclusion') yield ['conclusion', controllerOf(lab).isConcluded ? null : 'it was left'];
  // Without actions, the menu of sizes starts the scenario again.
  if (control.kind === 'size' && crash === undefined) await goTo(lab, time);
  const shared = sharedRun(lab);
  yield ['link', findDifferenceFrom(lab, await decodeLink(plugins, (await encodeLink(plugin, shared)).fragment))];
  yield ['file', findDifferenceFrom(lab, await readFile(plugins, writeFile(plugin, shared)))];
  if (situation === 'untouched' && control.flags !== undefined)
    yield ['command line', await findCommandLineProblem(lab, preset.id, control.flags)];
  if (control.reset !== undefined && notice === null && situation !== 'at the conclusion') {
    await control.reset(lab);
    await goTo(lab, time);
    yield ['change back', expectPlace()];
    await undo(lab);
  }
  // Lasting message loss can cause new rounds forever.
  if (concludes && !(await stepToConclusion(lab)) && control.kind !== 'network') yield ['conclusion', 'there is none'];
  await undo(lab);
  yield ['undo', expectPlace()];
}

function firstLabOf(lab: Lab): Lab {
  return comparisonOf(lab).getState()?.labs[0] ?? lab;
}

function noticeOf(lab: Lab): string | null {
  const { problem } = lab.store.getState();
  return problem && `${problem.title} ${problem.detail}`;
}

function undo(lab: Lab): Promise<void> {
  lab.undo();
  return settled(lab);
}

/** Identifies the run up to the event on screen. */
function describePlace(lab: Lab): string {
  const { world } = momentOf(lab.store.getState());
  return `${world.seq} events, ${world.now} ms, ${signature(world)}`;
}

/**
 * The crash must keep its time, unless the list of steps says that it waited, and delay nothing. There must be a notice
 * or a reason in the open list if, and only if, something was dropped.
 */
function findActionProblem(lab: Lab, crash: Scripted | undefined, planned: number, { kind }: Control): string | null {
  const { branch } = lab.store.getState();
  const { script, moments, scenario } = branch;
  const listed = lab.screen.drawers.getState().tab === 'steps' ? stepsOf(branch) : [];
  const [seq] = script.find(([, , choice]) => choice.type === 'crash') ?? [];
  const notice = noticeOf(lab);
  const isAnyDropped = (crash !== undefined && seq === undefined) || scenario.plan.length < planned;
  if (isAnyDropped && notice === null && listed.every(({ miss }) => miss === null))
    return 'one was dropped without a notice';
  if (!isAnyDropped && notice !== null && kind !== 'size') return notice;
  if (crash === undefined || seq === undefined) return null;
  const waits = listed.flatMap(({ source, notes }) => (source === 'user' ? notes : []));
  const at = crash[1] + (waits.find((note) => note.kind === 'waited')?.by ?? 0);
  const { now } = moments[seq + 1]!.world;
  if (now !== at) return `the crash moved from ${at} to ${now} ms`;
  const [due = at] = clockScheduler(scenario)(moments[seq]!.world) ?? [];
  return due < at ? `the crash holds up an event from ${due} to ${at} ms` : null;
}

/** Returns how an opened link or file differs from the run on screen, or null. */
function findDifferenceFrom(lab: Lab, opened: Opened): string | null {
  if (opened.plugin === null || opened.loadError !== null) return `it does not open: ${opened.loadError!.kind}`;
  const { scenario, moments } = lab.store.getState().branch;
  const field = findDifference(opened.plugin.protocol, scenario, opened.shared.trace.scenario);
  if (field !== null) return `its scenario differs in ${field}`;
  const [kept, own] = [opened.shared.steps, lab.store.getState().branch.steps].map((steps) =>
    canonical(steps?.list ?? []),
  );
  if (kept !== own) return 'it has other steps';
  const { loadError, moments: replayed } = replayWithMoments(opened.plugin, opened.shared);
  if (loadError !== null) return loadError.kind;
  return signature(replayed.at(-1)!.world) === signature(moments.at(-1)!.world) ? null : 'it gives another run';
}

/** The command line must give the page's run, or warn of what makes it differ. */
async function findCommandLineProblem(lab: Lab, id: string, flags: readonly string[]): Promise<string | null> {
  const { scenario, length } = lab.trace();
  const line = ['run', scenario.protocol, '--scenario', id, ...flags, '--events', String(length), '--json'];
  const { out, err } = await commandLine(line, { plugins });
  if (out === '') return `it refuses: ${err}`;
  const difference = findDifferenceFrom(lab, await decodeLink(plugins, (JSON.parse(out) as { link: string }).link));
  return err.includes('has no effect with') ? null : difference;
}

/** Presses Next round, and throws if a node or a view fails on the way. Returns false if no conclusion comes. */
async function stepToConclusion(lab: Lab): Promise<boolean> {
  const controller = controllerOf(firstLabOf(lab));
  const stage = (await lab.store.getState().plugin.stageView?.())?.en;
  for (let presses = 0; presses <= MAX_PRESSES; presses++) {
    const { branch, cursor, status } = lab.store.getState();
    const view = viewOf(branch.plugin, 'en');
    if (mainPanelOf(view, panelsOf(branch, cursor, 'en', {})) === undefined)
      throw new Error('there is no main picture');
    for (const [id, record] of Object.entries(branch.moments[cursor]!.world.nodes)) {
      if (record.error !== null) throw new Error(`${id} stopped: ${JSON.stringify(record.error)}`);
      view.node(record, id);
      if (branch.scenario.servers.includes(id)) stage?.server(record, id, branch.checkStates[cursor]!.observed);
    }
    if (status === 'broken') throw new Error(noticeOf(lab) ?? 'the lab has failed');
    if (controller.isConcluded) {
      const reading = await readingOf(branch, 'en');
      const ending = endingAt(reading, branch, cursor);
      return (
        ending !== null && finaleAt(await conclusionsOf(reading), branch, cursor, ending, 'en').conclusion.text !== ''
      );
    }
    await controller.next();
  }
  return false;
}
