/**
 * Translates a scenario to another protocol, keeping the nodes, seed, network and as much of the plan as that protocol
 * supports.
 */
import { chosenSettings } from '#app/share/scenario.ts';
import { withSiteSetting } from '#app/share/sites.ts';
import type { Choice } from '#model/choice.ts';
import { isSamePlugin, type ProtocolPlugin } from '#model/plugin.ts';
import { kindOfTimer } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { withUncorrected } from '#model/corrections.ts';
import { isUnderstood, type Setup } from '#app/play/repeat/counterpart.ts';
import { withPlannedNodes } from '#model/planned-nodes.ts';

export interface Translated extends Setup {
  /** Plan lines that refer to messages, timers or commands that the protocol does not have. */
  readonly leftOut: readonly string[];
}

/**
 * Initial disks and rules are protocol-specific and are dropped. A changed setting is kept if the other protocol has it
 * too. Lines that name a message are kept only if the protocol `isRelated`, as an edited version of a file is.
 */
export function forProtocol(from: Setup, plugin: ProtocolPlugin, isRelated = false): Translated {
  if (isSamePlugin(plugin, from.plugin)) return { plugin, scenario: from.scenario, leftOut: [] };
  const changed = Object.entries(from.scenario.config).filter(([name, chosen]) =>
    from.plugin.protocol.settings.some(({ key, value }) => key === name && value !== chosen),
  );
  const { leftOutFacts: _, ...common } = withUncorrected(from.scenario, []);
  const config = chosenSettings([], plugin.protocol.settings, Object.fromEntries(changed));
  const scenario: Scenario = {
    ...common,
    protocol: plugin.protocol.name,
    config: withSiteSetting([], plugin.protocol, config, common, undefined),
    off: [],
    disks: {},
  };
  const fits = ([, choice]: Planned): boolean => canRunLine({ plugin, scenario }, choice, isRelated);
  return {
    plugin,
    scenario: { ...scenario, plan: scenario.plan.filter(fits) },
    leftOut: scenario.plan.filter((line) => !fits(line)).map((line) => printPlan([line]).trim()),
  };
}

/** Whether a line of another protocol's plan means anything in this one. */
export function canRunLine({ plugin, scenario }: Setup, choice: Choice, isRelated = false): boolean {
  return (
    (isRelated || !('packet' in choice)) &&
    (choice.type !== 'fire' || plugin.timers.includes(kindOfTimer(choice.timer))) &&
    isUnderstood({ plugin, scenario: withPlannedNodes(plugin.protocol, scenario) }, choice)
  );
}
