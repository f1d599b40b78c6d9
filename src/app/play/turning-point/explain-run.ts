/** Tells a saved run together with its turning point, for the command line and the library. */
import { Reading } from '#app/narration/rounds/reading.ts';
import { replayToBranch, tellBranch, type ToldRun } from '#app/narration/rounds/tell-run.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { cutAfter } from '#app/run/branch.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Trace } from '#model/trace.ts';
import { findProtectingRule } from './find-rule.ts';
import { findTurningPoint, mayHaveTurningPoint } from './find-step.ts';
import { withPlanAsActions } from './own-plan.ts';
import type { Pause } from './replay.ts';

const noPause: Pause = () => Promise.resolve();

/** For `advice`, see `tellBranch`. */
export async function explainRun(
  plugin: ProtocolPlugin,
  trace: Trace,
  language: Language,
  advice?: string,
): Promise<ToldRun> {
  const branch = replayToBranch(plugin, trace);
  const { rounds, ending } = await tellBranch(branch, language, advice);
  const run = withPlanAsActions(cutAfter(branch, ending.event));
  if (!mayHaveTurningPoint(run, ending)) return { rounds, ending };
  const reading = new Reading(await loadVoice(branch.plugin, branch.scenario, language), branch.moments[0]!);
  const point = await findTurningPoint(reading, run, rounds, noPause);
  if (point === null) return { rounds, ending };
  const withoutRule = await findProtectingRule(run, ending, point.event, language, noPause);
  return { rounds, ending: { ...ending, turningPoint: point, ...(withoutRule && { withoutRule }) } };
}
