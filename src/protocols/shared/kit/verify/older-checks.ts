/** The parts that several protocols' `olderChecks` have in common. */
import type { Missed } from '#model/older-checks.ts';
import type { Property } from '#model/property.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { isInterference } from '#protocols/shared/kit/interference.ts';
import { isFaultFree, type FaultFreeSince } from './premises.ts';

/** Data and responses were not compared with a reference store. */
export const isWrongValue: Missed = (params) => 'expected' in params;

/** The check of a property that did not look at the responses to clients. */
export function withoutResponses<S, M extends { readonly type: string }, D, G>(property: Property<S, M, D, G>) {
  const check: typeof property.check = (moment, was, observed) => {
    const effects = moment.effects.filter((one) => one.type !== 'send' || one.message.type !== 'ClientReply');
    return property.check({ ...moment, effects }, was, observed);
  };
  return { check };
}

/** Deadlines ran only while the clients too had no faults, and no message took longer than `prompt`. */
export function withOlderPremise(prompt: Millis, drift: number) {
  return <G extends { readonly faultFreeSince: FaultFreeSince }>(observed: G, before: G, moment: Moment): G => {
    const { choice, losses, node, world } = moment;
    const isDisturbed = losses.length > 0 || isInterference(choice) || world.nodes[node ?? '']?.error != null;
    const faultFreeSince = !isDisturbed ? before.faultFreeSince : isFaultFree(world, prompt, drift) ? world.now : null;
    return { ...observed, faultFreeSince };
  };
}

/** Without sessions, any duplication in the scenario ended the guarantee for the whole run. */
export function duplicatesWithoutSessions({ config, network, plan }: Scenario): boolean {
  const hasDuplicates = plan.some(([, { type }]) => type === 'duplicate' || type === 'duplication');
  return config['sessions'] === false && (network.duplicate > 0 || hasDuplicates);
}
