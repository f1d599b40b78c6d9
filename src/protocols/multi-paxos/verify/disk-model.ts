/** When the loss of a Multi-Paxos server's disk can matter. */
import { inSlot, knownSlots, lastSlot } from '#protocols/multi-paxos/node/slots.ts';
import type { Durable, Message, Vote } from '#protocols/multi-paxos/node/state.ts';
import { contradictsLog } from '#protocols/shared/client/verify/reference-store.ts';
import type { LogDiskModel } from '#protocols/shared/kit/verify/group.ts';

/** A new leader relies on the votes that an acceptor reports, and on its own. */
const RELIED_ON: readonly Message['type'][] = ['Prepare', 'PrepareReply', 'ClientReply'];

function hasRegained(disk: Durable, lost: Durable): boolean | undefined {
  if (disk.kind !== 'server' || lost.kind !== 'server') return undefined;
  const hasVote = ([slot, { ballot }]: readonly [number, Vote]) =>
    (inSlot(disk.accepted, slot)?.ballot ?? -1) >= ballot;
  return (
    disk.promised >= lost.promised &&
    Math.max(disk.snapshot.upTo, lastSlot(disk.accepted)) >= lost.snapshot.upTo &&
    knownSlots(lost.accepted, disk.snapshot.upTo + 1).every(hasVote)
  );
}

export const multiPaxosDiskModel: LogDiskModel<Message, Durable> = {
  // A server must get these right with any disk, and values are compared only while all servers share one history.
  isIndependent: (failure) =>
    ['MessageOnDisk', 'NoGapApply', 'VoteIsPromise'].includes(failure.property) || contradictsLog(failure),
  hasRegained,
  spreadsLoss(message, disk, lost) {
    if (message.type !== 'AcceptReply' && message.type !== 'HeartbeatReply')
      return RELIED_ON.includes(message.type) && hasRegained(disk, lost) === false;
    return lost.kind === 'server' && message.ballot < lost.promised;
  },
};
