import type { Lab } from '#app/lab.ts';
import { slices } from '#hosts/event-loop.ts';
import type { FormerCode } from '#app/share/current-code.ts';
import { comparingWithFormerCode } from '#app/share/same-events.ts';
import { endAfterPlan, TYPED_MARGIN_MS } from '#model/plan-lines.ts';

/** A run on the page has no end, so this much of it is compared, or its whole plan. */
const COMPARED_MS = 10_000;

/** Adds a note to the scenario file that has just opened, if the current code changes its run. */
export async function noteCorrectedRun({ run }: Lab, former: FormerCode): Promise<void> {
  const { store } = run;
  const { plugin, provenance } = store.getState();
  const until = endAfterPlan(former.current, COMPARED_MS, TYPED_MARGIN_MS);
  const comparing = comparingWithFormerCode(plugin, former, former.current, until);
  const pause = slices();
  let next = comparing.next();
  for (; next.done !== true; next = comparing.next()) {
    await pause();
    if (store.getState().provenance !== provenance) return;
  }
  if (next.value) run.describe({ provenance: { ...provenance, correctedFormat: former.format } });
}
