/** Starting from a ready-made design, and comparing one with the current design. */
import { assemble } from '#app/share/scenario.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { Design } from '#model/load/design-review.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { changedSetup, changesBetween, designSettings, isCopy, type LoadTest } from './load-test.ts';

/** Leaves out the settings that the form's presets set, such as the zones. A design can be placed in any of them. */
function withoutPresets({ loadForm }: ProtocolPlugin, settings: Design['settings']): Design['settings'] {
  const presets = loadForm?.en.groups.flatMap((group) => group.presets?.options ?? []) ?? [];
  return Object.fromEntries(Object.entries(settings).filter(([key]) => presets.every((one) => !(key in one.settings))));
}

const settingsOf = (plugin: ProtocolPlugin, design: Design) =>
  withoutPresets(plugin, completeSettings(plugin.protocol, design.settings));

/** The ready-made design that has the test's settings. The load may differ, except where it is what the design is about. */
export function designOf({ plugin, setup }: LoadTest): Design | undefined {
  const { designs = [] } = plugin.measurable!;
  return designs.find((design) => {
    const complete = settingsOf(plugin, design);
    const special = Object.entries(design.settings).filter(([key, value]) => designs[0]!.settings[key] !== value);
    const own = { ...(designSettings(plugin, complete) ?? complete), ...Object.fromEntries(special) };
    return changesBetween(setup, { ...setup, settings: own }).settings === undefined;
  });
}

/** Keeps the faults, except for those that the design cannot have. They become comments. */
export function withDesign(test: LoadTest, design: Design): LoadTest {
  const { plugin, base, variants } = test;
  const setup = changedSetup(test, { settings: settingsOf(plugin, design), off: [] });
  const parts = { ...base, settings: setup.settings, plan: setup.plan.split('\n') };
  const { scenario } = assemble(plugin, parts);
  const fits = (line: string) =>
    assemble(plugin, { ...parts, settings: scenario.config, plan: [line] }).loadErrors.length === 0;
  const plan = parts.plan.map((line) => (fits(line) ? line : `# ${line}`)).join('\n');
  return { ...test, experiment: null, base: scenario, setup: { ...setup, plan }, variants: variants.filter(isCopy) };
}

export const variantNameOf = ({ id }: Design): string => `design-${id}`;

/** Adds a run of the design that has the same users, zones and faults as the main run. */
export function withComparedDesign(test: LoadTest, design: Design): LoadTest {
  const settings = designSettings(test.plugin, settingsOf(test.plugin, design))!;
  return { ...test, variants: [...test.variants, { name: variantNameOf(design), changes: { settings, off: [] } }] };
}
