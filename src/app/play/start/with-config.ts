/** Gives a scenario other settings, with the nodes that follow from them and the parts of its plan that still apply. */
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import { commandsIn, type Planned, type Scenario } from '#model/trace.ts';
import { addNodes, removeNodes } from './other-nodes.ts';
import { keepValidLines } from './resize.ts';

export interface Reconfigured {
  readonly scenario: Scenario;
  /** The plan lines that the new settings do not allow, such as those for a node that no longer exists. */
  readonly leftOut: readonly string[];
}

/** The plan and the disks keep their identity unless they have to change. */
export function withConfig(plugin: ProtocolPlugin, before: Scenario, config: Scenario['config']): Reconfigured {
  const scenario = withNodes({ ...before, config }, plugin.protocol.nodes?.(completeSettings(plugin.protocol, config)));
  const valid = new Set(keepProvidedLines(plugin, scenario));
  const wasValid = new Set(keepProvidedLines(plugin, before));
  const dropped = scenario.plan.filter((line, index) => !valid.has(line) && wasValid.has(before.plan[index]!));
  if (dropped.length === 0) return { scenario, leftOut: [] };
  return {
    scenario: { ...scenario, plan: scenario.plan.filter((line) => !dropped.includes(line)) },
    leftOut: dropped.map((line) => printPlan([line]).trim()),
  };
}

function withNodes(before: Scenario, nodes: Partial<Pick<Scenario, 'servers' | 'clients'>> = {}): Scenario {
  const { stopped: down = [], ...scenario } = { ...before, ...nodes };
  const [were, are] = [nodesIn(before), nodesIn(scenario)];
  if (were.join() === are.join()) return before;
  const removed = were.filter((id) => !are.includes(id));
  const added = are.filter((id) => !were.includes(id));
  const kept = before.servers.filter((id) => are.includes(id));
  const stopped = down.filter((id) => are.includes(id));
  const plan = before.plan.map(([at, choice]): Planned => [at, addNodes(removeNodes(choice, removed), added, kept)]);
  return {
    ...scenario,
    ...(stopped.length > 0 && { stopped }),
    disks: Object.fromEntries(Object.entries(before.disks).filter(([id]) => are.includes(id))),
    plan: printPlan(plan) === printPlan(before.plan) ? before.plan : plan,
  };
}

function nodesIn({ servers, clients }: Scenario): readonly NodeId[] {
  return [...servers, ...clients];
}

/** Also leaves out the requests for which a link to the run would raise a setting again (see `settingsForPlan`). */
function keepProvidedLines(plugin: ProtocolPlugin, scenario: Scenario): readonly Planned[] {
  const valid = keepValidLines(plugin, scenario, scenario.plan);
  const { settingsForPlan } = plugin.protocol;
  if (settingsForPlan === undefined) return valid;
  const config = completeSettings(plugin.protocol, scenario.config);
  const kept: Planned[] = [];
  for (const line of valid) if (settingsForPlan(config, commandsIn([...kept, line])) === config) kept.push(line);
  return kept;
}
