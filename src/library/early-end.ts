/**
 * Extends the default end of a run to its answer. Callers use it only if the user has typed a plan or a setting, and no
 * end. It needs no narration, which the library cannot load synchronously.
 */
import { play } from '#kernel/replay.ts';
import { clockScheduler, clockSchedulerUntil, scriptScheduler } from '#kernel/schedule.ts';
import { longestChosenTime } from '#model/changed-settings.ts';
import { hasWorkload } from '#model/clients.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import { LIMITS, type Moment, type World } from '#model/world.ts';
import { strings } from './input.ts';

/** How many further events are simulated for a response, and for an election. */
const RESPONSE_EVENTS = 20_000;
const ELECTION_EVENTS = 3_000;

export interface OpenEnd {
  readonly until: Millis;
  /** Names a request that is still pending far beyond the end. */
  readonly warning: string | null;
}

/**
 * Goes on from `usual` to the last response, or else to an election. `option` is the one that sets the end. The result's
 * `events` counts those up to `usual`.
 */
export function findOpenEnd(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  usual: Millis,
  option: string,
  script: readonly Scripted[] = [],
): OpenEnd & { readonly events: number } {
  const requests = new AwaitedRequests(plugin, scenario);
  let end!: World;
  const scheduler = scriptScheduler(script, clockSchedulerUntil(scenario, usual));
  for (const moment of play(plugin.protocol, scenario, scheduler, LIMITS.moments)) {
    requests.add(moment);
    end = moment.world;
  }
  const events = end.seq;
  const isWaiting = (world: World): boolean => requests.first(world) !== undefined || world.postponed !== undefined;
  if (!isWaiting(end) && longestChosenTime(plugin, scenario) === 0) return { until: usual, warning: null, events };
  // Random loss deposes every leader sooner or later.
  let awaitsElection = end.network.loss === 0;
  const length = Math.min(LIMITS.moments, end.seq + (isWaiting(end) ? RESPONSE_EVENTS : ELECTION_EVENTS));
  let until = usual;
  for (const moment of play(plugin.protocol, scenario, clockScheduler(scenario), length, end)) {
    const isElection = moment.effects.some((effect) => effect.type === 'fact' && effect.fact.type === 'leads');
    if (requests.add(moment) || (isElection && awaitsElection)) until = moment.world.now;
    awaitsElection &&= !isElection;
    end = moment.world;
    if (until > usual && !isWaiting(end)) break;
  }
  const client = end.seq === length && length < LIMITS.moments ? requests.first(end) : undefined;
  return { until, warning: client === undefined ? null : strings.earlyEnd.pending(until, client, option), events };
}

/** The pending operations, except those that traffic or a load has begun since the plan's last line. */
class AwaitedRequests {
  private readonly clients = new Map<OpId, NodeId>();
  private readonly lastLine: Millis;
  private readonly isUnderLoad: boolean;

  constructor({ measurable }: ProtocolPlugin, { plan }: Scenario) {
    this.lastLine = plan.at(-1)?.[0] ?? 0;
    this.isUnderLoad = measurable !== undefined;
  }

  /** Returns true if the event ends one of them. */
  add({ effects, node, world, choice }: Moment): boolean {
    let hasEnded = false;
    if (choice?.type === 'crash')
      for (const [op, client] of this.clients) if (client === choice.node) this.clients.delete(op);
    for (const effect of effects) {
      if (effect.type === 'reply') hasEnded = this.clients.delete(effect.op) || hasEnded;
      if (effect.type === 'invoke' && (world.now <= this.lastLine || !(this.isUnderLoad || hasWorkload(world, node!))))
        this.clients.set(effect.op, node!);
    }
    return hasEnded;
  }

  /** The first running client that has one. */
  first({ nodes }: World): NodeId | undefined {
    return [...this.clients.values()].find((client) => nodes[client]!.status === 'up');
  }
}
