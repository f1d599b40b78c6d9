/** Tells whether the current code changes a run. */
import { canonical } from '#base/fingerprint.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { withUncorrected } from '#model/corrections.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Effect, Millis } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import type { FormerCode } from './current-code.ts';

/** Compares what happened, but not what the nodes keep in memory and on disk. */
export function isSameEvent(one: Moment, other: Moment): boolean {
  return describe(one) === describe(other);
}

function describe({ node, packet, effects, losses, refused, world }: Moment): string {
  const threw = node !== null && world.nodes[node]!.error !== null;
  const lost = losses.map((loss) => loss.packet.id);
  const event = [node, packet?.id, effects.map(withoutState), lost, refused, threw];
  return canonical([world.now, world.prng, world.links, event]);
}

function withoutState(effect: Effect<unknown, unknown>): unknown {
  if (effect.type === 'note') return effect.note;
  return effect.type === 'persist' || effect.type === 'write' || effect.type === 'fact' ? effect.type : effect;
}

/** The comparison runs everything twice more, so it gives up after this many equal events. */
const MAX_COMPARED_EVENTS = 20_000;

/**
 * Returns whether `scenario`, which is a file's own or a variant of it, would have run differently with the file's former
 * code. It yields after each event.
 */
export function* comparingWithFormerCode(
  { protocol }: ProtocolPlugin,
  former: FormerCode,
  scenario: Scenario,
  until: Millis,
  events: number = MAX_COMPARED_EVENTS,
): Generator<void, boolean> {
  const laterRules = former.scenario.off.filter((id) => !former.current.off.includes(id));
  const hasOwnPlan = printPlan(scenario.plan) === printPlan(former.current.plan);
  const { plan, stopped = [] } = hasOwnPlan ? former.scenario : scenario;
  const { uncorrected } = former.scenario;
  if (uncorrected === undefined && printPlan(plan) === printPlan(scenario.plan)) return false;
  const old = withUncorrected({ ...scenario, off: [...scenario.off, ...laterRules], plan, stopped }, uncorrected);
  const run = (one: Scenario) =>
    play(protocol, one, clockSchedulerUntil(one, until), Math.min(events, MAX_COMPARED_EVENTS));
  const before = run(old);
  for (const moment of run(scenario)) {
    const next = before.next();
    if (next.done === true || !isSameEvent(moment, next.value)) return true;
    yield;
  }
  return before.next().done !== true;
}
