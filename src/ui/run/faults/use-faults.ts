/** The faults that are available for a target at the current event. */
import type { Fault } from '#app/play/faults/faults.ts';
import { momentOf } from '#app/state.ts';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';
import { faultsOf, type FaultTarget } from './target.ts';

const NONE: readonly Fault[] = [];

/** Returns an empty list if `target` is null. */
export function useFaults(target: FaultTarget | null): readonly Fault[] {
  const { store } = useLab();
  useLabState(momentOf); // Re-render when the event changes.
  return target === null ? NONE : faultsOf(store.getState(), target);
}
