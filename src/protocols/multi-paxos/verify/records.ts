/** Accessors for the servers' state. */
import type { NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { isMajority } from '#protocols/shared/kit/verify/connectivity.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import type { Claims } from '#protocols/multi-paxos/node/notes.ts';
import type { Durable, Message, ServerState, State } from '#protocols/multi-paxos/node/state.ts';

export type PaxosWorld = World<State, Message, Durable>;
export type PaxosMoment = Moment<State, Message, Durable>;

export const claimed = claimsOf<Claims>();

/** The memory of every server that is up. */
export function statesOf({ nodes }: Pick<PaxosWorld, 'nodes'>): readonly ServerState[] {
  const states: ServerState[] = [];
  for (const id in nodes) {
    const state = memoryOf(nodes[id]);
    if (state !== null) states.push(state);
  }
  return states;
}

/** Returns every server that thinks it is the leader. */
export function leadersOf(world: PaxosWorld): readonly ServerState[] {
  return statesOf(world).filter(({ role }) => role === 'leading');
}

/** Returns the leader with the highest ballot, or null if there is no leader. */
export function topLeader(world: PaxosWorld): ServerState | null {
  return first(leadersOf(world), 'ballot');
}

/** Returns the running server that knows the most decided slots, or null if none is up. */
export function mostAdvanced(world: PaxosWorld): ServerState | null {
  return first(statesOf(world), 'commitUpTo');
}

function first(states: readonly ServerState[], by: 'ballot' | 'commitUpTo'): ServerState | null {
  return states.reduce<ServerState | null>((top, state) => (top !== null && top[by] >= state[by] ? top : state), null);
}

/** True for more than half of the members, whatever rules are switched off. */
export function isTrueQuorumOf(members: readonly NodeId[], agree: readonly NodeId[]): boolean {
  return isMajority(members, (id) => agree.includes(id));
}
