/** Tells a whole run, for the command line and the library. */
import { extend, firstBranch, isAttached, type Branch } from '#app/run/branch.ts';
import { joinSentences } from '#base/prose.ts';
import { checkLatestResponse, checkLongHistory } from '#checks/sequential.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, scriptScheduler } from '#kernel/schedule.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Ending, Round, TurningPoint, WithoutRule } from '#model/story/story.ts';
import type { Trace } from '#model/trace.ts';
import { loadConclusions, type Conclusions } from './conclusion/conclude.ts';
import { Reading } from './reading.ts';
import { storyStrings } from './strings/en.ts';
import { loadVoice } from './voice.ts';

export interface ToldRun {
  readonly rounds: readonly Round[];
  readonly ending: Conclusion & { readonly turningPoint?: TurningPoint; readonly withoutRule?: WithoutRule };
}

export async function tellRun(plugin: ProtocolPlugin, trace: Trace, language: Language): Promise<ToldRun> {
  return tellBranch(replayToBranch(plugin, trace), language);
}

export function replayToBranch(plugin: ProtocolPlugin, trace: Trace): Branch {
  const { scenario, script, length } = trace;
  const branch = { ...firstBranch(plugin, scenario), script: [...script] };
  const scheduler = scriptScheduler(script, clockScheduler(scenario));
  for (const moment of play(branch.plugin.protocol, scenario, scheduler, length, branch.moments[0]!.world)) {
    if (moment.choice !== null) extend(branch, moment);
    checkLatestResponse(branch);
  }
  checkLongHistory(branch);
  return branch;
}

/**
 * The ending is found when it is first read, because that simulates thousands of further events. `advice` says how to
 * get a longer run, if this one stops too early.
 */
export async function tellBranch(branch: Branch, language: Language, advice?: string): Promise<ToldRun> {
  const { scenario, moments } = branch;
  const voice = await loadVoice(branch.plugin, scenario, language);
  const reading = new Reading(voice, moments[0]!);
  const rounds = reading.whole(branch);
  const conclusions = await loadConclusions({ ...voice, citesTimes: true }, reading);
  const text = describeCutShort(moments.at(-1)!.world.now, language, advice);
  const cutShort: Ending = { name: voice.strings.ending.stopped, text, isCutShort: true };
  return {
    rounds,
    get ending() {
      const told = rounds.at(-1)?.to ?? 0;
      return concludeAfter(conclusions, branch, told, reading.ending(branch, told) ?? cutShort);
    },
  };
}

export function describeCutShort(now: Millis, language: Language, advice?: string): string {
  return joinSentences([storyStrings[language].ending.cutShort(now), ...(advice === undefined ? [] : [advice])]);
}

/** The first round that only a longer run would have, or null if there is none. */
export async function findFurtherRound(branch: Branch, language: Language): Promise<Round | null> {
  const reading = new Reading(await loadVoice(branch.plugin, branch.scenario, language), branch.moments[0]!);
  return reading.after(branch, reading.whole(branch).at(-1)?.to ?? 0);
}

/** Resolves with null if the branch stops before the run has concluded, or if there is no result to tell. */
export async function findConclusion(branch: Branch, language: Language): Promise<Conclusion | null> {
  const voice = await loadVoice(branch.plugin, branch.scenario, language);
  const reading = new Reading(voice, branch.moments[0]!);
  const told = reading.whole(branch).at(-1)?.to ?? 0;
  const ending = reading.ending(branch, told);
  if (ending === null || ending.isCutShort === true || isAttached(branch)) return null;
  const conclusion = concludeAfter(await loadConclusions(voice, reading), branch, told, { ...ending, text: '' });
  return conclusion.text === '' ? null : conclusion;
}

/** `told` is the last event of the last round. */
function concludeAfter(conclusions: Conclusions, branch: Branch, told: number, ending: Ending): Conclusion {
  const last = branch.moments.length - 1;
  // Under load, requests go on without rounds, so a subject without a settled picture concludes at its last event.
  const isSettling = ending.isCutShort !== true && conclusions.settles;
  return conclusions.at(branch, isSettling ? Math.min(last, conclusions.settle(branch, told)) : last, ending)
    .conclusion;
}
