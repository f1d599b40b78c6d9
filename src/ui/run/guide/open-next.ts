/** Opens the scenario, protocol or page that a guide suggests when it ends. */
import type { Lab } from '#app/lab.ts';
import { openScenario } from '#app/play/scenarios/open-scenario.ts';
import type { PageName } from '#app/state.ts';
import { shortName } from '#model/own-name.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { hasSubject, isSavedPage } from '#ui/shared/saved-page.ts';

/** A saved page cannot open the site's other pages, and may lack some subjects. */
export function canOpen({ opens }: { readonly opens: string }): boolean {
  return opens.startsWith('#') ? !isSavedPage : hasSubject(opens);
}

/** Opens the story that the introduction follows, from its start. */
export function skipIntroduction(lab: Lab): void {
  openNext(lab, lab.store.getState().plugin.protocol.name);
}

/** `opens` is a value such as `raft/figure-8`, `zab`, `#rules`, `#lesson=majority` or `review` (the next question of a review round). */
export function openNext(lab: Lab, opens: string): void {
  if (opens === 'review') return void import('#app/learn/review/series.ts').then(({ askNext }) => askNext(lab));
  if (opens.startsWith('#lesson=')) return void (location.hash = opens);
  // `guides.test.ts` checks that every guide names a page that exists.
  const [page = '', query] = opens.slice(1).split('?');
  if (opens.startsWith('#')) return lab.openDialog({ type: page as PageName, ...(query !== undefined && { query }) });
  const [protocol = '', scenarioId] = opens.split('/');
  // The guides of an own protocol use its short name.
  const { name } = lab.store.getState().plugin.protocol;
  void openScenario(lab, plugins(), protocol === shortName(name) ? name : protocol, scenarioId);
}
