/** What the user sees of a lab without a page. It follows `RoundNarration` and `useRound`. */
import type { Lab } from '#app/lab.ts';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { endingAt } from '#app/play/stepping/earlier-conclusions.ts';
import { finaleAt, type Experiment } from '#app/play/stepping/experiments.ts';
import { roundAt, runWithStop } from '#app/play/stepping/round-at.ts';
import { tellConclusion } from '#app/play/stepping/told-conclusion.ts';
import { signature } from '#app/share/signature.ts';
import type { Round } from '#model/story/story.ts';
import { settled } from '#testing/app/idle-lab.ts';

export interface View {
  readonly cursor: number;
  readonly state: string;
  readonly kind: 'round' | 'now' | 'conclusion';
  readonly text: string;
  readonly story: string | null;
  readonly isFreePlay: boolean;
  /** Play has run on since the event that the conclusion describes. Shown again, it describes the later event. */
  readonly hasRunOn: boolean;
  readonly round: Round | undefined;
  readonly experiments: readonly Experiment[];
}

/** Waits until the lab and its guide are at rest. */
export async function readView(lab: Lab): Promise<View> {
  const controller = controllerOf(lab);
  await settled(lab);
  await controller.guide?.ready();
  await settled(lab);
  const { branch, cursor, original } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  const { lull, isConcluded, isFreePlay } = controller;
  const since = lull?.since ?? cursor;
  const ending = lull?.ending ?? (isConcluded ? endingAt(reading, branch, cursor) : null);
  const state = signature(branch.moments[cursor]!.world);
  const common = {
    cursor,
    state,
    story: original.scenarioId,
    isFreePlay,
    hasRunOn: since !== cursor,
    round: undefined,
    experiments: [],
  };
  if (ending !== null) {
    const { conclusion, experiments } = finaleAt(await conclusionsOf(reading), branch, since, ending, 'en');
    const { told } = tellConclusion(reading, branch, conclusion, controller.can.suggestRule);
    return {
      ...common,
      kind: 'conclusion',
      text: told.text,
      experiments: controller.hasActionFrom() ? [] : experiments,
    };
  }
  if (lull !== null) return { ...common, kind: 'now', text: '' };
  const round = roundAt(reading, branch, cursor, runWithStop(controller, branch, cursor))?.round;
  return { ...common, kind: 'round', text: round?.text ?? '', round };
}

const COMPARED = ['cursor', 'state', 'kind', 'story', 'isFreePlay', 'text'] as const;

/** Describes the first difference that the user would notice, or returns null. */
export function compareViews(expected: View, actual: View): string | null {
  const field = COMPARED.find((key) => expected[key] !== actual[key]);
  if (field === undefined || (field === 'text' && expected.hasRunOn)) return null;
  return `${field} is "${actual[field]}" instead of "${expected[field]}"`;
}
