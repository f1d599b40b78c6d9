import type { Lab } from '#app/lab.ts';
import { openScenario } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { isWorthKeeping } from '#app/play/stepping/mode.ts';
import type { Branch } from '#app/run/branch.ts';
import type { PluginSource } from '#model/plugin.ts';
import { linkTo, openFragment } from './address.ts';

/** A comparison ends when its first run leaves the screen, so it is kept as a link. */
const comparisonLinks = new WeakMap<Branch, string>();

/** What a subject's tab does: it returns to the run that the user left there, or opens the subject's first story. */
export async function openSubject(lab: Lab, plugins: readonly PluginSource[], name: string): Promise<void> {
  const controller = controllerOf(lab);
  const { plugin, branch, branches, hasRun } = lab.store.getState();
  lab.screen.store.setState({ fetching: null }); // A subject that is still loading must not replace this one.
  if (hasRun && name === plugin.protocol.name && isWorthKeeping({ branches }, controller.activity))
    return lab.closePage();
  if (controller.mode.kind === 'comparison') comparisonLinks.set(branch, (await linkTo(lab)).fragment);
  const left = controller.bookmarkOfSubject(name);
  if (left === undefined) return openScenario(lab, plugins, name);
  const link = comparisonLinks.get(left.run.branch);
  await (link === undefined ? controller.returnTo(left) : openFragment(lab, plugins, `#${link}`, true));
}
