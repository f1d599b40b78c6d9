/** Turns the options of a run into a job for both sides, and refuses what a real cluster cannot do. */
import { splitInlinePlan } from '#model/split-plan.ts';
import { envOf } from '#kernel/initial-world.ts';
import { leaderOf } from '#kernel/plan.ts';
import { indexOf } from '#kernel/plan-index.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { scenarioOf } from '#library/run.ts';
import type { RunOptions } from '#library/types.ts';
import { CATEGORY, type Choice, type ChoiceOf } from '#model/choice.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { isKeyValue, readMode } from '#protocols/shared/client/node/key-value.ts';
import { isAdmin } from '#protocols/shared/client/node/members.ts';
import type { Job } from './sandbox/job.ts';
import type { System } from './systems.ts';

const REAL_TIME_UNIT_MS = 1_000;

/** Adds the settings that the options lack, and splits a plan that has semicolons into lines. */
export function withSettings(options: RunOptions, settings: RunOptions['settings']): RunOptions {
  const plan = options.plan && splitInlinePlan(options.plan).join('\n');
  return { ...options, plan, settings: { ...settings, ...options.settings } };
}

export function prepareJob(system: System, options: RunOptions): Job {
  const { plugin, closest, timeUnit } = system;
  const { scenario } = scenarioOf(plugin, withSettings(options, closest));
  const { plan, servers, config } = scenario;
  const problems = findProblems(system, scenario, options.until ?? Infinity);
  if (problems.length > 0) throw new Error([`This cannot run on ${system.title}:`, ...problems].join('\n  '));
  const env = envOf(plugin.protocol, scenario, servers[0]!);
  const settlingTime = system.settlingTime(env);
  const firstLeader = findFirstLeader(system, scenario, settlingTime);
  const commands = plan.flatMap(([, line]) => (line.type === 'request' ? [line.command] : []));
  return {
    system: system.name,
    scenario: system.name === 'etcd' ? withFirstLeader(scenario, firstLeader) : scenario,
    commands: Object.fromEntries(commands.map((text) => [text, plugin.commands.parse(text)])),
    ...system.membersOf(env),
    firstLeader,
    checkpoints: plan.map(([at]) => at).filter((at, index) => at - (plan[index - 1]?.[0] ?? 0) >= settlingTime),
    until: options.until ?? (plan.at(-1)?.[0] ?? 0) + settlingTime,
    scale: REAL_TIME_UNIT_MS / Number(config[timeUnit]),
  };
}

/** Names the settings and lines that cannot have quite the same effect on both sides. */
export function listCaveats(
  { plugin, mapped, closest, timeUnit }: System,
  { config, plan }: Scenario,
): readonly string[] {
  const unmapped = plugin.protocol.settings.filter(
    ({ key, value }) => !mapped.includes(key) && config[key] !== (closest[key] ?? value),
  );
  const early = plan.filter(
    ([at, { type }]) => CATEGORY[type] === 'fault' && (at > 0 || type === 'pause') && at < 2 * Number(config[timeUnit]),
  );
  return [
    ...unmapped.map(({ key }) => `The setting ${key} applies only to the lab.`),
    ...early.map((line) => `'${printPlan([line])}' may interrupt the lab's first election, but not the real one.`),
  ];
}

function findProblems(system: System, scenario: Scenario, until: Millis): readonly string[] {
  const { plan, off, disks, network, config } = scenario;
  const problems = plan.flatMap(([at, line]) => {
    const problem = at > until ? 'it comes after --until' : findLineProblem(system, scenario, line);
    return problem === null ? [] : [`'${printPlan([[at, line]])}': ${problem}`];
  });
  if (off.length > 0) problems.push(`rules cannot be switched off (${off.join(', ')})`);
  if (Object.keys(disks).length > 0) problems.push('starting disks are not supported');
  if (network.loss > 0 || network.duplicate > 0) problems.push('loss and duplication are not supported');
  if (scenario.sites !== undefined) problems.push('sites are not supported');
  if (network.latency[1] > Number(config[system.timeUnit]) / 4)
    problems.push(`the real network has no delay, so the latency must be at most a quarter of ${system.timeUnit}`);
  return problems;
}

function findLineProblem(system: System, scenario: Scenario, line: Choice): string | null {
  if ('lose' in line || 'cut' in line) return 'power failures and crashes within a step are not supported';
  if ('disk' in line && line.disk === 'backup') return 'backups are not supported';
  switch (line.type) {
    case 'cut':
    case 'mend':
    case 'partition':
    case 'heal':
      return null;
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return nodesOf(line).some((id) => scenario.clients.includes(id)) ? `${line.type} applies only to servers` : null;
    case 'fire': {
      const opening = scenario.plan.find(([at, { type }]) => at > 0 || type === 'fire')![1];
      return system.name === 'etcd' && line === opening && line.timer === 'election'
        ? null
        : 'fire can only choose etcd’s first leader, at the start of the plan';
    }
    case 'request':
      if (
        line.routed &&
        line.to !== undefined &&
        scenario.plan.some(([, { type }]) => type === 'cut' || type === 'partition')
      )
        return 'real clients cannot be added or moved, so a plan with cuts must name the client with request';
      if (line.routed && competes(scenario, line))
        return 'real clients cannot be added, so requests for different servers at the same time must name their clients with request';
      if (!line.node.split(',').every((id) => scenario.clients.includes(id))) return 'only clients can send requests';
      return findCommandProblem(system, scenario, line.command);
    default:
      return 'this kind of line is not supported';
  }
}

function findCommandProblem({ plugin, readModes }: System, { config, servers }: Scenario, text: string): string | null {
  const command = plugin.commands.parse(text);
  const mode = readMode(command, config);
  if (mode !== null && !readModes.includes(mode)) return `reads must be ${readModes.join(' or ')}, not ${mode}`;
  if (isKeyValue(command)) return null;
  if (!isAdmin(command) || command.op === 'members') return 'this command is not supported';
  return servers.includes(command.node) ? null : `${command.node} is not a server`;
}

/** The server that the lab elects if nothing happens after the plan's opening. */
function findFirstLeader({ plugin: { protocol } }: System, scenario: Scenario, within: Millis): NodeId | null {
  const opening = { ...scenario, plan: scenario.plan.filter(([at, { type }]) => at === 0 || type === 'fire') };
  for (const { world } of play(protocol, opening, clockSchedulerUntil(opening, within), LIMITS.moments)) {
    const leader = leaderOf(protocol, world);
    if (leader !== null) return leader;
  }
  return null;
}

/** Makes Raft start with the same leader whatever the seed. */
function withFirstLeader(scenario: Scenario, leader: NodeId | null): Scenario {
  if (leader === null) return scenario;
  const fired = scenario.plan.find(([, { type }]) => type === 'fire');
  const opening: Planned = [0, { type: 'fire', node: leader, timer: 'election' }];
  if (fired === undefined) return { ...scenario, plan: [opening, ...scenario.plan] };
  if (nodesOf(fired[1]).includes(leader)) return scenario;
  throw new Error(`'${printPlan([fired])}' does not choose the first leader, because the lab elects ${leader}.`);
}

/** Whether the lab would give the line a client of its own. */
function competes({ plan }: Scenario, line: ChoiceOf<'request'>): boolean {
  const [at] = plan.find(([, other]) => other === line)!;
  return (
    line.to !== undefined &&
    indexOf(plan)
      .addressed.get(at)!
      .some(({ to }) => to !== line.to)
  );
}
