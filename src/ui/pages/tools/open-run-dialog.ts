import type { Lab } from '#app/lab.ts';
import type { Dialog } from '#app/state.ts';

/** Leaves the page for the current run. If there is no run yet, it opens the first scenario. */
export async function returnToRun(lab: Lab): Promise<void> {
  const { hasRun, plugin } = lab.store.getState();
  if (hasRun) lab.closePage();
  else {
    const { id, scenario } = plugin.scenarios[0]!;
    await lab.open(plugin, scenario, id);
  }
}

export async function openRunDialog(lab: Lab, dialog: Dialog): Promise<void> {
  await returnToRun(lab);
  lab.openDialog(dialog);
}
