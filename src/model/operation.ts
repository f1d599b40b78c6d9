/** A client's request, from its call to its return. */
import type { Millis, NodeId, OpId, Outcome, Plain } from './protocol.ts';
import type { Moment } from './world.ts';

export interface Operation {
  readonly op: OpId;
  readonly client: NodeId;
  readonly command: Plain;
  readonly invoked: { readonly seq: number; readonly at: Millis };
  /** Null while the operation is pending. */
  readonly returned: {
    readonly seq: number;
    readonly at: Millis;
    readonly outcome: Outcome;
    readonly result: Plain;
  } | null;
}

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

/** The client and the number of an id such as `c1.2`. A client's name can have dots of its own. */
export function splitOperationId(id: OpId): readonly [client: NodeId, number: number] {
  const dot = id.lastIndexOf('.');
  return [id.slice(0, dot), Number(id.slice(dot + 1))];
}
