/** Starting from a ready-made design, and comparing one with the current design. */
import { assemble } from '#app/share/scenario.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { Design } from '#model/design-review.ts';
import { changedSetup, changesBetween, designSettings, isCopy, type LoadTest } from './load-test.ts';

/** The ready-made design that has exactly the test's settings. */
export function designOf({ plugin, setup }: LoadTest): Design | undefined {
  return plugin.measurable!.designs?.find(
    ({ settings }) =>
      changesBetween(setup, { ...setup, settings: completeSettings(plugin.protocol, settings) }).settings === undefined,
  );
}

/** Keeps the faults, except for those that the design cannot have. They become comments. */
export function withDesign(test: LoadTest, design: Design): LoadTest {
  const { plugin, base, variants } = test;
  const settings = completeSettings(plugin.protocol, design.settings);
  const setup = changedSetup(test, { settings, off: [] });
  const parts = { ...base, settings, plan: setup.plan.split('\n') };
  const { scenario } = assemble(plugin, parts);
  const fits = (line: string) =>
    assemble(plugin, { ...parts, settings: scenario.config, plan: [line] }).loadErrors.length === 0;
  const plan = parts.plan.map((line) => (fits(line) ? line : `# ${line}`)).join('\n');
  return { ...test, experiment: null, base: scenario, setup: { ...setup, plan }, variants: variants.filter(isCopy) };
}

export const variantNameOf = ({ id }: Design): string => `design-${id}`;

/** Adds a run of the design that has the same users and faults as the main run. */
export function withComparedDesign(test: LoadTest, design: Design): LoadTest {
  const settings = designSettings(test.plugin, completeSettings(test.plugin.protocol, design.settings))!;
  return { ...test, variants: [...test.variants, { name: variantNameOf(design), changes: { settings, off: [] } }] };
}
