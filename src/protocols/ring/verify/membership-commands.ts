/** Follows what each join, leave or removal does to the rings on the disks. */
import { splitOperationId } from '#model/operation.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { isAdmin, isRingCommand, type AdminCommand } from '#protocols/ring/node/commands.ts';
import { statusOf, type Membership } from '#protocols/ring/node/membership.ts';
import { changed, type Changed, type Disk, type RingMoment, type RingWorld } from './records.ts';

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
  const stamp = stampOf(before, target);
  // Two servers, or one that has lost its disk, may accept the same removal twice.
  // Gossip merges the two into one change.
  const isRepeated = commands.some(
    (one) => one.op === op && (one.by === node ? stamp >= one.stamp : one.isAdopted && stamp > one.stamp),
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

/** Whether the disk records the refusal of this command, or of a later one from the same client. */
export function hasRefused(disk: Disk, op: OpId): boolean {
  const [client, seq] = splitOperationId(op);
  return (disk?.refused?.[client]?.seq ?? 0) >= seq;
}

/** Whether the ring allows a command. One server moves at a time, but a removal cannot wait for that. */
function isAllowed(ring: Membership, { op, node }: AdminCommand): boolean {
  const status = ring[node]?.status ?? 'gone';
  if (op === 'remove') return status !== 'gone';
  const isMoving = Object.values(ring).some((member) => ['joining', 'leaving'].includes(member.status));
  return !isMoving && status === (op === 'join' ? 'gone' : 'normal');
}

export type MishandledCommand = Pick<AppliedCommand, 'op' | 'kind' | 'target'> & {
  readonly node: NodeId;
  readonly mistake: 'not-allowed' | 'no-effect' | 'misreported';
};

/** Finds a command that a server should have refused, or whose client reports another outcome than it had. */
export function findMishandled(
  commands: readonly AppliedCommand[],
  moment: RingMoment,
  was: RingWorld,
): MishandledCommand | null {
  const { node, packet, effects } = moment;
  if (node === null) return null;
  const request = requestIn(moment);
  if (request !== null) {
    const { op, command } = request;
    const { before, after } = changed(moment, was) ?? {};
    if (before == null || after == null || stampOf(after.ring, command.node) <= stampOf(before.ring, command.node))
      return null;
    return isAllowed(before.ring, command)
      ? null
      : { node, op, kind: command.op, target: command.node, mistake: 'not-allowed' };
  }
  const client = was.nodes[node]?.state;
  if (packet?.message.type !== 'ClientReply' || client?.kind !== 'client' || client.current === null) return null;
  const { command, attempts, seq } = client.current;
  const reply = effects.find((effect) => effect.type === 'reply');
  if (reply === undefined || !isRingCommand(command) || !isAdmin(command)) return null;
  const about = { node, op: reply.op, kind: command.op, target: command.node };
  if (reply.outcome === 'ok')
    return commands.length === MOST_COMMANDS || commands.some(({ op }) => op === reply.op)
      ? null
      : { ...about, mistake: 'no-effect' };
  // Another server may have accepted an earlier attempt at a removal.
  const mayBeUnknown = command.op === 'remove' && attempts > 1;
  const isRefused = packet.message.status === 'refused' && packet.message.seq === seq;
  return isRefused && (reply.outcome === 'fail' || mayBeUnknown) ? null : { ...about, mistake: 'misreported' };
}
