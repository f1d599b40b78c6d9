/** Searches in the background for the turning point of the conclusion on screen, and then for the rule behind it. */
import { useEffect, useState } from 'react';
import type { Reading } from '#app/narration/rounds/reading.ts';
import { slices } from '#app/run/slices.ts';
import { findProtectingRule } from '#app/play/turning-point/find-rule.ts';
import { findTurningPoint, mayHaveTurningPoint, MOST_EVENTS } from '#app/play/turning-point/find-step.ts';
import { withPlanAsActions } from '#app/play/turning-point/own-plan.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import type { Conclusion } from '#model/conclusion.ts';
import type { Round, TurningPoint, WithoutRule } from '#model/story.ts';
import type { Moment } from '#model/world.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useReading } from '#ui/run/use-round.ts';

/** Play goes on after a conclusion, so most of each frame is left for drawing. */
const SLICE_MS = 4;

export interface ShownTurningPoint extends TurningPoint {
  /** The last event of its round. */
  readonly roundEnd: number;
  readonly withoutRule: WithoutRule | null;
}

interface Found {
  readonly end: Moment;
  readonly reading: Reading;
  readonly point: ShownTurningPoint;
}

export function useTurningPoint(branch: Branch, conclusion: Conclusion): ShownTurningPoint | null {
  const reading = useReading();
  const end = branch.moments[conclusion.event]!;
  const [found, setFound] = useState<Found | null>(null);
  // The plan of a guide, a lesson or an exercise is not the user's.
  const isOwnPlan = useControl(({ activity }) => activity.kind === 'free');
  useEffect(() => {
    if (reading === null || conclusion.event > MOST_EVENTS) return;
    const played = cutAfter(branch, conclusion.event);
    const run = isOwnPlan ? withPlanAsActions(played) : played;
    if (!mayHaveTurningPoint(run, conclusion)) return;
    const stop = new AbortController();
    search(
      { reading, run, rounds: reading.whole(branch).filter(({ from }) => from <= conclusion.event) },
      conclusion,
      stop.signal,
      (point) => setFound({ end, reading, point }),
    ).catch((error: unknown) => {
      if (!stop.signal.aborted) throw error;
    });
    return () => stop.abort();
  }, [reading, branch, conclusion, end, isOwnPlan]);
  return found?.end === end && found.reading === reading ? found.point : null;
}

async function search(
  { reading, run, rounds }: { readonly reading: Reading; readonly run: Branch; readonly rounds: readonly Round[] },
  conclusion: Conclusion,
  signal: AbortSignal,
  show: (point: ShownTurningPoint) => void,
): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve));
  const endSlice = slices(SLICE_MS);
  const pause = async (): Promise<void> => {
    await endSlice();
    signal.throwIfAborted();
  };
  const point = await findTurningPoint(reading, run, rounds, pause);
  if (point === null || signal.aborted) return;
  const shown = { ...point, roundEnd: rounds[point.round - 1]!.to, withoutRule: null };
  show(shown);
  const withoutRule = await findProtectingRule(run, conclusion, point.event, reading.voice.language, pause);
  if (withoutRule !== null && !signal.aborted) show({ ...shown, withoutRule });
}
