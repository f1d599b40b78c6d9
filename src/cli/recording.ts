/** A saved run as the start of a command. It replays if nothing has changed, and otherwise its actions are repeated. */
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { carryOver, type CarriedOver } from '#app/play/repeat/carry-over.ts';
import type { Setup } from '#app/play/repeat/counterpart.ts';
import { explainNote } from '#app/play/repeat/outcome-text.ts';
import { firstBranch } from '#app/run/branch.ts';
import type { Step } from '#app/run/steps.ts';
import { withCurrentCodeAndMeanings } from '#app/share/current-code.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { fixesOmittedByRun } from '#app/share/omitted-fixes.ts';
import { replaying } from '#app/share/replaying.ts';
import type { StepNote } from '#app/share/steps.ts';
import { joinSentences } from '#base/prose.ts';
import { throwFirstLoadError } from '#library/input.ts';
import type { Millis } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import type { Planned, Scenario, Trace } from '#model/trace.ts';
import { BadInput, type Context } from './command.ts';
import { warnOfOldFormat, type Whole } from './input.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

export interface Recording extends Whole {
  /** Whether its events still lead to its checksum. */
  readonly matches: boolean;
  /** False if its file has been edited, even if only after its last event. */
  readonly isIntact: boolean;
  /** The times of the event at which it opens, and of its last one. */
  readonly opensAt: Millis;
  readonly endsAt: Millis;
  /** Set if it is another size of a saved run, and lacks some of that run's steps. */
  readonly losesActions?: boolean;
}

/** Returns undefined for a scenario without events. */
export function recordingIn(opened: Whole): Recording | undefined {
  const { trace, position } = opened.shared;
  if (trace.length === 0) return undefined;
  let [opensAt, endsAt] = [0, 0];
  const moments = replaying(opened.plugin, opened.shared);
  let next = moments.next();
  for (; next.done !== true; next = moments.next()) {
    endsAt = next.value.world.now;
    if (next.value.world.seq <= position) opensAt = endsAt;
  }
  const matches = next.value.loadError === null;
  return { ...opened, matches, isIntact: matches && opened.hasEditedPlan !== true, opensAt, endsAt };
}

/** The scenario from which a new run starts. Throws BadInput. */
export function scenarioForNewRun({ plugin, shared }: Whole): Scenario {
  if (plugin.protocol.attached !== undefined) throw new BadInput(cli.recording.onlyReplays);
  const { scenario, loadErrors } = withCurrentCodeAndMeanings(plugin, shared.trace.scenario);
  throwFirstLoadError(loadErrors);
  return scenario;
}

interface Repetition {
  readonly trace: Trace;
  /** The actions that are impossible in the new run. */
  readonly leftOut: readonly string[];
  /** About those actions, and the ones whose meaning has changed. */
  readonly warnings: readonly string[];
}

/** Repeats the recording's actions in another run. */
export async function repeatActions(recording: Recording | undefined, to: Setup): Promise<Repetition> {
  if (recording === undefined || recording.shared.trace.script.length === 0)
    return { trace: { version: 1, scenario: to.scenario, script: [], length: 0 }, leftOut: [], warnings: [] };
  const { plugin, shared, matches } = recording;
  const from = matches ? { trace: shared.trace, leftOut: [] } : await placeByTime(recording);
  const recorded = { ...replayToBranch(plugin, from.trace), steps: matches ? shared.steps : undefined };
  const { trace, repeated, leftOut } = await carryOver(recorded, to);
  const impossible = [...from.leftOut, ...leftOut];
  const changed = repeated.flatMap(({ at, choices, notes }) => describeNotes([at, choices.at(-1)!], notes));
  return {
    trace,
    leftOut: impossible,
    warnings: [...(impossible.length > 0 ? [cli.recording.notRepeated(impossible)] : []), ...changed],
  };
}

/** Says how a repeated action or plan line differs from the original, if it does. */
export function describeNotes(line: Planned, notes: readonly StepNote[]): readonly string[] {
  if (notes.length === 0) return [];
  return [cli.recording.changed(printPlan([line]), joinSentences(notes.map((note) => explainNote(note, LANGUAGE))))];
}

/** An edit has replaced the events that the script counts, so only the times of its actions still hold. */
function placeByTime(recording: Recording): Promise<CarriedOver> {
  const start = firstBranch(recording.plugin, scenarioForNewRun(recording));
  const steps = recording.shared.trace.script.map(([, at, choice]): Step => ({
    at,
    choices: [choice],
    source: 'user',
  }));
  return carryOver(start, start, { steps });
}

/** Says that the result is not the recorded run, and which of the recording's earlier defaults it keeps. */
export function warnOfNewRun(context: Context, recording: Recording, { plugin, scenario }: Setup): void {
  context.warn(cli.recording.newRun(recording.isIntact, recording.shared.trace.script.length > 0));
  const omittedFixes = fixesOmittedByRun(plugin, { format: NEWEST_FORMAT }, scenario);
  if (omittedFixes !== null) warnOfOldFormat(context, { ...recording, omittedFixes });
}
