/** The keys whose meaning depends on the screen, and whether a presentation shows its results. */
import { useEffect, useMemo, useState } from 'react';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { playerOf } from '#app/learn/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import type { OwnKeys } from '#ui/root/commands/keys.ts';
import { goBack, goForward, togglePlay } from '#ui/root/narration/lead-actions.ts';
import { isAsking } from '#ui/root/narration/use-lead.ts';
import { useReducedMotion } from '#ui/run/stage/motion.ts';
import { PRESENTER_KEYS } from '#ui/shared/keyboard/presenter-keys.ts';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';

export interface Results {
  readonly shown: boolean;
  readonly toggle: () => void;
}

/** Each run of a presentation begins with its results hidden. */
export function useScreenKeys(): { readonly keys: OwnKeys; readonly results: Results } {
  const lab = useLab();
  const isAnimated = !useReducedMotion();
  const presenting = useLabState((state) => state.presenting);
  const [shown, setShown] = useState(false);
  useEffect(
    () =>
      lab.store.subscribe(({ branch }, before) => {
        if (branch.moments[0] !== before.branch.moments[0]) setShown(false);
      }),
    [lab],
  );
  useEffect(() => comparisonOf(lab).subscribe(() => setShown(false)), [lab]);
  const { keys, toggle } = useMemo(() => {
    const toggleResults = (): void => setShown((was) => !was);
    const forward = (): void => goForward(lab, isAnimated);
    const own = keysOf(lab, forward, isAnimated);
    return {
      keys: presenting ? [...own, ...presenterKeys(lab, forward, toggleResults, setShown)] : own,
      toggle: toggleResults,
    };
  }, [lab, isAnimated, presenting]);
  return { keys, results: { shown, toggle } };
}

/** Left and Right step by round, and by event while the Timeline is open. */
function keysOf(lab: Lab, forward: () => void, isAnimated: boolean): OwnKeys {
  const byEvent = (): boolean => lab.screen.drawers.getState().timeline && !isAsking(lab);
  const byCaption = (): boolean => playerOf(lab) !== null && !byEvent();
  return [
    { keys: ['ArrowRight'], run: () => (byEvent() ? lab.step(1) : forward()) },
    { keys: ['ArrowLeft'], run: () => (byEvent() ? lab.step(-1) : goBack(lab)) },
    { keys: ['PageDown'], run: () => (byCaption() ? forward() : lab.landmark(1)) },
    { keys: ['PageUp'], run: () => (byCaption() ? goBack(lab) : lab.landmark(-1)) },
    { keys: ['Space', 'k'], run: () => togglePlay(lab, isAnimated) },
  ];
}

function presenterKeys(lab: Lab, forward: () => void, toggle: () => void, setShown: (shown: boolean) => void): OwnKeys {
  const next = (withoutGuide: () => void) => (): void => {
    const player = playerOf(lab);
    const phase = player?.store.getState().phase ?? 'ended';
    if (phase === 'task' && player!.waits) void player!.showHow();
    else if (phase === 'ended' || phase === 'elsewhere') withoutGuide();
    else forward();
  };
  return [
    { keys: [PRESENTER_KEYS.results], run: toggle },
    { keys: [PRESENTER_KEYS.next], run: next(() => setShown(true)) },
    { keys: [PRESENTER_KEYS.remote], run: next(forward) },
    { keys: [PRESENTER_KEYS.remoteBack], run: () => goBack(lab) },
  ];
}
