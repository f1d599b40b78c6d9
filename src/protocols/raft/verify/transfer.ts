/**
 * Observes a leadership transfer (§3.10) among healthy servers, including when the target was told to start its
 * election.
 */
import type { Millis, NodeId } from '#model/protocol.ts';
import { linkId, type Packet } from '#model/world.ts';
import { healthyQuorum, MAX_DRIFT } from '#protocols/shared/kit/verify/health.ts';
import type { Health } from '#protocols/shared/kit/verify/health-state.ts';
import { overdue, stillConnected, type ConnectedGroup } from '#protocols/shared/kit/verify/liveness.ts';
import { votersOf } from '#protocols/raft/node/configuration.ts';
import { numberSetting } from '#protocols/raft/node/settings.ts';
import type { Message, Transfer } from '#protocols/raft/node/state.ts';
import { SETTLING_TIMEOUTS, type StableLeader } from './liveness.ts';
import { isTrueQuorum, latestOf, memoryOf, type RaftMoment, type RaftWorld } from './records.ts';

export interface ObservedTransfer extends ConnectedGroup {
  readonly leader: NodeId;
  readonly term: number;
  /** The leader itself until it has chosen a successor. */
  readonly to: NodeId;
  /** When TimeoutNow was sent, or null if the target is still catching up. */
  readonly sentAt: Millis | null;
  /** Whether the target has received TimeoutNow. */
  readonly hasArrived: boolean;
}

/** `stable` is the stable leader before this event, because a transfer ends the stable period. */
export function observeTransfer(
  known: ObservedTransfer | null,
  stable: StableLeader | null,
  health: Health,
  moment: RaftMoment,
  was: RaftWorld,
): ObservedTransfer | null {
  const { world, node, packet } = moment;
  const before = memoryOf(was.nodes[node ?? ''])?.leading ?? null;
  const transfer = memoryOf(world.nodes[node ?? ''])?.leading?.transfer ?? null;
  const isNew = transfer !== (before?.transfer ?? null);
  if (known === null) return isNew && before?.handedOver === false ? transferBegun(stable, transfer, moment) : null;
  const next = isNew && node === known.leader ? moved(known, transfer, world.now) : known;
  if (next === null || isOver(next, world, node) || stopsTimeoutNow(next, moment)) return null;
  // With a fast clock, the leader gives up early and accepts writes that the target lacks.
  if (world.nodes[next.leader]!.clock.rate > MAX_DRIFT) return null;
  const current = packet !== null && isTimeoutNowOf(next, packet) ? { ...next, hasArrived: true } : next;
  const enough = enoughFor(current, world);
  return stillConnected(current, healthyQuorum(health, current.to, enough)?.members ?? [], enough);
}

/** A transfer is tracked only if the leader was stable, so that no other message in flight can disrupt it. */
function transferBegun(
  stable: StableLeader | null,
  transfer: Transfer | null,
  { world, node }: RaftMoment,
): ObservedTransfer | null {
  if (stable === null || stable.leader !== node || transfer === null) return null;
  const { leader, term, group } = stable;
  const timeout = numberSetting(memoryOf(world.nodes[leader])!.env, 'electionTimeout');
  if (overdue(world.now, SETTLING_TIMEOUTS * timeout, stable.since) === null) return null;
  return moved(
    { leader, term, group, since: world.now, to: leader, sentAt: null, hasArrived: false },
    transfer,
    world.now,
  );
}

/**
 * Updates the transfer when the leader sends TimeoutNow. Returns null if the leader gave up before that or chose
 * another target.
 */
function moved(handover: ObservedTransfer, transfer: Transfer | null, now: Millis): ObservedTransfer | null {
  if (handover.sentAt !== null) return transfer === null || transfer.to === handover.to ? handover : null;
  if (transfer === null) return null;
  const to = transfer.to ?? handover.leader;
  const isExpected = handover.to === handover.leader ? handover.group.includes(to) : to === handover.to;
  return isExpected ? { ...handover, to, sentAt: transfer.sent ? now : null } : null;
}

/** True if there is a leader in a later term, or a server has moved past the term of the target's election. */
function isOver({ term }: ObservedTransfer, { nodes }: RaftWorld, node: NodeId | null): boolean {
  const record = nodes[node ?? ''];
  const reached = latestOf(record)?.currentTerm ?? 0;
  return reached > term + 1 || (reached > term && memoryOf(record)?.role === 'leader');
}

function isTimeoutNowOf({ leader, to, term }: ObservedTransfer, packet: Packet<Message>): boolean {
  const { message } = packet;
  return message.type === 'TimeoutNow' && message.term === term && packet.from === leader && packet.to === to;
}

/** True if TimeoutNow was lost or is held. Once it has arrived, nothing depends on the leader's links. */
function stopsTimeoutNow(handover: ObservedTransfer, { losses, world }: RaftMoment): boolean {
  if (handover.hasArrived) return false;
  if (losses.some(({ packet }) => isTimeoutNowOf(handover, packet))) return true;
  const isHeld = world.links[linkId(handover.leader, handover.to)]?.held === true;
  return isHeld && world.packets.some((packet) => isTimeoutNowOf(handover, packet));
}

/** Returns a test for whether a group of surviving servers can still tell the target to take over, and elect it. */
function enoughFor({ to, leader, sentAt }: ObservedTransfer, world: RaftWorld): (group: readonly NodeId[]) => boolean {
  const config = memoryOf(world.nodes[to])?.config ?? null;
  return (group) =>
    config !== null &&
    votersOf(config).includes(to) &&
    group.includes(to) &&
    (sentAt !== null || group.includes(leader)) &&
    isTrueQuorum(config, (id) => group.includes(id));
}
