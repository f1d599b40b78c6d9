/** Random schedules of requests and faults, such as a user might click together. */
import { fmix32 } from '#base/prng.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';

/** Seeded random numbers. */
export class Draws {
  private state: number;

  constructor(seed: number) {
    this.state = Math.imul(seed, 0x9e3779b1) ^ 0x5bd1e995;
  }

  /** True with the given probability. */
  chance(probability = 0.5): boolean {
    return this.below(1_000) < probability * 1_000;
  }

  below(limit: number): number {
    this.state = (this.state + 0x6d2b79f5) | 0;
    return fmix32(this.state) % limit;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)]!;
  }
}

export interface ScheduleKind {
  readonly protocol: string;
  config(draws: Draws): Scenario['config'];
  /** The command of the `count`th request, counted from 1. */
  command(count: number, draws: Draws): string;
  /** The latest time of the first request, for protocols that must first elect a leader. */
  readonly warmUp?: number;
  /** The server that gets all requests and more than its share of the faults. */
  readonly hub?: NodeId;
  readonly sizes?: readonly number[];
}

/** No schedule uses this client or cuts it off, so a test can use it to attempt what an outlook predicts. */
export const PROBE = 'c3';

/** Up to five crashes, pauses, partitions, one-way cuts and repairs. Half of them strike during a request. */
export function faultSchedule(kind: ScheduleKind, seed: number): Scenario {
  const draws = new Draws(seed);
  const servers = Array.from({ length: draws.pick(kind.sizes ?? [3, 4, 5, 5]) }, (_, i) => `n${i + 1}`);
  const config = kind.config(draws);
  const stopped = new Map<NodeId, 'restart' | 'resume'>();
  const plan: Planned[] = [];
  let time = kind.warmUp === undefined ? 20 : 50 + draws.below(kind.warmUp);
  for (let count = 1, faults = 1 + draws.below(5); count <= faults; count++) {
    if (count === 1 || draws.chance()) {
      const [node, to] = [draws.pick(['c1', 'c2']), kind.hub ?? draws.pick(servers)];
      plan.push([time, { type: 'request', node, to, command: kind.command(count, draws) }]);
    }
    time += 1 + draws.below(draws.chance() ? 90 : 700);
    const victim = kind.hub !== undefined && draws.chance(0.3) ? kind.hub : draws.pick(servers);
    plan.push([time, drawFault(draws, servers, victim, stopped, count > 1)]);
    time += 1 + draws.below(draws.chance() ? 40 : 900);
  }
  const clients = ['c1', 'c2', PROBE];
  return {
    protocol: kind.protocol,
    servers,
    clients,
    config,
    off: [],
    seed,
    disks: {},
    plan,
    network: DEFAULT_NETWORK,
  };
}

/** The schedule after a prelude, such as a change of membership, that has `millis` to finish. */
function withPrelude(scenario: Scenario, prelude: string, millis: number): Scenario {
  const delayed = scenario.plan.map(([at, choice]): Planned => [at + millis, choice]);
  return { ...scenario, plan: [...parsePlan(prelude), ...delayed] };
}

/**
 * Adds or removes a server before the faults or while they begin, or leaves one spare. `setting` is the setting that
 * lists the initial members.
 */
export function withMembershipChange(scenario: Scenario, setting: string): Scenario {
  const draws = new Draws(-scenario.seed);
  const node = draws.pick(scenario.servers);
  const config = { ...scenario.config, [setting]: scenario.servers.filter((other) => other !== node).join() };
  const change = draws.pick(['add', 'add', 'remove', 'remove', null]);
  if (change === null) return { ...scenario, config };
  return withPrelude(change === 'add' ? { ...scenario, config } : scenario, `600ms request c2 ${change} ${node}`, 600);
}

/** Restarts one server with an empty or an older disk, at a random point of the schedule. */
export function withReplacedDisk(scenario: Scenario): Scenario {
  const draws = new Draws(-scenario.seed);
  const [node, disk] = [draws.pick(scenario.servers), draws.pick(['empty', 'backup'] as const)];
  const at = draws.pick(scenario.plan)[0] + 100;
  const faults: readonly Planned[] = [
    [draws.below(at), { type: 'backup', node }],
    [at, { type: 'crash', node }],
    [at + 5, { type: 'restart', node, disk }],
  ];
  return { ...scenario, plan: [...scenario.plan, ...faults].toSorted(([a], [b]) => a - b) };
}

/** `count` variations of each built-in scenario, with up to three further faults and repairs at random times. */
export function disturbedScenarios(presets: readonly ScenarioPreset[], count: number): readonly Scenario[] {
  return presets.flatMap(({ scenario, until }, index) =>
    Array.from({ length: count }, (_, variation) => {
      const seed = index * count + variation + 1;
      const draws = new Draws(seed);
      const { servers, clients } = scenario;
      const stopped = new Map<NodeId, 'restart' | 'resume'>();
      const times = Array.from({ length: 1 + draws.below(3) }, () => 1 + draws.below(until)).toSorted((a, b) => a - b);
      const faults = times.map((at, i): Planned => {
        const fault = drawFault(draws, servers, draws.pick(servers), stopped, i > 0);
        if (fault.type !== 'partition') return [at, fault];
        const exists = (node: NodeId) => servers.includes(node) || clients.includes(node);
        return [at, { ...fault, groups: fault.groups.map((group) => group.filter(exists)) }];
      });
      return { ...scenario, seed, plan: [...scenario.plan, ...faults].toSorted(([a], [b]) => a - b) };
    }),
  );
}

/** `stopped` holds what brings each crashed or paused server back, and is updated. */
function drawFault(
  draws: Draws,
  servers: readonly NodeId[],
  victim: NodeId,
  stopped: Map<NodeId, 'restart' | 'resume'>,
  mayRepair: boolean,
): Choice {
  const revive = (node: NodeId): Choice => {
    const type = stopped.get(node)!;
    stopped.delete(node);
    return { type, node };
  };
  const kind = draws.pick(['crash', 'crash', 'pause', 'partition', 'cut', 'repair', 'repair'] as const);
  if (kind === 'repair' && mayRepair)
    return stopped.size > 0 && draws.chance(0.7) ? revive(draws.pick([...stopped.keys()])) : { type: 'heal' };
  if (kind === 'partition' || kind === 'repair') {
    const side = servers.filter((node) => node === victim || draws.chance(0.3)).slice(0, servers.length - 1);
    const rest = servers.filter((node) => !side.includes(node));
    return {
      type: 'partition',
      groups: draws.chance(0.3)
        ? [
            [...side, 'c1'],
            [...rest, 'c2'],
          ]
        : [side, rest],
    };
  }
  if (kind === 'cut') return { type: 'cut', links: [`${victim}>${draws.pick(servers.filter((n) => n !== victim))}`] };
  if (stopped.has(victim)) return revive(victim);
  stopped.set(victim, kind === 'crash' ? 'restart' : 'resume');
  return { type: kind, node: victim };
}
