import { useMemo } from 'react';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import type { Panel } from '#model/panels.ts';
import type { View } from '#model/view.ts';
import type { Moment } from '#model/world.ts';
import { useNow } from '#ui/run/now.ts';
import { useRound } from '#ui/run/use-round.ts';
import { useLabState, useView } from '#ui/shared/use-lab.ts';

/** The latest result of each view. Several components ask for the same event, and a long log is costly to describe. */
const latest = new WeakMap<View, { moment: Moment; observed: unknown; panels: readonly Panel[] }>();

/** The plugin's panels for the event on screen. */
export function usePanels(): readonly Panel[] {
  const view = useView();
  const language = useLabState((state) => state.language);
  const { moment, checkState, branch, cursor } = useNow();
  const { observed } = checkState;
  const known = latest.get(view);
  if (known?.moment === moment && known.observed === observed) return known.panels;
  const panels = panelsOf(branch, cursor, language);
  latest.set(view, { moment, observed, panels });
  return panels;
}

/** The same panel as it was before the current round. It is undefined if that is unknown, or if it is not `wanted`. */
export function usePanelBeforeRound<P extends Panel>({ id, type }: P, wanted: boolean): P | undefined {
  const language = useLabState((state) => state.language);
  const { branch, cursor } = useNow();
  const { current, ending } = useRound();
  const round = current?.round;
  // Nothing is new at the conclusion. Past the end of a round, the next one is in progress.
  const seq = ending !== null ? cursor : round === undefined ? -1 : cursor > round.to ? round.to : round.from - 1;
  const moment = wanted ? branch.moments[seq] : undefined;
  const panels = useMemo(
    () => (moment === undefined ? [] : panelsOf(branch, seq, language, { usesHistory: false })),
    [branch, seq, moment, language],
  );
  return panels.find((panel): panel is P => panel.id === id && panel.type === type);
}
