/** What a restarted Paxos server keeps, loses and forgets, and what it does next. */
import type { Recovery, Restart } from '#model/story/story.ts';
import {
  EMPTY_DISK,
  type Durable,
  type Message,
  type ServerDurable,
  type ServerState,
} from '#protocols/paxos/node/state.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import type { RestartStrings } from '#protocols/shared/kit/strings/en-restart.ts';

export function describeRestart(
  { state, timers, memory, oldDisk }: Restart<ServerState, Message, Durable>,
  strings: RestartStrings,
): Recovery {
  const { forgets, next } = strings;
  const isProposing = memory !== null && memory.phase !== 'idle' && memory.phase !== 'done';
  const waits = timers.includes('election') ? next.awaitsLeader : next.waits;
  return {
    kept: describeSurplus(state, EMPTY_DISK, strings),
    lost: describeSurplus(memory ?? oldDisk ?? state, state, strings),
    forgotten: [
      isProposing && forgets.attempt,
      memory?.chosen != null && state.chosen === null && forgets.chosen(memory.chosen.value),
    ],
    next: timers.includes('query') ? next.queries : waits,
  };
}

/** What the first disk has and the `other` one lacks. */
function describeSurplus(
  { promised, vBal, vVal, round }: ServerDurable,
  other: ServerDurable,
  strings: RestartStrings,
): Recovery['kept'] {
  const hasVote = vVal !== null && vBal > other.vBal;
  // A vote implies the promise for its own ballot.
  const hasPromise = promised > Math.max(other.promised, hasVote ? vBal : 0);
  if (!hasVote && !hasPromise) return [round > other.round && strings.lastBallot];
  return [hasVote && strings.value(vVal, ballotLabel(vBal)), hasPromise && strings.promise(ballotLabel(promised))];
}
