/** Shows the cluster that the user has described. Undo returns to the run on screen. */
import type { Lab } from '#app/lab.ts';
import { changeCluster } from '#app/play/compare/resize-run.ts';
import { startNodes } from '#app/play/scenarios/open-scenario.ts';
import { layoutOf } from '#app/play/start/layout.ts';
import type { Scenario } from '#model/trace.ts';
import { firstRequest } from './first-request.ts';
import { startsAfresh } from './form.ts';

export async function openCluster(lab: Lab, scenario: Scenario): Promise<void> {
  const state = lab.store.getState();
  if (!startsAfresh(state)) return changeCluster(lab, { layout: layoutOf(scenario), config: scenario.config });
  const { plugin } = state.branch;
  lab.pause();
  await lab.open(plugin, { ...scenario, plan: firstRequest(plugin, scenario) }, null, true);
  await startNodes(lab);
}
