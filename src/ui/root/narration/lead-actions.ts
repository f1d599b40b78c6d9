/** What Next, Back and Play do, for the bar and for the keys. */
import { activeLab } from '#app/compare/comparison-status.ts';
import { isLessonPlayer } from '#app/course/lesson-status.ts';
import { guideOf } from '#app/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import { isConcluded, nextRound, previousRound, roundTargetOf } from '#app/rounds/step-round.ts';
import { endOfStart } from '#app/story/stops.ts';
import { isPlayingRounds, playRounds } from '#app/rounds/play-rounds.ts';
import { lessonStepOf } from '#ui/pages/lesson/lesson-step.ts';
import type { PlayRate } from '#app/screen/screen.ts';
import { captionerOf, playerOf } from './use-lead.ts';

/**
 * - `round`, `caption`: goes to the next one.
 * - `begin`: starts a lesson.
 * - `reveal`: goes on without an answer.
 * - `wait`: it is the reader's turn, or the guide is still loading.
 */
export type NextAction = 'round' | 'caption' | 'begin' | 'reveal' | 'wait';

export function nextActionOf(lab: Lab): NextAction {
  const player = captionerOf(lab);
  if (player === null) return guideOf(lab).getState() === 'coming' ? 'wait' : 'round';
  const state = player.store.getState();
  const { phase, question, answer } = state;
  if (phase === 'task') return player.hasStrayed ? 'round' : 'wait';
  if (phase === 'ended') return 'round';
  if (isLessonPlayer(player) && lessonStepOf(player, state, lab.store.getState().status) === 'before') return 'begin';
  return phase === 'standing' && question !== null && answer === null ? 'reveal' : 'caption';
}

/** False while it is the reader's turn, and at the conclusion. */
export function canGoForward(lab: Lab): boolean {
  return nextActionOf(lab) !== 'wait' && (captionerOf(lab) !== null || !isConcluded(activeLab(lab)));
}

export function goForward(lab: Lab, isAnimated: boolean): void {
  const [action, player] = [nextActionOf(lab), playerOf(lab)];
  if (action === 'begin') lab.play();
  else if (action === 'caption' || action === 'reveal') player!.next();
  else if (action === 'round')
    void nextRound(activeLab(lab), {
      // A guide that stands at a caption takes any playback as a request to go on.
      isAnimated: isAnimated && player?.store.getState().phase !== 'standing',
      limit: () => player?.nextStop ?? null,
    });
}

export function canGoBack(lab: Lab): boolean {
  const player = captionerOf(lab);
  const { time, branch, cursor } = lab.store.getState();
  return player === null ? time > 0 || cursor > endOfStart(branch) : player.earlier !== undefined;
}

export function goBack(lab: Lab): void {
  const player = captionerOf(lab);
  void (player === null ? previousRound(activeLab(lab)) : player.previous());
}

/** Whether the run goes on by itself. A single round or caption that is playing does not count. */
export function isAutomatic(lab: Lab): boolean {
  const player = captionerOf(lab);
  const { phase, manual } = player?.store.getState() ?? {};
  if (phase === 'going' || phase === 'standing') return manual === false;
  if (isPlayingRounds(lab)) return true;
  return lab.store.getState().status === 'playing' && roundTargetOf(activeLab(lab)).getState() === null;
}

export function togglePlay(lab: Lab, isAnimated = true): void {
  const { phase, manual } = playerOf(lab)?.store.getState() ?? {};
  const wasAutomatic = isAutomatic(lab);
  if ((phase === 'going' || phase === 'standing') && manual !== wasAutomatic) return playerOf(lab)!.toggle();
  lab.pause();
  if (wasAutomatic) return;
  if (isLedByRounds(lab)) playRounds(lab, isAnimated);
  else lab.play();
}

/** The rate applies at once if the run is playing. */
export function choosePlayRate(lab: Lab, rate: PlayRate, isAnimated: boolean): void {
  lab.screen.playRate.setState(rate, true);
  if (isAutomatic(lab) && !isPlayingRounds(lab) && isLedByRounds(lab)) playRounds(lab, isAnimated);
}

/** False while a guide or a lesson shows its own text during playback. */
function isLedByRounds(lab: Lab): boolean {
  const player = playerOf(lab);
  if (player === null) return guideOf(lab).getState() !== 'coming';
  const { phase } = player.store.getState();
  return phase === 'elsewhere' || (phase === 'ended' && !isLessonPlayer(player));
}
