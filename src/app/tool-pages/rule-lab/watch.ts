/** *Watch it fail*: opens the rule's own scenario, or else its stored run, at the start and with a guide. */
import type { ProtocolPlugin, PluginSource } from '#model/plugin.ts';
import { decodeLink } from '#app/share/codec.ts';
import type { Lab } from '#app/lab.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { CLOSED } from '#app/screen/drawers.ts';
import { guideThrough } from '#app/tool-pages/explore/watch.ts';
import { asFinding, withOldCodeKept } from '#app/share/shared.ts';
import { scenarioToWatch } from './rule-scenario.ts';
import type { KnownViolation } from './violation.ts';

/** From the Rules page. The drawers close, so that the stage has its full height. */
export async function watchViolation(
  lab: Lab,
  plugins: readonly PluginSource[],
  plugin: ProtocolPlugin,
  violation: KnownViolation,
): Promise<void> {
  lab.screen.drawers.setState(CLOSED);
  await openViolation(lab, plugins, plugin, violation, false);
  lab.showScenarioPicture();
}

/** From a run of the same protocol, to which Undo returns. The drawers stay as they are. */
export function visitViolation(lab: Lab, plugins: readonly PluginSource[], violation: KnownViolation): Promise<void> {
  return openViolation(lab, plugins, lab.store.getState().plugin, violation, true);
}

async function openViolation(
  lab: Lab,
  plugins: readonly PluginSource[],
  plugin: ProtocolPlugin,
  { rule, fragment, property }: KnownViolation,
  canUndo: boolean,
): Promise<void> {
  const preset = scenarioToWatch(plugin, rule);
  // Even a story gets a guide, which offers to switch the rule on.
  if (preset !== null) {
    const { isStory: _, ...guided } = preset;
    return beginScenario(lab, plugin, guided, canUndo);
  }
  await guideThrough(lab, property, async () => {
    const { shared } = await decodeLink(plugins, fragment);
    const run = withOldCodeKept(asFinding(plugin, { ...shared!, position: 0 }));
    return (await lab.openShared(plugin, run, null, canUndo)) === null;
  });
}
