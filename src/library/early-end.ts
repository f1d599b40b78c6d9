/**
 * Looks past the default end of a run, to warn if it ends before its answer. Callers use it only if the user has typed a
 * plan or a setting, and no end. It needs no narration, which the library cannot load synchronously.
 */
import { play } from '#kernel/replay.ts';
import { clockScheduler, clockSchedulerUntil } from '#kernel/schedule.ts';
import { longestChosenTime } from '#model/changed-settings.ts';
import { hasWorkload } from '#model/clients.ts';
import { endsSoonAfterPlan } from '#model/plan-lines.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS, type World } from '#model/world.ts';
import { strings } from './input.ts';
import type { Operation } from './types.ts';

/** How many further events are simulated for a response, and for an election. */
const RESPONSE_EVENTS = 20_000;
const ELECTION_EVENTS = 3_000;

export interface EndedRun {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly until: Millis;
  readonly world: World;
  readonly operations: readonly Operation[];
}

/** Whether it is worth looking ahead. A run that a violation or the limit on events has ended cannot be longer. */
export function mayEndEarly(run: EndedRun): boolean {
  const { plugin, scenario, until, world } = run;
  if (world.seq >= LIMITS.moments || clockSchedulerUntil(scenario, until)(world) !== null) return false;
  return (
    awaitedOperations(run).length > 0 || endsSoonAfterPlan(scenario, until) || longestChosenTime(plugin, scenario) > 0
  );
}

/** Names the last response or the election that comes after the end, if any. `option` is the one that sets the end. */
export function describeEarlyEnd(run: EndedRun, option: string): string | null {
  const { plugin, scenario, until, world: end } = run;
  const awaited = new Map(awaitedOperations(run).map((operation) => [operation.op, operation]));
  // Random loss deposes every leader sooner or later.
  const awaitsElection = end.network.loss === 0;
  const length = end.seq + (awaited.size > 0 ? RESPONSE_EVENTS : ELECTION_EVENTS);
  let missed: string | null = null;
  for (const { effects, node, world } of play(plugin.protocol, scenario, clockScheduler(scenario), length, end)) {
    for (const effect of effects) {
      if (effect.type === 'fact' && effect.fact.type === 'leads' && awaitsElection)
        missed = strings.earlyEnd.election(node!, world.now);
      if (effect.type === 'reply' && awaited.has(effect.op)) {
        const { client, command } = awaited.get(effect.op)!;
        missed = strings.earlyEnd.response(client, command, effect.outcome, world.now);
        awaited.delete(effect.op);
      }
    }
    if (awaited.size === 0 && missed !== null) break;
    if (world.seq < length) continue;
    const [pending] = awaited.values();
    if (pending !== undefined) missed = strings.earlyEnd.pending(pending.client, pending.command);
  }
  return missed === null ? null : strings.earlyEnd.warning(until, missed, option);
}

/** The pending operations of running clients, except those that traffic or a load has begun since the plan's last line. */
function awaitedOperations({ plugin, scenario, world, operations }: EndedRun): readonly Operation[] {
  const lastLine = scenario.plan.at(-1)?.[0] ?? 0;
  return operations.filter(({ client, invoked, returned }) => {
    const isGenerated = plugin.measurable !== undefined || hasWorkload(world, client);
    return returned === null && world.nodes[client]!.status === 'up' && (invoked <= lastLine || !isGenerated);
  });
}
