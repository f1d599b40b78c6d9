/** A scenario for another protocol: the same nodes, seed, network and plan, as far as that protocol understands them. */
import { chosenSettings } from '#app/share/scenario.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { kindOfTimer } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { isUnderstood, type Setup } from './counterpart.ts';

export interface Translated extends Setup {
  /** Lines of the plan about messages, timers or commands that the protocol does not have. */
  readonly leftOut: readonly string[];
}

/** Starting disks and rules belong to one protocol. A changed setting is kept if the other has it too. */
export function forProtocol(from: Setup, plugin: ProtocolPlugin): Translated {
  if (plugin === from.plugin) return { plugin, scenario: from.scenario, leftOut: [] };
  const changed = Object.entries(from.scenario.config).filter(([name, chosen]) =>
    from.plugin.protocol.settings.some(({ key, value }) => key === name && value !== chosen),
  );
  const scenario: Scenario = {
    ...from.scenario,
    protocol: plugin.protocol.name,
    config: chosenSettings([], plugin.protocol.settings, Object.fromEntries(changed)),
    off: [],
    disks: {},
  };
  const fits = ([, choice]: Planned): boolean =>
    !('packet' in choice) &&
    (choice.type !== 'fire' || plugin.timers.includes(kindOfTimer(choice.timer))) &&
    isUnderstood({ plugin, scenario }, choice);
  return {
    plugin,
    scenario: { ...scenario, plan: scenario.plan.filter(fits) },
    leftOut: scenario.plan.filter((line) => !fits(line)).map((line) => printPlan([line]).trim()),
  };
}

/** Why a server cannot start with these nodes and settings; null: all can. */
export function startProblem({ plugin, scenario }: Setup): string | null {
  const bare = { ...scenario, plan: [] };
  for (const { node, world } of play(plugin.protocol, bare, clockScheduler(bare), scenario.servers.length)) {
    const error = node === null ? null : world.nodes[node]!.error;
    if (error !== null) return error;
  }
  return null;
}
