/** Crash and Partition arm the stage: the next click on a server or a site crashes or isolates it. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { perform } from './perform.ts';
import { faultsOf } from './target.ts';

export type Armed = 'crash' | 'partition' | null;

/** By screen, because both runs of a comparison share one bar. */
const known = new WeakMap<Lab['screen'], StoreApi<Armed>>();

export function armedOf({ screen }: Lab): StoreApi<Armed> {
  const armed = known.get(screen) ?? createStore<Armed>(() => null);
  known.set(screen, armed);
  return armed;
}

export function useArmed(): Armed {
  return useStore(armedOf(useLab()));
}

const FAULTS = { crash: ['crash', 'restart'], partition: ['isolate', 'rejoin'] } as const;

/** While the stage is armed, selecting a node applies the fault. Escape and any other action disarm it. */
export function useArmedSelection(): void {
  const lab = useLab();
  const armed = useArmed();
  useEffect(() => {
    if (armed === null) return;
    const disarm = (): void => armedOf(lab).setState(null, true);
    const onKey = ({ key }: KeyboardEvent): void => {
      if (key === 'Escape') disarm();
    };
    const stop = lab.store.subscribe((state, before) => {
      const { selection } = state;
      if (state.markId !== before.markId || state.branch.runId !== before.branch.runId) return disarm();
      if (selection === before.selection || selection?.type !== 'node') return;
      const fault = faultsOf(state, selection).find(({ id }) => FAULTS[armed].some((other) => other === id));
      disarm();
      if (fault === undefined) return;
      lab.select(null);
      perform(lab, fault);
    });
    addEventListener('keydown', onKey);
    return () => {
      stop();
      removeEventListener('keydown', onKey);
    };
  }, [lab, armed]);
}
