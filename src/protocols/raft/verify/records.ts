/** What the observer sees of a server: its memory while it is up, and its disk. Properties and views read records through this. */
import type { NodeId } from '#model/protocol.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';
import { isMajority } from '#protocols/kit/verify/connectivity.ts';
import { memoryOf, diskOf, writtenOf, latestOf, recordChange } from '#protocols/kit/verify/records.ts';
import { lastIndex, lastTerm } from '#protocols/raft/node/log.ts';
import type { Configuration, Durable, Log, Message, ServerState, State } from '#protocols/raft/node/state.ts';

export type RaftRecord = NodeRecord<State, Durable>;
export type RaftWorld = World<State, Message, Durable>;
export type RaftMoment = Moment<State, Message, Durable>;

export { memoryOf, diskOf, writtenOf, latestOf, recordChange };

/** Every server that leads, as far as it knows. */
export function* leadersOf(world: RaftWorld): Generator<ServerState> {
  for (const id in world.nodes) {
    const state = memoryOf(world.nodes[id]);
    if (state?.role === 'leader') yield state;
  }
}

/** The leader of the highest term; null: nobody believes to lead. */
export function topLeader(world: RaftWorld): ServerState | null {
  let top: ServerState | null = null;
  for (const state of leadersOf(world)) if (top === null || state.currentTerm > top.currentTerm) top = state;
  return top;
}

/** True if those who agree are a majority of the voters, of both halves while joint (§4.3), whatever rule is off. */
export function isTrueQuorum({ voters, old }: Configuration, agrees: (id: NodeId) => boolean): boolean {
  return isMajority(voters, agrees) && (old === null || isMajority(old, agrees));
}

/** §3.6.1: true if the candidate's log has all that this one has, so that its server may vote for it; whatever rule is off. */
export function isBehind(log: Log | undefined, candidate: Log): boolean {
  if (log === undefined || lastTerm(log) < lastTerm(candidate)) return true;
  return lastTerm(log) === lastTerm(candidate) && lastIndex(log) <= lastIndex(candidate);
}
