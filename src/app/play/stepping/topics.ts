/** Tells a view what the narration is about, so that the stage and the panels can show the same thing. */
import { rankShownBeats } from '#app/narration/rounds/beat-text.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import type { Branch } from '#app/run/branch.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Round } from '#model/story/story.ts';
import type { Narrated, Topics } from '#model/view.ts';
import { beatsIn } from './round-at.ts';

/** Ranking a round's beats puts them into words, which is too slow to repeat at every event. */
const rankedBeats = new WeakMap<Round, Narrated>();

/** A round without beats, such as a restart, is about the notes of its last event. */
export function narratedIn(voice: Voice, { moments }: Branch, round: Round): Narrated {
  const beats = beatsIn(round);
  if (beats.length === 0) {
    const { effects = [], node } = moments[round.to] ?? {};
    return effects.flatMap((effect) => (effect.type === 'note' ? [{ node: node!, params: effect.with }] : []));
  }
  if (!rankedBeats.has(round)) rankedBeats.set(round, rankShownBeats(voice, beats));
  return rankedBeats.get(round)!;
}

export function topicsAt(
  { plugin, moments, checkStates }: Branch,
  seq: number,
  narrated: Narrated,
): Topics | undefined {
  return plugin.views[FIXED_LANGUAGE].topics?.(narrated, moments[seq]!.world, checkStates[seq]!.observed);
}
