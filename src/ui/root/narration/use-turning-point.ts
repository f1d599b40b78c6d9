/** Searches in the background for the turning point of the conclusion on screen, and then for the rule behind it. */
import { useEffect, useMemo, useState } from 'react';
import type { Reading } from '#app/narration/rounds/reading.ts';
import { slices } from '#app/run/slices.ts';
import { findProtectingRule } from '#app/play/turning-point/find-rule.ts';
import { findTurningPoint, mayHaveTurningPoint, MOST_EVENTS } from '#app/play/turning-point/find-step.ts';
import { withPlanAsActions } from '#app/play/turning-point/own-plan.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { Round, TurningPoint, WithoutRule } from '#model/story/story.ts';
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

export interface SearchProgress {
  readonly point: ShownTurningPoint | null;
  /** Whether a rule may still be found. */
  readonly isSearching: boolean;
}

interface Found extends SearchProgress {
  readonly end: Moment;
  readonly reading: Reading;
}

export function useTurningPoint(branch: Branch, conclusion: Conclusion): SearchProgress {
  const reading = useReading();
  const end = branch.moments[conclusion.event]!;
  const [found, setFound] = useState<Found | null>(null);
  // The plan of a guide, a lesson or an exercise is not the user's.
  const isOwnPlan = useControl(({ activity }) => activity.kind === 'free');
  const run = useMemo(() => {
    if (conclusion.event > MOST_EVENTS) return null;
    const played = cutAfter(branch, conclusion.event);
    const own = isOwnPlan ? withPlanAsActions(played) : played;
    return mayHaveTurningPoint(own, conclusion) ? own : null;
  }, [branch, conclusion, isOwnPlan]);
  const current = found?.end === end && found.reading === reading ? found : null;
  const isSearching = run !== null && (current?.isSearching ?? true);
  useEffect(() => {
    if (reading === null || run === null || !isSearching) return;
    const stop = new AbortController();
    search(
      { reading, run, rounds: reading.whole(branch).filter(({ from }) => from <= conclusion.event) },
      conclusion,
      stop.signal,
      (progress) => setFound({ end, reading, ...progress }),
    ).catch((error: unknown) => {
      if (!stop.signal.aborted) throw error;
    });
    return () => stop.abort();
  }, [reading, branch, run, conclusion, end, isSearching]);
  return { point: current?.point ?? null, isSearching };
}

async function search(
  { reading, run, rounds }: { readonly reading: Reading; readonly run: Branch; readonly rounds: readonly Round[] },
  conclusion: Conclusion,
  signal: AbortSignal,
  show: (progress: SearchProgress) => void,
): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve));
  const endSlice = slices(SLICE_MS);
  const pause = async (): Promise<void> => {
    await endSlice();
    signal.throwIfAborted();
  };
  const point = await findTurningPoint(reading, run, rounds, pause);
  if (signal.aborted) return;
  if (point === null) return show({ point, isSearching: false });
  const shown = { ...point, roundEnd: rounds[point.round - 1]!.to, withoutRule: null };
  show({ point: shown, isSearching: true });
  const withoutRule = await findProtectingRule(run, conclusion, point.event, reading.voice.language, pause);
  if (!signal.aborted) show({ point: { ...shown, withoutRule }, isSearching: false });
}
