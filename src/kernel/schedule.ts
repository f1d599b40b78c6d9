/**
 * Who decides what happens next: a clock, or a script. Both are one function from a world to a choice and the virtual time
 * at which it is made, or null when nothing can happen.
 */
import type { Choice } from '#model/choice.ts';
import type { Millis, NodeId, Protocol } from '#model/protocol.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import type { NodeRecord, Packet, Timer, World } from '#model/world.ts';
import { willArrive } from './network.ts';
import { refusal, hasNeverRun } from './permits.ts';

export type Next = readonly [at: Millis, choice: Choice];
export type Scheduler = (world: World) => Next | null;

/** The world as it would pass on a clock: nodes start, then whatever is due the soonest; the plan goes first at its time. */
export function clockScheduler(scenario: Scenario): Scheduler {
  const known: NextTimer[] = [];
  return (world) => {
    const plan = planned(scenario, world);
    const packet = firstToArrive(world, plan === null ? Infinity : plan[0]);
    const own = firstToAct(world, known, packet?.due ?? (plan === null ? Infinity : plan[0]));
    if (own !== null) return own;
    return packet === null ? plan : [packet.due, { type: 'deliver', packet: packet.id }];
  };
}

/** The same up to a virtual time, included. */
export function clockSchedulerUntil(scenario: Scenario, until: Millis): Scheduler {
  const clock = clockScheduler(scenario);
  return (world) => {
    const next = clock(world);
    return next !== null && Math.max(next[0], world.now) <= until ? next : null;
  };
}

/** The packet that arrives the soonest, before `limit`; of several the one sent first. */
function firstToArrive(world: World, limit: Millis): Packet | null {
  let first: Packet | null = null;
  for (const packet of world.packets) {
    if (
      packet.due >= (first === null ? limit : first.due) ||
      world.nodes[packet.to]?.status === 'paused' ||
      !willArrive(world, packet)
    )
      continue;
    first = packet;
  }
  return first;
}

/** Of a node's timers the one that fires the soonest; of several the first. `timer` null: none runs. */
interface NextTimer {
  readonly timers: NodeRecord['timers'];
  readonly name: string;
  readonly timer: Timer | null;
}

function nextTimerOf(timers: NodeRecord['timers']): NextTimer {
  let name = '';
  let timer: Timer | null = null;
  for (const other in timers) {
    if (timer !== null && timers[other]!.due >= timer.due) continue;
    name = other;
    timer = timers[other]!;
  }
  return { timers, name, timer };
}

/**
 * A node that has never run starts at once. Else the timer that fires the soonest, before `limit`; of several the first by
 * node. `known`: by the place of a node, what was found the last time; a moment changes the timers of one node at most.
 */
function firstToAct({ nodes, now }: World, known: NextTimer[], limit: Millis): Next | null {
  let soonest = limit;
  let first: NodeId | null = null;
  let name = '';
  let place = -1;
  for (const node in nodes) {
    const record = nodes[node]!;
    place += 1;
    if (hasNeverRun(record)) return [now, { type: 'restart', node }];
    if (known[place]?.timers !== record.timers) known[place] = nextTimerOf(record.timers);
    const next = known[place]!;
    if (record.status !== 'up' || next.timer === null || next.timer.due >= soonest) continue;
    soonest = next.timer.due;
    first = node;
    name = next.name;
  }
  return first === null ? null : [soonest, { type: 'fire', node: first, timer: name }];
}

function planned(scenario: Scenario, world: World): Next | null {
  const line = scenario.plan[world.planned];
  return line === undefined ? null : [line[0], { type: 'plan' }];
}

/** What the script says at its places, and elsewhere another scheduler. */
export function scriptScheduler(script: readonly Scripted[], otherwise: Scheduler): Scheduler {
  const lines = new Map(script.map(([seq, at, choice]) => [seq, [at, choice] as const]));
  return (world) => lines.get(world.seq) ?? otherwise(world);
}

/** As the script says where the world permits it, for a run with other rules: it may be another world there. */
export function permittedScript(
  protocol: Pick<Protocol, 'operates' | 'attached'>,
  scenario: Scenario,
  script: readonly Scripted[],
): Scheduler {
  const clock = clockScheduler(scenario);
  const lines = new Map(script.map(([seq, at, choice]) => [seq, [at, choice] as const]));
  return (world) => {
    const line = lines.get(world.seq);
    return line !== undefined && refusal(scenario, world, line[1], protocol) === null ? line : clock(world);
  };
}
