/** Runs the subject `balancer` with all properties checked, and keeps its notes and the outcomes of its requests. */
import { checkMoment, initialCheckState, type CheckState } from '#checks/properties.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler, type Scheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { LoadClaims } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { parse, parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import balancerPlugin from '#protocols/balancer/index.ts';
import { nodesFor } from '#protocols/balancer/node/settings.ts';
import type { ServerNoteParams } from '#protocols/balancer/node/state.ts';
import type { WorkNoteParams } from '#protocols/shared/load/node/work-state.ts';
import type { ProxyNoteParams } from '#protocols/shared/proxy/node/notes.ts';
import { errorsIn } from '#testing/runs/run-and-check.ts';

type Notes = ProxyNoteParams & ServerNoteParams & WorkNoteParams;
type Stamped<T> = T & { readonly node: NodeId; readonly time: Millis };

/** One client, and messages that take 1 ms. */
export function balancerScenario(config: Scenario['config'], plan = '', parts: Partial<Scenario> = {}): Scenario {
  const network = { latency: [1, 1], loss: 0, duplicate: 0, reorder: true } as const;
  const nodes = { servers: nodesFor(config), clients: ['c1'] };
  return {
    protocol: 'balancer',
    ...nodes,
    config,
    off: [],
    seed: 1,
    network,
    plan: parsePlan(plan),
    disks: {},
    ...parts,
  };
}

export class BalancerRun {
  readonly scenario: Scenario;
  readonly ended: Stamped<LoadClaims['request-ended']>[] = [];
  world: World;
  checks: CheckState;
  /** It can be later than the latest event. */
  now: Millis = 0;
  private readonly plugin: ProtocolPlugin;
  private readonly scheduler: Scheduler;
  private readonly noted = new Map<string, Stamped<object>[]>();

  constructor(scenario: Scenario, plugin = balancerPlugin) {
    this.scenario = scenario;
    this.plugin = plugin;
    this.world = initialWorld(plugin.protocol, scenario);
    this.checks = initialCheckState(plugin, scenario);
    this.scheduler = clockScheduler(scenario);
    this.runUntil(0);
  }

  /** Throws if a node throws, or if a line of the plan is impossible. */
  private step(choice: Choice, at: Millis): Moment {
    const moment = apply(this.plugin.protocol, this.scenario, this.world, choice, at);
    const { node, effects, world, refused } = moment;
    if (refused !== null || (node !== null && world.nodes[node]!.error !== null))
      throw new Error(JSON.stringify(refused ?? errorsIn(world)));
    this.checks = checkMoment(this.plugin, this.checks, moment, this.world);
    [this.world, this.now] = [world, world.now];
    const stamp = { node: node!, time: world.now };
    for (const effect of effects) {
      if (effect.type === 'note') this.notes(effect.note as keyof Notes).push({ ...effect.with, ...stamp } as never);
      if (effect.type === 'fact' && effect.fact.type === 'claims' && effect.fact.claim === 'request-ended')
        this.ended.push({ ...(effect.fact.with as LoadClaims['request-ended']), ...stamp });
    }
    return moment;
  }

  /** Carries out a line of a plan now. */
  act(line: string): void {
    this.step(parse(line), this.now);
  }

  /** Stops early after an event for which `stop` returns true. */
  runUntil(until: Millis, stop: (moment: Moment) => boolean = () => false): this {
    for (let next = this.scheduler(this.world); next !== null && next[0] <= until; next = this.scheduler(this.world))
      if (stop(this.step(next[1], next[0]))) return this;
    this.now = until;
    return this;
  }

  notes<N extends keyof Notes>(note: N): Stamped<Notes[N]>[] {
    if (!this.noted.has(note)) this.noted.set(note, []);
    return this.noted.get(note) as Stamped<Notes[N]>[];
  }

  get violated(): readonly string[] {
    return this.checks.violated.map(({ property }) => property);
  }

  /** Each property that failed without being guaranteed, with the reason. */
  get excused(): readonly string[] {
    return this.checks.excused.map(({ property, exemption }) => `${property} ${exemption.kind}`);
  }

  /** The picked servers in order. */
  picks(from = 0, to = Infinity): readonly NodeId[] {
    return this.notes('picks-server').flatMap(({ server, time }) => (time >= from && time < to ? [server] : []));
  }

  shareOf(server: NodeId, from = 0, to = Infinity): number {
    const picks = this.picks(from, to);
    return picks.filter((one) => one === server).length / picks.length;
  }

  /** The share of the requests that ended successfully. */
  successSince(from: Millis): number {
    const ended = this.ended.filter(({ time }) => time >= from);
    return ended.filter(({ outcome }) => outcome === 'ok').length / ended.length;
  }

  percentile(share: number): Millis {
    const latencies = this.ended.map(({ latency }) => latency).toSorted((a, b) => a - b);
    return latencies[Math.ceil(share * latencies.length) - 1]!;
  }
}

export function runBalancer(config: Scenario['config'], plan: string, until: Millis, parts: Partial<Scenario> = {}) {
  return new BalancerRun(balancerScenario(config, plan, parts)).runUntil(until);
}
