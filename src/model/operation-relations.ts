/** Which servers an operation reached, and whether two operations overlap. */
import type { NodeId } from './protocol.ts';
import type { Moment } from './world.ts';
import type { Operation } from './operation.ts';

/** The servers that the client contacted, in order. */
export function serversAsked({ client, invoked, returned }: Operation, moments: readonly Moment[]): readonly NodeId[] {
  const effects = moments.slice(invoked.seq, returned?.seq).flatMap((one) => (one.node === client ? one.effects : []));
  return [...new Set(effects.flatMap((effect) => (effect.type === 'send' ? [effect.to] : [])))];
}

/** The server that responded, or else the only one that the client contacted. */
export function serverOf(operation: Operation, moments: readonly Moment[]): NodeId | null {
  const response = operation.returned && moments[operation.returned.seq]?.packet;
  if (response != null) return response.from;
  const asked = serversAsked(operation, moments);
  return asked.length === 1 ? asked[0]! : null;
}

export function areConcurrent(a: Operation, b: Operation): boolean {
  return a.invoked.seq < (b.returned?.seq ?? Infinity) && b.invoked.seq < (a.returned?.seq ?? Infinity);
}
