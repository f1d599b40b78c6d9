/** Where a guide leads when it ends: another scenario, a protocol, or a view. */
import type { Lab } from '#app/lab.ts';
import { openScenario } from '#app/scenarios/open-scenario.ts';
import { VIEWS } from '#app/state.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';

/** `opens`: `raft/figure-8`, `zab`, `review` (the next question of a round), or `#rules`. */
export function openNext(lab: Lab, opens: string): void {
  if (opens === 'review') return void import('#app/review/round.ts').then(({ askNext }) => askNext(lab));
  const view = VIEWS.find((name) => opens === `#${name}`);
  if (view !== undefined) return lab.openDialog({ type: view });
  const [protocol = '', scenarioId] = opens.split('/');
  void openScenario(lab, plugins(), protocol, scenarioId);
}
