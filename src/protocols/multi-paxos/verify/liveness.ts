/** Tracks how long a healthy quorum has been without a leader, or without a decision. */
import { isEmpty, withoutKey } from '#base/table.ts';
import type { Exemption } from '#model/property.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { membersNow } from '#protocols/multi-paxos/node/configuration.ts';
import { hasLeader, numberSetting } from '#protocols/multi-paxos/node/settings.ts';
import {
  healthPremise,
  healthyQuorum,
  heartbeatLatency,
  observeHealth,
  type IsQuorum,
  type Timing,
} from '#protocols/shared/kit/verify/health.ts';
import { INITIAL_HEALTH, type Health, type HealthyGroup } from '#protocols/shared/kit/verify/health-state.ts';
import type { ConnectedGroup } from '#protocols/shared/kit/verify/liveness.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { isTrueQuorumOf, type PaxosMoment, type PaxosWorld } from './records.ts';

const TIMING: Timing = {
  maxLatency: (env, drift) =>
    Math.min(
      (numberSetting(env, 'backOff') / drift - 1) / 2,
      heartbeatLatency(numberSetting(env, 'heartbeat'), numberSetting(env, 'electionTimeout'), drift),
    ),
  // A server that starts over before its promises can arrive pre-empts every other proposer.
  withstands: (env, rate, latency) =>
    2 * latency * Math.max(1, rate) < numberSetting(env, hasLeader(env) ? 'electionTimeout' : 'backOff'),
  readsClock: true,
};

export interface Liveness {
  readonly health: Health;
  /** Servers that could elect a leader and have none. */
  readonly leaderless: ConnectedGroup | null;
  /** For each proposer with a healthy quorum and an open proposal, the slot and the time since which it has been stuck. */
  readonly stuck: { readonly [node: NodeId]: { readonly slot: number; readonly since: Millis } };
}

export const INITIAL_LIVENESS: Liveness = { health: INITIAL_HEALTH, leaderless: null, stuck: {} };

export function observeLiveness(known: Liveness, moment: PaxosMoment, was: PaxosWorld): Liveness {
  const { node, world } = moment;
  const health = observeHealth(known.health, moment, was, TIMING);
  if (health !== known.health) {
    const next = observeLeaderless({ ...known, health }, world);
    return Object.keys(world.nodes).reduce((liveness, id) => observeStuck(liveness, world, id), next);
  }
  if (node === null) return known;
  const [before, after] = [memoryOf(was.nodes[node]), memoryOf(world.nodes[node])];
  const isSame = after?.role === before?.role && after?.commitUpTo === before?.commitUpTo;
  return observeStuck(isSame ? known : observeLeaderless(known, world), world, node);
}

function quorumsIn({ nodes }: PaxosWorld): IsQuorum {
  return (group, server) => isTrueQuorumOf(membersNow(memoryOf(nodes[server])!), group);
}

/** What keeps the servers from electing a leader and deciding, or null if nothing does. */
export function progressPremise(world: PaxosWorld, { health }: Liveness): Exemption | null {
  return healthPremise(world, health, TIMING, quorumsIn(world));
}

function observeLeaderless(liveness: Liveness, world: PaxosWorld): Liveness {
  const { health, leaderless } = liveness;
  const group = health.groups.find((one) => lacksLeader(one, world))?.members;
  if (group === leaderless?.group) return liveness;
  return { ...liveness, leaderless: group === undefined ? null : { group, since: leaderless?.since ?? world.now } };
}

/** The server that knows the most decisions has the latest membership. */
function lacksLeader({ members, outsiders }: HealthyGroup, world: PaxosWorld): boolean {
  const states = [...members, ...outsiders].map((id) => memoryOf(world.nodes[id])!);
  if (states.some(({ role }) => role === 'leading')) return false;
  const [latest] = states.toSorted((a, b) => b.commitUpTo - a.commitUpTo);
  return latest !== undefined && hasLeader(latest.env) && isTrueQuorumOf(membersNow(latest), members);
}

function observeStuck(liveness: Liveness, world: PaxosWorld, node: NodeId): Liveness {
  const { health, stuck } = liveness;
  const state = memoryOf(world.nodes[node]);
  const isProposing =
    state !== null &&
    (state.role === 'leading' || !hasLeader(state.env)) &&
    (state.queue.length > 0 || !isEmpty(state.proposals));
  if (!isProposing || healthyQuorum(health, node, quorumsIn(world)) === null)
    return stuck[node] === undefined ? liveness : { ...liveness, stuck: withoutKey(stuck, node) };
  const slot = state.commitUpTo + 1;
  return stuck[node]?.slot === slot
    ? liveness
    : { ...liveness, stuck: { ...stuck, [node]: { slot, since: world.now } } };
}
