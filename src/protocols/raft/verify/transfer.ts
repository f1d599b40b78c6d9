/**
 * A transfer of leadership (§3.10) among servers without faults: since when the target has been told to start its
 * election.
 */
import type { Millis, NodeId } from '#model/protocol.ts';
import { changesTiming } from '#protocols/kit/interference.ts';
import { connectivityChanged, connectedGroup } from '#protocols/kit/verify/connectivity.ts';
import { overdue, stillConnected, type ConnectedGroup } from '#protocols/kit/verify/liveness.ts';
import { votersOf } from '#protocols/raft/node/configuration.ts';
import { numberSetting } from '#protocols/raft/node/settings.ts';
import type { Transfer } from '#protocols/raft/node/state.ts';
import { SETTLING_TIMEOUTS, type StableLeader } from './liveness.ts';
import { isTrueQuorum, latestOf, memoryOf, type RaftMoment, type RaftWorld } from './records.ts';

export interface ObservedTransfer extends ConnectedGroup {
  readonly leader: NodeId;
  readonly term: number;
  readonly to: NodeId;
  /** When TimeoutNow was sent; null: the log is still on its way. */
  readonly sentAt: Millis | null;
}

/** `stable`: as it was before this moment, which a transfer ends. */
export function observeTransfer(
  known: ObservedTransfer | null,
  stable: StableLeader | null,
  moment: RaftMoment,
  was: RaftWorld,
): ObservedTransfer | null {
  const { world, node } = moment;
  const before = memoryOf(was.nodes[node ?? ''])?.leading ?? null;
  const transfer = memoryOf(world.nodes[node ?? ''])?.leading?.transfer ?? null;
  const isNew = transfer !== (before?.transfer ?? null);
  if (known === null) return isNew && before?.handedOver === false ? transferBegun(stable, transfer, moment) : null;
  if (changesTiming(moment, was) || world.network !== was.network) return null;
  const next = isNew && node === known.leader ? moved(known, transfer, world.now) : known;
  if (next === null || isOver(next, world, node)) return null;
  return connectivityChanged(moment, was)
    ? stillConnected(next, connectedVoters(next, world), enoughFor(next, world))
    : next;
}

/** Only where a leader was settled is nothing else on its way that may disturb the next. */
function transferBegun(
  stable: StableLeader | null,
  transfer: Transfer | null,
  { world, node }: RaftMoment,
): ObservedTransfer | null {
  if (stable === null || stable.leader !== node || transfer === null || !stable.group.includes(transfer.to))
    return null;
  const { leader, term, group } = stable;
  const timeout = numberSetting(memoryOf(world.nodes[leader])!.env, 'electionTimeout');
  if (overdue(world.now, SETTLING_TIMEOUTS * timeout, stable.since) === null) return null;
  return moved({ leader, term, group, since: world.now, to: transfer.to, sentAt: null }, transfer, world.now);
}

/** The leader has told the target to start an election; or it gave up before that, or chose another one. */
function moved(handover: ObservedTransfer, transfer: Transfer | null, now: Millis): ObservedTransfer | null {
  if (handover.sentAt !== null) return transfer === null || transfer.to === handover.to ? handover : null;
  if (transfer?.to !== handover.to) return null;
  return transfer.sent ? { ...handover, sentAt: now } : handover;
}

/** There is a leader of a later term; or a server is in a term in which the target is no candidate. */
function isOver({ term }: ObservedTransfer, { nodes }: RaftWorld, node: NodeId | null): boolean {
  const record = nodes[node ?? ''];
  const reached = latestOf(record)?.currentTerm ?? 0;
  return reached > term + 1 || (reached > term && memoryOf(record)?.role === 'leader');
}

function connectedVoters({ to, group }: ObservedTransfer, world: RaftWorld): readonly NodeId[] {
  return connectedGroup(world, [to, ...group]);
}

/** A majority that can elect the target, whichever servers have failed since. */
function enoughFor({ to }: ObservedTransfer, world: RaftWorld): (group: readonly NodeId[]) => boolean {
  const config = memoryOf(world.nodes[to])?.config ?? null;
  return (group) =>
    config !== null &&
    votersOf(config).includes(to) &&
    group.includes(to) &&
    isTrueQuorum(config, (id) => group.includes(id));
}
