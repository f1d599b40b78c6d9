/** The source of a diagram for the run on screen, which holds only what its reader has been shown. */
import type { Lab } from '#app/lab.ts';
import type { Reading } from '#app/narration/rounds/reading.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { controllerOf, type Controller } from '#app/play/stepping/controller.ts';
import { foldingOf } from '#app/play/stepping/folding.ts';
import { foldedRoundAt } from '#app/play/stepping/presses.ts';
import { roundAt, runWithStop } from '#app/play/stepping/round-at.ts';
import type { StageView } from '#model/stage-view.ts';
import type { Round } from '#model/story/story.ts';
import { loadStageView, type DiagramSource } from './source.ts';

/** The run up to the event on screen, or null if no round has ended by then. */
export async function loadLabSource(lab: Lab): Promise<DiagramSource | null> {
  const { branch, language } = lab.store.getState();
  const [reading, stage] = await Promise.all([readingOf(branch, language), loadStageView(branch, language)]);
  const now = lab.store.getState();
  return now.branch === branch ? labSourceAt(lab, reading, stage, now.cursor) : loadLabSource(lab);
}

/** The branch on screen up to its event `reached`, or null if no round has ended by then. */
export function labSourceAt(lab: Lab, reading: Reading, stage: StageView, reached: number): DiagramSource | null {
  const controller = controllerOf(lab);
  const { branch } = lab.store.getState();
  const last = roundAt(reading, branch, reached, runWithStop(controller, branch, reached));
  if (last === null) return null;
  const rounds = [...reading.slice(branch, 0, last.number - 1, 0), last.round];
  const isFolded = chooseFolds(controller, reading, rounds);
  const { language } = reading.voice;
  return { branch, language, stage, reached, rounds, isFolded, hidesDecisions: controller.isAsking };
}

function chooseFolds(controller: Controller, reading: Reading, rounds: readonly Round[]): (round: Round) => boolean {
  const { isAsking, lab } = controller;
  const folding = foldingOf(controller, reading);
  const isPassedOver = (round: Round | undefined): boolean =>
    round !== undefined && foldedRoundAt(folding, round.to) !== null;

  // As in the strip of rounds, a fold is open while the reader is inside it.
  const open = new Set<Round>();
  const inside = foldedRoundAt(folding, controller.roundTarget ?? lab.store.getState().cursor);
  const index = inside === null ? -1 : rounds.findLastIndex(({ to }) => to <= inside.to);
  for (const step of [-1, 1]) for (let at = index; isPassedOver(rounds[at]); at += step) open.add(rounds[at]!);

  // Written captions pass over nearly every round, so only the verdicts that they lead up to are folded.
  const hasCaptions = folding.stops.length > 0 && controller.guide?.guide.isGenerated !== true;
  return (round) => {
    if (hasCaptions && round.verdict === undefined) return false;
    return (isAsking && round.verdict !== undefined) || (isPassedOver(round) && !open.has(round));
  };
}
