/** Follows what each join, leave or removal does to the rings on the disks. */
import type { NodeId, OpId } from '#model/protocol.ts';
import { isAdmin, isRingCommand, type AdminCommand } from '#protocols/ring/node/commands.ts';
import { statusOf, type Membership } from '#protocols/ring/node/membership.ts';
import type { Changed, RingMoment } from './records.ts';

/** A command that has changed the ring of the server `by`. `stamp` is the one that it gave to the entry of `target`. */
export interface AppliedCommand {
  readonly op: OpId;
  readonly kind: AdminCommand['op'];
  readonly target: NodeId;
  readonly by: NodeId;
  readonly stamp: number;
  /** Whether the target has adopted that entry, so that all its later entries descend from it. */
  readonly isAdopted: boolean;
  /** Whether this server's ring already included an earlier effect of the same command. */
  readonly isRepeated: boolean;
}

const MOST_COMMANDS = 40;

const stampOf = (ring: Membership, node: NodeId): number => ring[node]?.stamp ?? 0;

/** The membership command that a server receives in this event. */
function requestIn({ packet }: RingMoment): { readonly op: OpId; readonly command: AdminCommand } | null {
  if (packet?.message.type !== 'ClientRequest') return null;
  const { client, seq, command } = packet.message;
  return isRingCommand(command) && isAdmin(command) ? { op: `${client}.${seq}`, command } : null;
}

/** Updates the list after a server's ring has changed. If a command changed it, that command is added. */
export function withCommands(
  known: readonly AppliedCommand[],
  moment: RingMoment,
  node: NodeId,
  [before, after]: readonly [Membership, Membership],
): readonly AppliedCommand[] {
  const commands = known.map((one) =>
    one.target === node && stampOf(after, node) === one.stamp && statusOf(after, node) === 'gone'
      ? { ...one, isAdopted: true }
      : one,
  );
  const request = requestIn(moment);
  if (request === null) return commands;
  const { op, command } = request;
  const target = command.node;
  // Two servers may accept the same removal independently. Gossip merges the two into one change.
  const isRepeated = commands.some(
    (one) => one.op === op && (one.by === node || (one.isAdopted && stampOf(before, target) > one.stamp)),
  );
  const applied = { op, kind: command.op, target, by: node, stamp: stampOf(after, target) };
  return [...commands, { ...applied, isAdopted: false, isRepeated }].slice(-MOST_COMMANDS);
}

/** The server whose data has left the ring in this event: it was removed now, or has stored more since its removal. */
export function removedServer(
  commands: readonly AppliedCommand[],
  moment: RingMoment,
  { id, before, after }: Changed,
): NodeId | null {
  const command = requestIn(moment)?.command;
  if (command?.op === 'remove' && before?.ring !== after?.ring) return command.node;
  const hasNotRejoined = ({ stamp }: AppliedCommand): boolean => after !== null && stampOf(after.ring, id) <= stamp;
  return commands.some((one) => one.kind === 'remove' && one.target === id && hasNotRejoined(one)) ? id : null;
}
