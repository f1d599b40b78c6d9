/** What Next round, Back and Play do, for the bar and for the keys. */
import { activeLab } from '#app/play/compare/comparison-status.ts';
import { guideOf, playerOf } from '#app/learn/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import { isConcluded, nextRound, previousRound, roundTargetOf } from '#app/play/stepping/step-round.ts';
import { endOfStart } from '#app/narration/rounds/stops.ts';
import { isPlayingRounds, playRounds } from '#app/play/stepping/play-rounds.ts';
import type { PlayRate } from '#app/screen/screen.ts';
import { invalidStarts } from '#app/play/start/editing.ts';

/** False while a guide is loading, while it is the reader's turn, while the edited start is invalid, and at the conclusion. */
export function canGoForward(lab: Lab): boolean {
  if (invalidStarts.getState().includes(lab)) return false;
  return guideOf(lab).getState() !== 'coming' && playerOf(lab)?.waits !== true && !isConcluded(activeLab(lab));
}

export function goForward(lab: Lab, isAnimated: boolean): void {
  if (canGoForward(lab)) void nextRound(activeLab(lab), { isAnimated });
}

export function canGoBack(lab: Lab): boolean {
  const player = playerOf(lab);
  const { time, branch, cursor } = lab.store.getState();
  if (player?.isAtCaption === true) return player.marks.upTo(player.rank - 1).length > 0;
  return time > 0 || cursor > endOfStart(branch);
}

export function goBack(lab: Lab): void {
  void previousRound(activeLab(lab));
}

/** Whether the run goes on by itself. A single round that is playing does not count. */
export function isAutomatic(lab: Lab): boolean {
  if (isPlayingRounds(lab)) return true;
  return lab.store.getState().status === 'playing' && roundTargetOf(activeLab(lab)).getState() === null;
}

export function togglePlay(lab: Lab, isAnimated = true): void {
  const wasAutomatic = isAutomatic(lab);
  lab.pause();
  if (!wasAutomatic) playRounds(lab, isAnimated);
}

/** The rate applies at once if the run is playing. */
export function choosePlayRate(lab: Lab, rate: PlayRate, isAnimated: boolean): void {
  lab.screen.playRate.setState(rate, true);
  if (isAutomatic(lab) && !isPlayingRounds(lab)) playRounds(lab, isAnimated);
}
