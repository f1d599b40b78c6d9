/** The replies to clients that the properties have to check in an event. */
import { ruleOn } from '#protocols/ring/node/rules.ts';
import { hasForgottenVersions } from './causal-history.ts';
import type { RingObserved } from './observer.ts';
import { memoryOf, type RingMoment } from './records.ts';

/** The writes that a server acknowledges to their clients in this event. Without tombstones, a delete has no copies. */
export function acknowledgedWrites(
  { effects, node, packet, world }: RingMoment,
  { writing }: RingObserved,
): RingObserved['writing'] {
  // A server that relays a reply acknowledges nothing itself.
  if (packet?.message.type === 'ClientReply') return [];
  return effects.flatMap((effect) => {
    if (effect.type !== 'send' || effect.message.type !== 'ClientReply' || effect.message.status !== 'ok') return [];
    const op = `${effect.message.client ?? effect.to}.${effect.message.seq}`;
    const env = memoryOf(world.nodes[node!])?.env;
    const hasTombstones = env !== undefined && ruleOn(env, 'tombstones');
    return writing.filter((write) => write.op === op && (write.value !== null || hasTombstones));
  });
}

/** The keys of the writes whose clients receive the acknowledgement in this event. */
export function keysJustWritten({ effects, packet }: RingMoment, { writing }: RingObserved): readonly string[] {
  if (packet?.message.type !== 'ClientReply') return [];
  const reply = effects.find((effect) => effect.type === 'reply');
  return reply?.outcome === 'ok' ? writing.filter(({ op }) => op === reply.op).map(({ key }) => key) : [];
}

/** Returns the read that just completed, unless some of its key's versions have been forgotten. */
export function rememberedRead(observed: RingObserved): RingObserved['delivered'] {
  const { delivered } = observed;
  return delivered === null || hasForgottenVersions(observed, delivered.key) ? null : delivered;
}

/** Returns the read that just completed, without the missed writes that have an excuse. */
export function promisedRead({ delivered }: RingObserved): RingObserved['delivered'] {
  if (delivered === null) return null;
  const { missed, excuses } = delivered;
  return missed.length === 0 ? delivered : { ...delivered, missed: missed.filter(({ id }) => excuses[id] == null) };
}
