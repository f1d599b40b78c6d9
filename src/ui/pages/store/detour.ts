/** A visit to a run that a warning, the checklist or the sweep refers to, from which the user can return to their design. */
import { createStore } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import { encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import { loadPage, openTest, pageOfTest } from '#app/tool-pages/load/load-store.ts';
import { testOfRun, type LoadTest } from '#app/tool-pages/load/load-test.ts';
import type { ChecklistRun } from '#model/load/design-review.ts';
import { openExperiment } from '#ui/pages/load/use-load-test.ts';

interface Detour {
  readonly from: LoadTest;
  readonly to: LoadTest;
  readonly title: string;
  /** The checklist and the sweep stay those of `from`, as long as the user does not change the test. */
  readonly keepsChecks: boolean;
}

export const detours = createStore<Detour | null>(() => null);

/** The detour lasts until the user opens an unrelated test. */
export const activeDetour = (detour: Detour | null, test: LoadTest | null): Detour | null =>
  detour?.to.base === test?.base ? detour : null;

function visit(title: string, keepsChecks: boolean, open: () => void): void {
  const test = loadPage.getState().test!;
  const earlier = detours.getState();
  open();
  detours.setState(
    { from: earlier?.to === test ? earlier.from : test, to: loadPage.getState().test!, title, keepsChecks },
    true,
  );
}

export function visitExperiment(lab: Lab, { plugin }: LoadTest, id: string, title: string): void {
  visit(title, false, () => openExperiment(lab, plugin, id));
}

export async function visitRun(lab: Lab, { plugin }: LoadTest, run: ChecklistRun, title: string): Promise<void> {
  const spec = { scenario: run.scenario, duration: run.until, warmUp: run.warmUp };
  const [test, query] = [testOfRun(plugin, spec), await encodeLoadTest(plugin, spec)];
  visit(title, true, () => {
    lab.openDialog({ type: pageOfTest(test), query });
    openTest(test, query);
  });
}
