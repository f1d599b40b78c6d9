/** A saved run as the start of a command. It replays if nothing has changed, and otherwise its actions are repeated. */
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { carryOver, type CarriedOver } from '#app/play/compare/carry-over.ts';
import type { Setup } from '#app/play/compare/counterpart.ts';
import { withCurrentCodeAndMeanings } from '#app/share/current-code.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { fixesOmittedByRun } from '#app/share/omitted-fixes.ts';
import { replaying } from '#app/share/replaying.ts';
import { refusal } from '#kernel/permits.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, type Scheduler } from '#kernel/schedule.ts';
import { throwFirstLoadError } from '#library/input.ts';
import type { Millis } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { BadInput, type Context } from './command.ts';
import { warnOfOldFormat, type Whole } from './input.ts';
import { cli } from './strings/strings.ts';

export interface Recording extends Whole {
  /** Whether its events still lead to its checksum. */
  readonly matches: boolean;
  /** False if its file has been edited, even if only after its last event. */
  readonly isIntact: boolean;
  /** The times of the event at which it opens, and of its last one. */
  readonly opensAt: Millis;
  readonly endsAt: Millis;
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

/** The script that repeats the recording's actions in another run, and the actions that are impossible there. */
export async function repeatActions(recording: Recording | undefined, to: Setup): Promise<CarriedOver> {
  if (recording === undefined || recording.shared.trace.script.length === 0)
    return { trace: { version: 1, scenario: to.scenario, script: [], length: 0 }, leftOut: [] };
  const { plugin, shared, matches } = recording;
  const from = matches ? { trace: shared.trace, leftOut: [] } : placeByTime(recording);
  const { trace, leftOut } = await carryOver(replayToBranch(plugin, from.trace), to);
  return { trace, leftOut: [...from.leftOut, ...leftOut] };
}

/** An edit has replaced the events that the script counts, so only the times of its actions still hold. */
function placeByTime(recording: Recording): CarriedOver {
  const { protocol } = recording.plugin;
  const scenario = scenarioForNewRun(recording);
  const clock = clockScheduler(scenario);
  const waiting = [...recording.shared.trace.script];
  const [script, impossible]: [Scripted[], Scripted[]] = [[], []];
  const scheduler: Scheduler = (world) => {
    const next = clock(world);
    for (let line = waiting[0]; line !== undefined; line = waiting[0]) {
      const [seq, at, choice] = line;
      if (next !== null && (next[0] < at || (next[0] === at && world.seq < seq))) return next;
      waiting.shift();
      if (refusal(scenario, world, choice, protocol) === null) {
        script.push([world.seq, at, choice]);
        return [at, choice];
      }
      impossible.push(line);
    }
    return null;
  };
  let length = 0;
  for (const { world } of play(protocol, scenario, scheduler, LIMITS.moments)) length = world.seq;
  const leftOut = [...impossible, ...waiting].map(([, at, choice]) => printPlan([[at, choice]]).trim());
  return { trace: { version: 1, scenario, script, length }, leftOut };
}

/** Says that the result is not the recorded run, and which of the recording's earlier defaults it keeps. */
export function warnOfNewRun(context: Context, recording: Recording, { plugin, scenario }: Setup): void {
  context.warn(cli.recording.newRun(recording.isIntact, recording.shared.trace.script.length > 0));
  const omittedFixes = fixesOmittedByRun(plugin, { format: NEWEST_FORMAT }, scenario);
  if (omittedFixes !== null) warnOfOldFormat(context, { ...recording, omittedFixes });
}
