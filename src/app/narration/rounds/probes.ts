/** A probe is a read with which traffic looks for a working server, or for the version that it is about to replace. */
import { keyValueAccesses } from '#model/story/accesses.ts';
import { isTrafficRequest } from '#model/clients.ts';
import type { OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { Beat } from './beats.ts';

/** Servers can still be working on a probe after its client has given up. */
const MOST_REMEMBERED = 50;

/** Adds the probe that begins in this event, if there is one. */
export function withProbeIn(moment: Moment, probes: readonly OpId[]): readonly OpId[] {
  const call = isTrafficRequest(moment) ? moment.effects.find((effect) => effect.type === 'invoke') : undefined;
  if (call === undefined || keyValueAccesses(call.command, undefined).length > 0) return probes;
  return [...probes, call.op].slice(-MOST_REMEMBERED);
}

/** A note names its request by the operation, by a transaction such as `c1.3/2`, or by the client that sent it last. */
export function markProbe(beat: Beat, probes: readonly OpId[]): Beat {
  const { node, params, line, isDecisive, scene } = beat;
  if (probes.length === 0 || line.isConsequence || isDecisive) return beat;
  const { op, tid, client, asker } = params as Partial<Record<string, string>>;
  const sender = client ?? asker ?? node;
  const { operations } = (scene.world.nodes[sender]?.durable ?? {}) as { readonly operations?: number };
  const request = op ?? tid?.split('/')[0] ?? `${sender}.${operations}`;
  return probes.includes(request) ? { ...beat, isProbe: true } : beat;
}
