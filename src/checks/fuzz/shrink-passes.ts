/**
 * Shrinking passes. Each yields a series of proposals and learns which are accepted, and `now` returns the current best
 * run. A proposal need not be valid, because every one is played and checked.
 */
import { play } from '#kernel/replay.ts';
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import { isOwnPlugin } from '#model/own-tests.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario, type Scripted } from '#model/trace.ts';
import type { Network } from '#model/world.ts';
import { haveSameNodes, removableNodes, withoutNode } from './without.ts';

export interface ShrinkCase {
  readonly scenario: Scenario;
  readonly script: readonly Scripted[];
  /** The number of moments up to the violation. */
  readonly length: number;
}

export type ShrinkPass = (plugin: ProtocolPlugin, now: () => ShrinkCase) => Generator<ShrinkCase, void, boolean>;

/** Turns interrupted steps into plan lines, which keep their meaning when other lines are removed. */
function* planned(_plugin: ProtocolPlugin, now: () => ShrinkCase): ReturnType<ShrinkPass> {
  const { scenario, script, length } = now();
  if (script.length > 0)
    yield {
      scenario: replanned(scenario, [...scenario.plan, ...script.map(([, at, choice]): Planned => [at, choice])]),
      script: [],
      length,
    };
}

/**
 * Delta debugging (Zeller and Hildebrandt 2002): removes halves of the plan, then quarters, and finally single lines.
 */
function* fewerLines(_plugin: ProtocolPlugin, now: () => ShrinkCase): ReturnType<ShrinkPass> {
  for (let size = Math.ceil(now().scenario.plan.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let at = Math.max(0, now().scenario.plan.length - size); ; at -= size) {
      const from = Math.max(0, at);
      const { scenario } = now();
      if (from < scenario.plan.length)
        yield { ...now(), scenario: { ...scenario, plan: scenario.plan.toSpliced(from, size) } };
      if (at <= 0) break;
    }
  }
  for (let at = now().script.length - 1; at >= 0; at -= 1) yield { ...now(), script: now().script.toSpliced(at, 1) };
}

/** A user's file guarantees nothing for a cluster that its tests do not use, so only the usual one is tried. */
function* usualCluster(plugin: ProtocolPlugin, now: () => ShrinkCase): ReturnType<ShrinkPass> {
  const { scenario } = now();
  if (!isOwnPlugin(plugin) || plugin.description.maxDown > 0 || plugin.description.byzantine > 0) return;
  const usual = plugin.search.usual(scenario.off).servers;
  if (scenario.servers.length <= usual) return;
  const smaller = scenario.servers.slice(usual).reduce(withoutNode, scenario);
  for (const seed of [scenario.seed, 1, 2, 3]) if (yield { ...now(), scenario: { ...smaller, seed } }) return;
}

/** Removes nodes. That changes the random draws, so several seeds are tried. */
function* fewerNodes(plugin: ProtocolPlugin, now: () => ShrinkCase): ReturnType<ShrinkPass> {
  const { servers, clients, seed } = now().scenario;
  const candidates = isOwnPlugin(plugin) ? clients : [...servers, ...clients];
  for (const id of removableNodes(plugin, now().scenario, candidates).toReversed()) {
    for (const other of [seed, 1, 2, 3]) {
      const { scenario } = now();
      if (scenario.servers.length === 1 && scenario.servers[0] === id) break;
      if (yield { ...now(), scenario: { ...withoutNode(scenario, id), seed: other } }) break;
    }
  }
}

const CALM: readonly Network[] = [{ ...DEFAULT_NETWORK, latency: [10, 10] }, DEFAULT_NETWORK];

function* plainer(plugin: ProtocolPlugin, now: () => ShrinkCase): ReturnType<ShrinkPass> {
  for (const network of CALM) {
    if (yield { ...now(), scenario: { ...now().scenario, network } }) break;
  }
  const keepsNodes = (config: Scenario['config']) => haveSameNodes(plugin, config, now().scenario.config);
  if (keepsNodes({}) && (yield { ...now(), scenario: { ...now().scenario, config: {} } })) return;
  for (const key of Object.keys(now().scenario.config)) {
    const { [key]: _, ...config } = now().scenario.config;
    if (keepsNodes(config)) yield { ...now(), scenario: { ...now().scenario, config } };
  }
}

/** Moves lines earlier by closing all or part of a gap. It first tries all gaps at once. */
function* earlier(_plugin: ProtocolPlugin, now: () => ShrinkCase): ReturnType<ShrinkPass> {
  for (const share of [0.25, 0.5, 0.75])
    yield retimed(now(), ({ plan }) => plan.map(([at, choice]): Planned => [Math.round(at * share), choice]));
  for (let index = now().scenario.plan.length - 1; index >= 0; index -= 1) {
    const { plan } = now().scenario;
    const gap = plan[index]![0] - (index === 0 ? 0 : plan[index - 1]![0]);
    for (const by of new Set([gap - 1, Math.ceil(gap / 2), Math.ceil(gap / 4)])) {
      if (
        by > 0 &&
        (yield retimed(now(), (before) =>
          before.plan.map(([at, choice], place): Planned => [place < index ? at : at - by, choice]),
        ))
      )
        break;
    }
  }
}

/** Adds plan lines that fire long timers early, so that fewer periodic events happen in between. */
function* hurried(plugin: ProtocolPlugin, now: () => ShrinkCase): ReturnType<ShrinkPass> {
  // A user's protocol may rely on its timers, as a lease does, unless the test itself fires them.
  if (isOwnPlugin(plugin) && !now().scenario.plan.some(([, { type }]) => type === 'fire')) return;
  for (const { node, timer, set, due } of waits(plugin, now()).slice(0, 20)) {
    for (const at of [set + 1, Math.round((set + due) / 2)]) {
      const line: Planned = [at, { type: 'fire', node, timer }];
      const pulled = now().scenario.plan.map(([when, choice]): Planned => [
        when > at ? Math.max(at, when - (due - at)) : when,
        choice,
      ]);
      if (yield retimed(now(), () => [...pulled, line])) break;
      if (yield retimed(now(), ({ plan }) => [...plan, line])) break;
    }
  }
}

/** Replaces a steady workload with its last few requests. */
function* fewerRequests(plugin: ProtocolPlugin, now: () => ShrinkCase): ReturnType<ShrinkPass> {
  const asked = requests(plugin, now());
  for (const [at, choice] of now().scenario.plan) {
    if (choice.type !== 'request' || !choice.command.startsWith('workload')) continue;
    const own = asked.filter(([, made]) => made.type === 'request' && made.node === choice.node);
    for (const some of [
      own.slice(-1),
      own.slice(-2),
      own.slice(0, 1),
      own.slice(-3),
      own.slice(0, 3),
      own.slice(-6),
      own,
    ]) {
      const without = now().scenario.plan.filter((line) => line[0] !== at || line[1] !== choice);
      if (yield retimed(now(), () => [...without, ...some])) break;
    }
  }
}

/** Raises timer settings to a minute, so that waiting nodes produce no events. */
function* patient({ protocol }: ProtocolPlugin, now: () => ShrinkCase): ReturnType<ShrinkPass> {
  // An audit would fail merely because it does not wait that long.
  if (now().scenario.plan.some(([, { type }]) => type === 'audit')) return;
  for (const setting of protocol.settings) {
    if (setting.kind !== 'number' || setting.unit !== 'ms' || setting.value < 0) continue;
    for (const value of [setting.value * 10, setting.value * 3].filter((amount) => amount <= setting.max)) {
      if (
        yield { ...now(), scenario: { ...now().scenario, config: { ...now().scenario.config, [setting.key]: value } } }
      )
        break;
    }
  }
}

/** The same run with another seed may be shorter. */
function* otherSeeds(_plugin: ProtocolPlugin, now: () => ShrinkCase): ReturnType<ShrinkPass> {
  for (let seed = 1; seed <= 12; seed += 1) yield { ...now(), scenario: { ...now().scenario, seed } };
}

export const SHRINK_PASSES: readonly ShrinkPass[] = [
  planned,
  fewerLines,
  usualCluster,
  fewerNodes,
  plainer,
  fewerRequests,
  fewerLines,
  earlier,
  hurried,
  patient,
  otherSeeds,
];

function replanned(scenario: Scenario, plan: Scenario['plan']): Scenario {
  return { ...scenario, plan: plan.toSorted(([a], [b]) => a - b) };
}

function retimed(now: ShrinkCase, change: (scenario: Scenario) => Scenario['plan']): ShrinkCase {
  return { ...now, scenario: replanned(now.scenario, change(now.scenario)) };
}

interface Wait {
  readonly node: NodeId;
  readonly timer: string;
  readonly set: Millis;
  readonly due: Millis;
}

/** The timers that fired on their own, longest wait first. */
function waits(plugin: ProtocolPlugin, { scenario, script, length }: ShrinkCase): readonly Wait[] {
  const found: Wait[] = [];
  let world = null;
  for (const moment of play(plugin.protocol, scenario, scriptScheduler(script, clockScheduler(scenario)), length)) {
    const { choice } = moment;
    const alarm = choice?.type === 'fire' ? world?.nodes[choice.node]?.timers[choice.timer] : undefined;
    if (choice?.type === 'fire' && alarm !== undefined && alarm.due - alarm.set >= 20)
      found.push({ node: choice.node, timer: choice.timer, ...alarm });
    world = moment.world;
  }
  return found.toSorted((a, b) => b.due - b.set - (a.due - a.set));
}

/** The clients' requests, as plan lines. */
function requests(
  { protocol, commands }: ProtocolPlugin,
  { scenario, script, length }: ShrinkCase,
): readonly Planned[] {
  const asked: Planned[] = [];
  for (const { effects, node, world } of play(
    protocol,
    scenario,
    scriptScheduler(script, clockScheduler(scenario)),
    length,
  )) {
    for (const effect of effects)
      if (effect.type === 'invoke')
        asked.push([world.now, { type: 'request', node: node!, command: commands.print(effect.command) }]);
  }
  return asked;
}
