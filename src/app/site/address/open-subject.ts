import type { Lab } from '#app/lab.ts';
import { openScenario } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { isWorthKeeping } from '#app/play/stepping/mode.ts';
import type { PluginSource } from '#model/plugin.ts';

/** What a subject's tab does: it returns to the run that the user left there, or opens the subject's first story. */
export async function openSubject(lab: Lab, plugins: readonly PluginSource[], name: string): Promise<void> {
  const { plugin, branches, hasRun } = lab.store.getState();
  lab.screen.store.setState({ fetching: null }); // A subject that is still loading must not replace this one.
  const scripts = branches.map(({ script }) => script);
  if (hasRun && name === plugin.protocol.name && isWorthKeeping(scripts, controllerOf(lab).activity))
    return lab.closePage();
  // The subject's code loads in the meantime. If either download fails, opening the story reports that.
  const loading = plugins.find((source) => source.name === name)?.load();
  const code = await lab.fetched(name, Promise.allSettled([import('./return-to-work.ts'), loading]));
  if (code === null) return;
  const hasReturned = code[0].status === 'fulfilled' && (await code[0].value.returnToSubject(lab, name));
  if (!hasReturned) await openScenario(lab, plugins, name);
}
