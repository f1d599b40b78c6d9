import type { Panel } from '#model/panels.ts';
import type { View } from '#model/view.ts';
import type { Moment } from '#model/world.ts';
import { useNow } from '#ui/run/now.ts';
import { useView } from '#ui/shared/use-lab.ts';

/** The latest result of each view. Several components ask for the same event, and a long log is costly to describe. */
const latest = new WeakMap<View, { moment: Moment; observed: unknown; panels: readonly Panel[] }>();

/** The plugin's panels for the event on screen. */
export function usePanels(): readonly Panel[] {
  const { moment, checkState, branch } = useNow();
  return panelsAt(useView(), moment, checkState.observed, branch.moments);
}

function panelsAt(view: View, moment: Moment, observed: unknown, run: readonly Moment[]): readonly Panel[] {
  const known = latest.get(view);
  if (known?.moment === moment && known.observed === observed) return known.panels;
  const panels = view.panels(moment, observed, run);
  latest.set(view, { moment, observed, panels });
  return panels;
}
