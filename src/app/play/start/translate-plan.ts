/**
 * A built-in plan says `crash n3` where it means the leader, and another server may lead in a cluster of another size.
 * Both runs are therefore played side by side, and two servers swap names whenever their leaders differ.
 */
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { leaderOf } from '#kernel/plan.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId, Protocol } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { renameLine } from './cluster-size.ts';
import { actorsIn, regroup } from './regroup.ts';
import { keepValidLines } from './resize.ts';

/** The page waits for the translation, so the names no longer change after this many events. */
const MAX_EVENTS = 5_000;

/** Returns the plan of `original` for the servers of `resized`, without the lines for which there are too few of them. */
export function translatePlan(plugin: ProtocolPlugin, original: Scenario, resized: Scenario): Scenario['plan'] {
  const { protocol } = plugin;
  const names = new Map([...original.servers, ...resized.servers].map((id) => [id, id]));
  const named = new Set(actorsIn(original));
  const exists = (id: NodeId): boolean => resized.servers.includes(names.get(id)!);
  let [before, after] = [initialWorld(protocol, original), initialWorld(protocol, resized)];
  let hasFollowers = false;
  let plan: Scenario['plan'] = [];
  for (const [index, [at, choice]] of original.plan.entries()) {
    before = playUntil(protocol, { ...original, plan: original.plan.slice(0, index) }, before, at);
    after = playUntil(protocol, { ...resized, plan }, after, at);
    const [oldLeader, leader] = [leaderOf(protocol, before), leaderOf(protocol, after)];
    if (oldLeader !== null && leader !== null) {
      swapNames(names, oldLeader, leader);
      named.add(oldLeader);
      hasFollowers = true;
    }
    // A server that was removed hands its part to one that has none. Without a leader, only requests can be moved.
    for (const id of hasFollowers || choice.type === 'request' ? nodesOf(choice) : []) {
      const spare = original.servers.find((other) => !named.has(other) && exists(other));
      if (names.has(id) && named.has(id) && !exists(id) && spare !== undefined) swapNames(names, id, names.get(spare)!);
    }
    const remaining = new Map([...names].map(([id, name]) => [id, exists(id) ? name : undefined]));
    const rename = (ids: readonly NodeId[]): readonly NodeId[] => ids.flatMap((id) => remaining.get(id) ?? []);
    const { servers } = resized;
    const cluster = { servers, added: rename(servers.slice(original.servers.length)), actors: rename([...named]) };
    const lines = renameLine([at, choice], remaining).flatMap((line) => regroup(original, index, line, cluster));
    plan = keepValidLines(plugin, resized, [...plan, ...lines]);
  }
  return plan;
}

/** Gives `id` this name. The server that had it gets the one that `id` had. */
function swapNames(names: Map<NodeId, NodeId>, id: NodeId, name: NodeId): void {
  const holder = [...names.keys()].find((other) => names.get(other) === name);
  if (holder !== undefined && names.has(id)) names.set(holder, names.get(id)!).set(id, name);
}

/** Plays the scenario's whole plan, and every other event before `time`. */
function playUntil(protocol: Protocol, scenario: Scenario, start: World, time: Millis): World {
  const schedule = clockScheduler(scenario);
  let world = start;
  for (let next = schedule(world); next !== null && world.seq < MAX_EVENTS; next = schedule(world)) {
    if (next[0] >= time && world.planned === scenario.plan.length) break;
    ({ world } = apply(protocol, scenario, world, next[1], next[0]));
  }
  return world;
}
