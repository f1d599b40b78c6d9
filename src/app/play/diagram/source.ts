/** What a message diagram is made from: a run, as far as its reader has followed it, and its rounds. */
import { Reading } from '#app/narration/rounds/reading.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { defaultStageView } from '#app/plugins/default-stage-view.ts';
import { readableStage } from '#app/plugins/notation.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Language } from '#model/language.ts';
import type { StageView } from '#model/stage-view.ts';
import type { Round } from '#model/story/story.ts';

export interface DiagramSource {
  readonly branch: Branch;
  readonly language: Language;
  readonly stage: StageView;
  /** The diagram shows nothing that happens after this event. */
  readonly reached: number;
  /** All rounds that have ended by then. */
  readonly rounds: readonly Round[];
  /** Consecutive folded rounds share one column, without their names. Only messages that affect other rounds remain. */
  readonly isFolded?: (round: Round) => boolean;
  /** Set while a question is open, because "tea is chosen" could be its answer. */
  readonly hidesDecisions?: boolean;
}

/** The numbers of two rounds, counting from 1. Both are included. */
export interface RoundRange {
  readonly first: number;
  readonly last: number;
}

export async function loadStageView(branch: Branch, language: Language): Promise<StageView> {
  const views = (await branch.plugin.stageView?.()) ?? defaultStageView(branch.plugin);
  return readableStage(branch, views[language]);
}

/** The source for a whole branch that will not be extended. */
export async function loadSource(branch: Branch, language: Language): Promise<DiagramSource> {
  const { plugin, scenario, moments } = branch;
  const [voice, stage] = await Promise.all([loadVoice(plugin, scenario, language), loadStageView(branch, language)]);
  const rounds = new Reading(voice, moments[0]!).whole(branch);
  return { branch, language, stage, reached: moments.length - 1, rounds };
}
