/** Adapts a scenario to a different number of servers, keeping the parts that still apply. */
import { replay } from '#kernel/replay.ts';
import { possibleNamesIn } from '#model/name-syntax.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { planLineProblem } from '#app/share/plan-line-problem.ts';
import { assemble, problemIn } from '#app/share/scenario.ts';
import { withPlannedNodes } from '#model/planned-nodes.ts';

/**
 * Drops the disks of removed servers, and the plan lines and settings that refer to them. If the nodes cannot start with the remaining
 * settings, for example a grid of six acceptors with only four left, all settings are reset to their defaults.
 */
export function resized(plugin: ProtocolPlugin, given: Scenario, servers: number): Scenario {
  const { servers: were, clients, seed, network, config, off, uncorrected } = given;
  const { plan, disks, stopped: down = [], leftOutFacts } = given;
  const gone = were.slice(servers);
  // A setting may have been chosen in a larger cluster.
  const isGone = (word: string): boolean => gone.includes(word) || Number(/^n(\d+)$/.exec(word)?.[1]) > servers;
  const names = (text: unknown): boolean => typeof text === 'string' && possibleNamesIn(text).some(isGone);
  const settings = Object.fromEntries(Object.entries(config).filter(([, value]) => !names(value)));
  const parts = { servers, clients, seed, network, off, uncorrected };
  const kept = assemble(plugin, { ...parts, settings }).scenario;
  const scenario = starts(plugin, kept) ? kept : assemble(plugin, parts).scenario;
  const stopped = down.filter((id) => scenario.servers.includes(id));
  return {
    ...scenario,
    ...(stopped.length > 0 && { stopped }),
    ...(leftOutFacts && { leftOutFacts: leftOutFacts.slice(0, servers) }),
    plan: keepValidLines(
      plugin,
      scenario,
      plan.filter(([, choice]) => choice.type !== 'client' || !gone.includes(choice.to)),
    ),
    disks: Object.fromEntries(
      Object.entries(disks).filter(([id]) => scenario.servers.includes(id) || scenario.clients.includes(id)),
    ),
  };
}

export function keepValidLines(plugin: ProtocolPlugin, scenario: Scenario, plan: Scenario['plan']): Scenario['plan'] {
  const withAdded = withPlannedNodes(plugin.protocol, scenario, plan);
  return plan.filter(([, choice]) => problemIn(() => planLineProblem(plugin, withAdded, choice)) === null);
}

/** Whether every node starts without an error. */
function starts({ protocol }: ProtocolPlugin, scenario: Scenario): boolean {
  const length = scenario.servers.length + scenario.clients.length;
  const { nodes } = replay(protocol, { version: 1, scenario, script: [], length }).at(-1)!.world;
  return Object.values(nodes).every(({ error }) => error === null);
}
