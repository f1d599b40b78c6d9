/** A client's request, from its call to its return. */
import type { Millis, NodeId, OpId, Outcome, Plain } from './protocol.ts';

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

/** The client and the number of an id such as `c1.2`. A client's name can have dots of its own. */
export function splitOperationId(id: OpId): readonly [client: NodeId, number: number] {
  const dot = id.lastIndexOf('.');
  return [id.slice(0, dot), Number(id.slice(dot + 1))];
}
