import { useMemo } from 'react';
import { shallow } from 'zustand/shallow';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import { violatedAt } from '#app/run/branch.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { View } from '#model/view.ts';
import type { Moment } from '#model/world.ts';
import { useNow } from '#ui/run/now.ts';
import { usePicturedRound, useTopics } from '#ui/run/use-round.ts';
import { useLabState, useView } from '#ui/shared/use-lab.ts';

/** The latest result of each view. Several components ask for the same event, and a long log is costly to describe. */
type Cache = WeakMap<View, { readonly source: Source; readonly panels: readonly Panel[] }>;
type Source = {
  readonly moment: Moment;
  readonly observed: unknown;
  /** A background checker can find a violation after the event has been drawn. */
  readonly isViolated?: boolean;
  readonly topics?: string | undefined;
};
const latest: Cache = new WeakMap();
const beforeRound: Cache = new WeakMap();

function reuse(cache: Cache, view: View, source: Source, describe: () => readonly Panel[]): readonly Panel[] {
  const known = cache.get(view);
  if (known !== undefined && shallow(known.source, source)) return known.panels;
  const panels = describe();
  cache.set(view, { source, panels });
  return panels;
}

/** The plugin's panels for the event on screen. */
export function usePanels(): readonly Panel[] {
  const view = useView();
  const language = useLabState((state) => state.language);
  const { moment, checkState, branch, cursor } = useNow();
  const { observed } = checkState;
  const topics = useTopics();
  const source = { moment, observed, isViolated: violatedAt(branch, cursor), topics: topics?.join() };
  return reuse(latest, view, source, () => panelsOf(branch, cursor, language, { topics }));
}

/**
 * The same panel as it was before the current round. It is undefined if that is unknown, or if it is not `wanted`.
 * Past the end of a round, the next one is `in progress`, but the sentence is still that of the `narrated` one.
 */
export function usePanelBeforeRound<P extends Panel>(
  { id, type }: P,
  wanted: boolean,
  which: 'in progress' | 'narrated' = 'in progress',
): P | undefined {
  const view = useView();
  const language = useLabState((state) => state.language);
  const { branch, cursor } = useNow();
  const { current, ending } = usePicturedRound();
  const round = current?.round;
  const start = round === undefined ? -1 : which === 'in progress' && cursor > round.to ? round.to : round.from - 1;
  // Nothing is new at the conclusion.
  const seq = ending === null ? start : cursor;
  // While a press skips several rounds, the screen has not reached the start of the last one yet.
  const moment = wanted && seq <= cursor ? branch.moments[seq] : undefined;
  const panels = useMemo(() => {
    if (moment === undefined) return [];
    const source = { moment, observed: branch.checkStates[seq]!.observed };
    return reuse(beforeRound, view, source, () => panelsOf(branch, seq, language, { usesHistory: false }));
  }, [view, branch, seq, moment, language]);
  return panels.find((panel): panel is P => panel.id === id && panel.type === type);
}
