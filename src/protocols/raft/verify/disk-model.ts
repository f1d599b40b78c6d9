/** When the loss of a Raft server's disk can matter: when it votes, campaigns, responds to a client or follows an old leader. */
import { lastIndex, lastTerm } from '#protocols/raft/node/log.ts';
import type { Durable, Message, ServerDurable } from '#protocols/raft/node/state.ts';
import { contradictsLog } from '#protocols/shared/client/verify/reference-store.ts';
import type { LogDiskModel } from '#protocols/shared/kit/verify/group.ts';

function isBehind({ log }: ServerDurable, lost: ServerDurable): boolean {
  return (lastTerm(log) - lastTerm(lost.log) || lastIndex(log) - lastIndex(lost.log)) < 0;
}

export const raftDiskModel: LogDiskModel<Message, Durable> = {
  // A server must get these right with any disk, and values are compared only while all servers share one history.
  isIndependent: (failure) => failure.property === 'MessageOnDisk' || contradictsLog(failure),
  electsSilently: true,
  hasRegained(disk, lost) {
    if (disk.kind !== 'server' || lost.kind !== 'server') return undefined;
    const votes = [disk.votedFor, lost.votedFor];
    const hasVotedTwice = disk.currentTerm === lost.currentTerm && !votes.includes(null) && votes[0] !== votes[1];
    return disk.currentTerm >= lost.currentTerm && !isBehind(disk, lost) && !hasVotedTwice;
  },
  spreadsLoss(message, disk, lost) {
    if (disk.kind !== 'server' || lost.kind !== 'server') return undefined;
    if (message.type === 'AppendEntriesResponse') return message.term < lost.currentTerm;
    const isVote = message.type === 'RequestVote' || message.type === 'RequestVoteResponse';
    if (isVote && message.term <= lost.currentTerm) return true;
    return (isVote || message.type === 'ClientReply') && isBehind(disk, lost);
  },
};
