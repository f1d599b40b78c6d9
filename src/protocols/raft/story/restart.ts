/** What a restarted Raft server keeps, loses and forgets, and what it does next. */
import type { Recovery, Restart } from '#model/story/story.ts';
import type { Durable, Message, ServerState } from '#protocols/raft/node/state.ts';
import { lastIndex, termAt } from '#protocols/raft/node/log.ts';
import type { RestartStrings } from '#protocols/shared/kit/strings/en-restart.ts';

export function describeRestart(
  { state, timers, memory, oldDisk }: Restart<ServerState, Message, Durable>,
  strings: RestartStrings,
): Recovery {
  const { forgets, next } = strings;
  const { currentTerm, votedFor, log } = state;
  const had = memory ?? oldDisk ?? state;
  const hasTerm = currentTerm === had.currentTerm;
  const hasVote = hasTerm && votedFor === had.votedFor;
  const last = lastIndex(log);
  const firstLost =
    last < had.log.base
      ? last + 1
      : had.log.entries.find(({ index, term }) => index > log.base && termAt(log, index) !== term)?.index;
  const follows = hasTerm ? next.follows : next.followsIn(currentTerm);
  return {
    kept: [
      hasTerm && currentTerm > 0 && strings.term(currentTerm),
      hasVote && votedFor !== null && strings.ownVote,
      last > 0 && strings.log(last),
    ],
    lost: [
      had.votedFor === null
        ? currentTerm < had.currentTerm && strings.term(had.currentTerm)
        : !hasVote && strings.vote(had.votedFor, had.currentTerm),
      firstLost !== undefined && strings.entries(firstLost, lastIndex(had.log)),
    ],
    forgotten:
      memory === null
        ? []
        : [
            memory.role === 'leader' && forgets.leading,
            memory.role === 'candidate' && forgets.campaigning,
            memory.commitIndex > state.commitIndex && forgets.commitIndex,
            memory.leaderId !== null && forgets.leader,
          ],
    // Non-voters have no election timer.
    next: timers.includes('election') ? follows : next.awaitsLeader,
  };
}
