/** Delivers an old datagram, for the first time or again. It prefers those that make the receiver do something rare. */
import { typeOfMessage } from '#checks/fuzz/packet-lines.ts';
import { clockReading } from '#kernel/clock.ts';
import { answerOrError } from '#kernel/answer.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Packet } from '#model/world.ts';
import { pickServer, type Search } from './search.ts';
import type { Walk } from './walk.ts';

const MAX_WEIGHT = 1_000_000;

/** The datagram is one that `node` sent or was sent. */
export function deliverLate(search: Search, walk: Walk, node: NodeId = pickServer(search, walk)): void {
  const { rng } = search;
  if (!walk.cluster.faults.includes('late-message')) return;
  walk.catchUp();
  let chosen: Packet | null = null;
  let total = 0;
  for (const packet of drawCandidates(search, walk, node)) {
    const weight = weigh(search, walk, packet, true);
    total += weight;
    if (weight > 0 && rng.below(total) < weight) chosen = packet;
  }
  // The responses often follow at once, even over a held link.
  while (chosen !== null) {
    const again = walk.world.packets.includes(chosen) ? undefined : chosen;
    if (!walk.act({ type: 'deliver', packet: chosen.id }, again)) return;
    const sent = walk.world.packets.filter(({ seq }) => seq === walk.world.seq);
    walk.catchUp();
    const responses = sent.filter((packet) => walk.world.packets.includes(packet));
    chosen = responses.length === 0 || rng.once(3) ? null : rng.pick(responses);
  }
}

/** One datagram of each type and direction, so that heartbeats do not crowd out the others. */
function drawCandidates({ rng }: Search, { world, arrived }: Walk, node: NodeId): readonly Packet[] {
  const groups = new Map<string, Packet[]>();
  for (const packet of [...world.packets, ...arrived.slice(-rng.pick([30, 300, 3_000]))]) {
    if (packet.channel !== undefined || (packet.to !== node && packet.from !== node)) continue;
    const key = `${packet.to === node} ${typeOfMessage(packet.message)}`;
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(packet);
  }
  return [...groups.values()].map((group) => rng.pick(group));
}

/** Steps are pure, so a message and its response can be tried without delivering them. One that is ignored weighs nothing. */
function weigh(
  search: Search,
  walk: Walk,
  { from, to, message }: Pick<Packet, 'from' | 'to' | 'message'>,
  withResponse: boolean,
): number {
  const { world, cluster, time } = walk;
  const receiver = world.nodes[to];
  if (receiver?.status !== 'up') return 0;
  const input = { type: 'message', from, message, clock: clockReading(receiver.clock, time) } as const;
  const answer = answerOrError(() => cluster.plugin.protocol.step(receiver.state, input));
  if ('error' in answer) return MAX_WEIGHT;
  const [, effects] = answer.step;
  if (effects.every(({ type }) => type === 'note')) return 0;
  const { uses } = search.kindOf(walk, world, to, typeOfMessage(message), effects);
  // An old message that still changes a disk is suspicious, however common its step is.
  const writes = effects.some(({ type }) => type === 'persist' || type === 'write');
  const own = Math.ceil(MAX_WEIGHT / (3 + (writes ? Math.min(uses, 3) : uses)));
  const response = withResponse ? effects.find((effect) => effect.type === 'send' && effect.to === from) : undefined;
  if (response?.type !== 'send') return own;
  return Math.max(own, weigh(search, walk, { from: to, to: from, message: response.message }, false));
}
