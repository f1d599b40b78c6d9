/** The setup that other rules or settings give the run on screen. The Settings tab and *Compare with* share it. */
import { withConfig } from '#app/play/start/with-config.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import type { LabState } from '#app/state.ts';
import type { Scenario } from '#model/trace.ts';
import type { Translated } from './other-protocol.ts';

export type Options = Partial<Pick<Scenario, 'off' | 'config'>>;

/** What earlier settings had to leave out of the original scenario comes back. */
export function setupAfter(
  { branch: { plugin, scenario }, original }: Pick<LabState, 'branch' | 'original'>,
  { off = scenario.off, config }: Options,
): Translated {
  const changed = withConfig(plugin, { ...scenario, off }, config ?? scenario.config);
  const configureOriginal = (wanted: Scenario['config']) => withConfig(plugin, original.scenario, wanted).scenario;
  const isReduced =
    findDifference(plugin.protocol, original.scenario, scenario, ['off', 'config']) !== null &&
    findDifference(plugin.protocol, configureOriginal(scenario.config), scenario, ['off']) === null;
  if (config === undefined || !isReduced) return { plugin, ...changed };
  const { plan, disks, stopped } = configureOriginal(config);
  return { plugin, ...changed, scenario: { ...changed.scenario, plan, disks, ...(stopped && { stopped }) } };
}
