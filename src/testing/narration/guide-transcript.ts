/** Plays a guide with its solutions and records the caption at each event, for golden files and checks. */
import type { Forecast } from '#app/learn/guide/look-ahead.ts';
import { withNames } from '#app/learn/guide/names.ts';
import { stopsAhead, advance, STOP_TIMEOUT_MS } from '#app/learn/guide/stops-ahead.ts';
import { namedStops, solveTask, withoutPlan } from './solved-guide.ts';
import { cutAfter, firstBranch, type Branch } from '#app/run/branch.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Guide, Stop, Task } from '#model/story/guide.ts';
import type { Millis, NodeId } from '#model/protocol.ts';

/** A task must not complete by itself within this time. */
const IDLE = 2_000;

export interface GuideTranscript {
  /** One line per caption: event, time, acting node and text. */
  readonly lines: readonly string[];
  /** The problems found in the guide. */
  readonly faults: readonly string[];
}

export function transcribe(
  plugin: ProtocolPlugin,
  preset: Pick<ScenarioPreset, 'scenario' | 'until'>,
  guide: Guide,
): GuideTranscript {
  const [lines, faults]: [string[], string[]] = [[], []];
  let branch = firstBranch(plugin, preset.scenario);
  const { arrivals, answer } = stopsAhead(branch, guide.stops, preset.until + STOP_TIMEOUT_MS, guide.question);
  if (guide.question !== undefined) {
    const { ask, options } = guide.question;
    const right = answer === null ? undefined : options[answer.option];
    if (right === undefined) faults.push(`no option comes true: ${ask}`);
    const name = right === undefined ? '?' : 'say' in right ? right.say : right.on;
    lines.push(`asked before stop ${guide.question.before + 1}: ${ask} -> ${name}, event ${answer?.seq}`);
  }
  branch = said(branch, guide.stops, arrivals, null, lines, faults);
  for (const task of guide.tasks) {
    branch = withoutPlan(branch);
    lines.push(`task: ${withNames(task.ask, end(branch), {})} [${task.solution}]`);
    if (comes(branch, task, null, IDLE)) faults.push(`completes without any action: ${task.ask}`);
    const { done, on } = solveTask(plugin, preset.scenario, branch, task.solution);
    const stops = namedStops(task, on);
    const { now } = done.moments.at(-1)!.world;
    const until = Math.max(preset.until, now + STOP_TIMEOUT_MS);
    branch = said(done, stops, stopsAhead(done, stops, until).arrivals, on, lines, faults);
  }
  return { lines, faults };
}

const end = (branch: Branch) => ({ branch, cursor: branch.moments.length - 1 });

/** Plays through the stops and returns the run at the last one. */
function said(
  branch: Branch,
  stops: readonly Stop[],
  arrivals: Forecast['arrivals'],
  on: NodeId | null,
  lines: string[],
  faults: string[],
): Branch {
  const run = cutAfter(branch, branch.moments.length - 1);
  for (const [index, stop] of stops.entries()) {
    const arrival = arrivals.find((other) => other.index === index);
    if (arrival === undefined) {
      if (stop.maybe !== true) faults.push(`never happens: ${stop.when}`);
      continue;
    }
    while (run.moments.length <= arrival.seq) advance(run);
    const text = withNames(stop.say, end(run), { node: arrival.node, on });
    if (/\{\w+\}/.test(text)) faults.push(`a name is missing: ${text}`);
    lines.push(`${arrival.seq} ${arrival.at} ms ${arrival.node ?? '-'}: ${text}`);
  }
  return run;
}

/** Whether the last stop of a task is reached within the given time. */
function comes(branch: Branch, { stops }: Task, on: NodeId | null, within: Millis): boolean {
  const last = stops.findLastIndex(({ maybe }) => maybe !== true);
  const named = stops.map((stop) => ({ ...stop, when: stop.when.replaceAll('{on}', on ?? 'n1') }));
  const { now } = branch.moments.at(-1)!.world;
  return stopsAhead(branch, named, now + within).arrivals.some(({ index }) => index === last);
}
