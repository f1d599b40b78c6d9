/**
 * A membership command takes effect at most once, and not after its client has received the outcome. Clients retry these
 * commands even without a session.
 */
import type { Effect, NodeId, OpId } from '#model/protocol.ts';
import { isAdmin } from '#protocols/shared/client/node/members.ts';

export interface MembershipChanges {
  /** For each command, the position at which it took effect, or else whether its client has received the outcome. */
  readonly ops: { readonly [op: OpId]: number | 'pending' | 'finished' };
  /** The latest command that should not have taken effect. `first` is null if it had finished without any effect. */
  readonly repeated: Readonly<{ client: NodeId; seq: number; first: number | null; again: number }> | null;
}

export const NO_CHANGES: MembershipChanges = { ops: {}, repeated: null };

export function withClientEffect(changes: MembershipChanges, effect: Effect<unknown, unknown>): MembershipChanges {
  if (effect.type === 'invoke' && isAdmin(effect.command))
    return { ...changes, ops: { ...changes.ops, [effect.op]: 'pending' } };
  if (effect.type === 'reply' && effect.outcome !== 'unknown' && changes.ops[effect.op] === 'pending')
    return { ...changes, ops: { ...changes.ops, [effect.op]: 'finished' } };
  return changes;
}

/** Records that a command has changed the members at a position of the log. */
export function withChange(
  changes: MembershipChanges,
  client: NodeId,
  seq: number,
  position: number,
): MembershipChanges {
  const op = `${client}.${seq}`;
  const known = changes.ops[op];
  if (known === undefined || known === position) return changes;
  if (known === 'pending') return { ...changes, ops: { ...changes.ops, [op]: position } };
  return { ...changes, repeated: { client, seq, first: known === 'finished' ? null : known, again: position } };
}

export function hasChangedMembers({ ops }: MembershipChanges): boolean {
  return Object.values(ops).some((status) => typeof status === 'number');
}
