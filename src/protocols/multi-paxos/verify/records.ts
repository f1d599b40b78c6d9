/**
 * Accessors for the servers' state, and tracking of how long a leader or a decision has been missing. Paxos guarantees
 * progress only among servers that can reach each other.
 */
import { withoutKey } from '#base/table.ts';
import type { Exemption } from '#model/property.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { changesTiming } from '#protocols/shared/kit/interference.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import {
  connectivityChanged,
  connectedGroup,
  isMajority,
  isFastEnough,
} from '#protocols/shared/kit/verify/connectivity.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { membersNow } from '#protocols/multi-paxos/node/configuration.ts';
import type { Claims } from '#protocols/multi-paxos/node/notes.ts';
import { numberSetting, hasLeader } from '#protocols/multi-paxos/node/settings.ts';
import type { Durable, Message, ServerState, State } from '#protocols/multi-paxos/node/state.ts';
import { quorumPremise } from '#protocols/shared/kit/verify/premises.ts';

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

/** Missing progress: no leader though one could be elected, or an open proposal though a quorum could decide it. */
export interface Liveness {
  /** Servers that are up, have correct clocks, and can all reach each other. */
  readonly group: readonly NodeId[];
  /** The time since which the group could have elected a leader but has none, or null if that is not the case. */
  readonly orphanedSince: Millis | null;
  /** For each proposer in the group with an open proposal, the slot and the time since which it has been stuck. */
  readonly stuck: { readonly [node: NodeId]: { readonly slot: number; readonly since: Millis } };
}

export const INITIAL_LIVENESS: Liveness = { group: [], orphanedSince: null, stuck: {} };

export function observeLiveness(known: Liveness, moment: PaxosMoment, was: PaxosWorld): Liveness {
  if (changesTiming(moment, was)) return { ...known, orphanedSince: null, stuck: {} };
  const group = connectivityChanged(moment, was) ? groupIn(moment.world) : known.group;
  const same = group === known.group || group.join() === known.group.join();
  return observeStuck(observeOrphans(same ? known : { ...INITIAL_LIVENESS, group }, moment, was), moment);
}

function isFastFor(world: PaxosWorld, env: ServerState['env']): boolean {
  const [heartbeat, timeout] = [numberSetting(env, 'heartbeat'), numberSetting(env, 'electionTimeout')];
  return world.network.latency[1] * 2 < numberSetting(env, 'backOff') && isFastEnough(world, heartbeat, timeout);
}

/** What keeps the servers from electing a leader and deciding, or null if nothing does. */
export function progressPremise(world: PaxosWorld, { group }: Liveness): Exemption | null {
  const hasQuorum = statesOf(world).some((state) => isTrueQuorumOf(membersNow(state), group));
  return quorumPremise(world, (env) => isFastFor(world, env), hasQuorum);
}

/** Returns the connected group, which is empty if the network is too slow for the timeouts. */
function groupIn(world: PaxosWorld): readonly NodeId[] {
  const states = statesOf(world);
  const env = states[0]?.env;
  if (env === undefined || !isFastFor(world, env)) return [];
  const servers = states.map((state) => state.env.self);
  return connectedGroup(world, servers);
}

function observeOrphans(liveness: Liveness, { node, world }: PaxosMoment, was: PaxosWorld): Liveness {
  const after = node === null ? null : memoryOf(world.nodes[node]);
  const before = node === null ? null : memoryOf(was.nodes[node]);
  const known = liveness.orphanedSince !== null;
  const same = known ? after?.role === before?.role && after?.commitUpTo === before?.commitUpTo : after === before;
  const orphaned = same ? known : isOrphaned(liveness.group, world);
  return orphaned === known ? liveness : { ...liveness, orphanedSince: orphaned ? world.now : null };
}

function isOrphaned(group: readonly NodeId[], world: PaxosWorld): boolean {
  if (group.length === 0 || leadersOf(world).length > 0) return false;
  const state = mostAdvanced(world);
  if (state === null || !hasLeader(state.env) || !group.includes(state.env.self)) return false;
  return isTrueQuorumOf(membersNow(state), group);
}

function observeStuck(liveness: Liveness, { node, world }: PaxosMoment): Liveness {
  const state = node === null ? null : memoryOf(world.nodes[node]);
  if (state === null) return liveness;
  const { group, stuck } = liveness;
  const { env, role, proposals, queue, commitUpTo } = state;
  const known = stuck[env.self];
  const open = Object.keys(proposals).length > 0 || queue.length > 0;
  const mayPropose = !hasLeader(env) || role === 'leading';
  if (!open || !mayPropose || !group.includes(env.self) || !isTrueQuorumOf(membersNow(state), group))
    return known === undefined ? liveness : { ...liveness, stuck: withoutKey(stuck, env.self) };
  const slot = commitUpTo + 1;
  return known?.slot === slot ? liveness : { ...liveness, stuck: { ...stuck, [env.self]: { slot, since: world.now } } };
}
