/** The protocols that the page offers for a comparison, and the scenario that it gives them. */
import { removeNodes } from '#app/play/start/other-nodes.ts';
import type { Branch } from '#app/run/branch.ts';
import { leaderOf } from '#kernel/plan.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, clockSchedulerUntil } from '#kernel/schedule.ts';
import { CATEGORY, LEADER, type Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { withFollowingRepairs } from '#app/play/repeat/cast-plan.ts';
import type { Setup } from '#app/play/repeat/counterpart.ts';
import { canRunLine, forProtocol, type Translated } from './other-protocol.ts';
import { layoutWith } from '#app/play/start/layout.ts';
import { firstMembersOf } from '#app/play/repeat/spares.ts';

/** How much of a plan is tried to see whether its requests find a leader. */
const TRIAL_EVENTS = 2_000;

/**
 * The protocols that can run the scenario's requests on its servers. The first is the default: it takes the scenario's
 * sites and can run the user's requests too if any can, and preferably has the same commands.
 */
export function partnersOf(branch: Branch, plugins: readonly ProtocolPlugin[]): readonly ProtocolPlugin[] {
  const planned = branch.scenario.plan;
  const all = [...planned, ...branch.script.map(([, at, choice]): Planned => [at, choice])];
  const canRun = (plugin: ProtocolPlugin, plan: readonly Planned[]): boolean => {
    const scenario = { ...forProtocol(branch, plugin).scenario, plan };
    return plan.every(([, one]) => CATEGORY[one.type] !== 'request' || canRunLine({ plugin, scenario }, one));
  };
  const rankOf = (plugin: ProtocolPlugin): number =>
    (branch.scenario.sites && !plugin.protocol.takesSites ? 4 : 0) +
    (canRun(plugin, all) ? 0 : 2) +
    (plugin.commands.examples[0] === branch.plugin.commands.examples[0] ? 0 : 1);
  return plugins
    .filter(({ protocol }) => protocol.name !== branch.scenario.protocol && protocol.nodes === undefined)
    .filter((plugin) => canRun(plugin, planned))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Unlike the command line's `forProtocol`, this leaves out the spares, which another protocol would count as members. */
export function forPartner(from: Setup, plugin: ProtocolPlugin): Translated {
  const servers = firstMembersOf(from);
  const spares = from.scenario.servers.filter((id) => !servers.includes(id));
  const { stopped: down = [], ...rest } = from.scenario;
  const stopped = down.filter((id) => servers.includes(id));
  const plan = rest.plan.map(([at, choice]): Planned => [at, removeNodes(choice, spares)]);
  const scenario = { ...rest, ...layoutWith(rest, { ...rest, servers }), plan, ...(stopped.length > 0 && { stopped }) };
  const setup = unaddressLeaderless(electEarly(forProtocol({ plugin: from.plugin, scenario }, plugin)));
  return { ...setup, scenario: withFollowingRepairs(from, setup) };
}

/** A story that needs no election leaves no time for one, so the first timeout moves to the start if that is enough. */
function electEarly(setup: Translated): Translated {
  const { scenario } = setup;
  const { protocol } = setup.plugin;
  const [firstRequestAt] = scenario.plan.find(([, { type }]) => type === 'request') ?? [];
  if (firstRequestAt === undefined || scenario.plan.some(([, { type }]) => type === 'fire')) return setup;
  const isReadyIn = (one: Scenario): boolean =>
    [...play(protocol, one, clockSchedulerUntil(one, firstRequestAt), TRIAL_EVENTS)].some(
      ({ world }) => leaderOf(protocol, world) !== null,
    );
  if (isReadyIn(scenario)) return setup;
  for (const { choice } of play(protocol, scenario, clockScheduler(scenario), TRIAL_EVENTS)) {
    if (choice?.type !== 'fire' || !scenario.servers.includes(choice.node)) continue;
    const early: Scenario = { ...scenario, plan: [[0, choice], ...scenario.plan] };
    return isReadyIn(early) ? { ...setup, scenario: early } : setup;
  }
  return setup;
}

/** A request for `leader` is refused where there is none, so the client chooses the server instead. */
function unaddressLeaderless(setup: Translated): Translated {
  const { plugin, scenario } = setup;
  const isForLeader = (choice: Choice): boolean => choice.type === 'request' && choice.to === LEADER;
  const last = scenario.plan.findLast(([, choice]) => isForLeader(choice));
  if (last === undefined) return setup;
  const plan = [...scenario.plan];
  const scheduler = clockSchedulerUntil(scenario, last[0] + 1);
  for (const { choice, refused, world } of play(plugin.protocol, scenario, scheduler, TRIAL_EVENTS)) {
    if (refused?.kind !== 'no-leader' || choice?.type !== 'request') continue;
    const [at, line] = plan[world.planned - 1]!;
    if (line.type === 'request')
      plan[world.planned - 1] = [at, { type: 'request', node: line.node, command: line.command }];
  }
  return { ...setup, scenario: { ...scenario, plan } };
}
