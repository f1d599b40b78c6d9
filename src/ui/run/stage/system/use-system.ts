/** The run on screen as a whole system, for plugins whose view has `system`. */
import { useMemo } from 'react';
import { readable } from '#app/plugins/notation.ts';
import { latestAt } from '#app/run/branch.ts';
import type { SystemView } from '#model/system-view.ts';
import { useNow } from '#ui/run/now.ts';
import { useLabState, useView } from '#ui/shared/use-lab.ts';

/** Rates are averages over this much virtual time. */
const RATE_WINDOW_MS = 1_000;

/** The system at the start of the run. Its nodes never change, so it is enough for the layout. */
export function useSystemShape(): SystemView {
  const view = useView();
  const { scenario, first } = useLabState(({ branch }) => ({ scenario: branch.scenario, first: branch.moments[0]! }));
  return useMemo(() => view.system!(scenario, first.world, first.world), [view, scenario, first]);
}

export function useSystem(): SystemView {
  const view = useView();
  const { branch, world } = useNow();
  const earlier = branch.moments[Math.max(0, latestAt(branch, world.now - RATE_WINDOW_MS))]!;
  return readable(branch, view.system!(branch.scenario, world, earlier.world));
}
