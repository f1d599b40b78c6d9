/**
 * Tracks how long the conditions behind Raft's liveness properties have lasted: a leader with a healthy quorum, a
 * leader without one, and a quorum without a leader. Liveness is guaranteed only to servers that can reach each other.
 */
import { exemptionOf, type Exemption } from '#model/property.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { linkId } from '#model/world.ts';
import { changesTiming, firesEarly } from '#protocols/shared/kit/interference.ts';
import {
  connectivityChanged,
  connectedGroup,
  isFastEnough,
  isHealthy,
} from '#protocols/shared/kit/verify/connectivity.ts';
import {
  updateSince,
  overdue,
  stillConnected,
  type ConnectedGroup,
  type Since,
} from '#protocols/shared/kit/verify/liveness.ts';
import { envOf, LASTING_FAULT, quorumPremise } from '#protocols/shared/kit/verify/premises.ts';
import { mayCampaign, votersOf } from '#protocols/raft/node/configuration.ts';
import { numberSetting, booleanSetting } from '#protocols/raft/node/settings.ts';
import type { ServerState } from '#protocols/raft/node/state.ts';
import {
  isBehind,
  isTrueQuorum,
  latestOf,
  leadersOf,
  memoryOf,
  topLeader,
  type RaftMoment,
  type RaftWorld,
} from './records.ts';

/** A leader and a quorum that it has been able to reach continuously, with no server in a higher term at the start. */
export interface StableLeader extends ConnectedGroup {
  readonly leader: NodeId;
  readonly term: number;
  /**
   * When a follower last made progress before the leader's first commit in its term. The leader may have a lot to send
   * first.
   */
  readonly caughtUp: Millis;
  /** Candidates that have received a pre-vote from a member of the quorum that should already have heard the leader. */
  readonly wronglyGranted: readonly NodeId[];
  /** The server that needlessly ended the stable period in this event, and its new term. */
  readonly ended: { readonly node: NodeId; readonly term: number } | null;
}

export interface Liveness {
  readonly stable: StableLeader | null;
  /** Leaders that cannot reach a quorum. */
  readonly isolated: Since;
  /** Servers that could elect a leader and have none. */
  readonly leaderless: ConnectedGroup | null;
}

/** How many election timeouts it takes until messages from before a stable period have surely arrived. */
export const SETTLING_TIMEOUTS = 3;

/**
 * True if the event may have changed connectivity or leadership, or made something happen early or late. False for most
 * events.
 */
export function changesLeadership(moment: RaftMoment, was: RaftWorld): boolean {
  return leadershipChanged(moment, was) || changesTiming(moment, was);
}

/** The fast path for events that change neither connectivity nor leadership. */
export function observeProgress<G extends Liveness>(observed: G, moment: RaftMoment, was: RaftWorld): G {
  if (observed.stable === null) return observed;
  const stable =
    observed.stable.ended === null ? observeCatchUp(observePreVote(observed.stable, moment), moment, was) : null;
  return stable === observed.stable ? observed : { ...observed, stable };
}

export function observeLiveness<G extends Liveness>(observed: G, moment: RaftMoment, was: RaftWorld): G {
  const { world } = moment;
  const changed = leadershipChanged(moment, was);
  const early = firesEarly(moment, was);
  const stable = observeCatchUp(observeStable(observed.stable, moment, was, changed), moment, was);
  const isolated =
    changed && !early ? updateSince(observed.isolated, leadersWithoutMajority(world), world.now) : observed.isolated;
  const leaderless = early ? null : changed ? electableGroup(world, observed.leaderless) : observed.leaderless;
  const same = stable === observed.stable && isolated === observed.isolated && leaderless === observed.leaderless;
  return same ? observed : { ...observed, stable, isolated, leaderless };
}

/** True if this event may have changed which servers can reach each other, or which is the leader. */
function leadershipChanged(moment: RaftMoment, was: RaftWorld): boolean {
  if (connectivityChanged(moment, was)) return true;
  const before = memoryOf(was.nodes[moment.node ?? '']);
  const after = memoryOf(moment.world.nodes[moment.node ?? '']);
  return (
    before?.role !== after?.role ||
    before?.currentTerm !== after?.currentTerm ||
    before?.config !== after?.config ||
    before?.leading?.transfer !== after?.leading?.transfer
  );
}

/** A leader is stable for as long as it has a healthy quorum. */
function observeStable(
  known: StableLeader | null,
  moment: RaftMoment,
  was: RaftWorld,
  changed: boolean,
): StableLeader | null {
  const { world, node } = moment;
  const last = known?.ended === null ? observePreVote(known, moment) : null;
  if (last !== null && changesTiming(moment, was)) return null;
  if (!changed) return last;
  // §3.10: the target of an aborted transfer may still cause one election, even from outside the leader's quorum.
  if (moment.packet?.message.type === 'TimeoutNow') return stableLeaderIn(world, null);
  const state = memoryOf(world.nodes[node ?? '']);
  if (last !== null && state !== null && state.currentTerm > last.term) {
    const timeout = numberSetting(state.env, 'electionTimeout');
    const settled = overdue(world.now, SETTLING_TIMEOUTS * timeout, last.since) !== null;
    if (settled && last.group.includes(node!)) return { ...last, ended: { node: node!, term: state.currentTerm } };
    if (winsWithEarlyPreVote(last, moment, was)) return stableLeaderIn(world, null);
  }
  return stableLeaderIn(world, last);
}

/** A member of the quorum may grant pre-votes only until the first heartbeat of the stable period must have arrived. */
function observePreVote(stable: StableLeader, { packet, world }: RaftMoment): StableLeader {
  if (packet?.message.type !== 'PreVoteResponse' || !packet.message.granted) return stable;
  const { group, since, wronglyGranted } = stable;
  const env = envOf(world);
  if (env === null || !group.includes(packet.from) || wronglyGranted.includes(packet.to)) return stable;
  const heardBy = since + numberSetting(env, 'heartbeat') + world.network.latency[1];
  return packet.sent <= heardBy ? stable : { ...stable, wronglyGranted: [...wronglyGranted, packet.to] };
}

/** Whether the server that has raised its term won a pre-vote with the help of members that had not yet heard the leader. */
function winsWithEarlyPreVote(
  { group, wronglyGranted }: StableLeader,
  { packet }: RaftMoment,
  was: RaftWorld,
): boolean {
  if (packet?.message.type !== 'PreVoteResponse' || !packet.message.granted) return false;
  const voters = [packet.from, ...(memoryOf(was.nodes[packet.to])?.votes?.granted ?? [])];
  return !wronglyGranted.includes(packet.to) && voters.some((id) => group.includes(id));
}

function stableLeaderIn(world: RaftWorld, last: StableLeader | null): StableLeader | null {
  const state = topLeader(world);
  if (state === null || !keepsLeaders(world, state) || state.leading?.transfer != null) return null;
  const { leader, term } = { leader: state.env.self, term: state.currentTerm };
  const { group, enough } = quorumAround(world, state);
  const stayed = stillConnected(last?.leader === leader && last.term === term ? last : null, group, enough);
  if (stayed !== null || !enough(group)) return stayed;
  // A server that is already in a higher term may legitimately depose this leader. One that raises its term later does
  // so needlessly.
  const overtaken = Object.values(world.nodes).some((record) => (latestOf(record)?.currentTerm ?? 0) > term);
  return overtaken
    ? null
    : { leader, term, group, since: world.now, caughtUp: world.now, wronglyGranted: [], ended: null };
}

function observeCatchUp(stable: StableLeader | null, { world, node }: RaftMoment, was: RaftWorld): StableLeader | null {
  if (stable === null || node !== stable.leader) return stable;
  const { leading = null, commitIndex = 0 } = memoryOf(world.nodes[node]) ?? {};
  if (leading === null || commitIndex >= leading.termStart) return stable;
  const known = memoryOf(was.nodes[node])?.leading?.peers;
  if (leading.peers === known) return stable;
  const grown = Object.entries(leading.peers).some(([id, peer]) => peer.matchIndex > (known?.[id]?.matchIndex ?? 0));
  return grown ? { ...stable, caughtUp: world.now } : stable;
}

/** On a fast network, pre-vote and check-quorum together keep a leader in place. A scenario may switch them off. */
function keepsLeaders(world: RaftWorld, { env }: ServerState): boolean {
  return booleanSetting(env, 'preVote') && booleanSetting(env, 'checkQuorum') && isPromptFor(world, env);
}

/** Without those two settings, a server with a faulty link or clock can disrupt every election. */
function canElect(world: RaftWorld, env: ServerState['env']): boolean {
  if (!isPromptFor(world, env)) return false;
  if (booleanSetting(env, 'preVote') && booleanSetting(env, 'checkQuorum')) return true;
  const running = env.servers.filter((id) => world.nodes[id]?.status !== 'down');
  return connectedGroup(world, running).length === running.length;
}

/** What keeps the servers from electing a leader and keeping it, or null if nothing does. */
export function leadershipPremise(world: RaftWorld): Exemption | null {
  const env = envOf(world);
  if (env !== null && !booleanSetting(env, 'preVote')) return exemptionOf('no-pre-vote');
  if (env !== null && !booleanSetting(env, 'checkQuorum')) return exemptionOf('no-check-quorum');
  return electionPremise(world);
}

/** What keeps the servers from electing a leader, or null if nothing does. */
export function electionPremise(world: RaftWorld): Exemption | null {
  const hasQuorum = Object.values(world.nodes).some((record) => {
    const state = memoryOf(record);
    const quorum = state && quorumAround(world, state);
    return quorum?.enough(quorum.group) === true;
  });
  const premise = quorumPremise(world, (env) => isPromptFor(world, env), hasQuorum);
  return premise ?? (canElect(world, envOf(world)!) ? null : LASTING_FAULT);
}

export function isPromptFor(world: RaftWorld, env: ServerState['env']): boolean {
  return isFastEnough(world, numberSetting(env, 'heartbeat'), numberSetting(env, 'electionTimeout'));
}

/** Returns the voters that a server can reach, and a test for whether a group that includes it is a quorum. */
function quorumAround(world: RaftWorld, { config, env: { self } }: ServerState) {
  return {
    group: connectedGroup(world, [self, ...votersOf(config)]),
    enough: (some: readonly NodeId[]) => some.includes(self) && isTrueQuorum(config, (id) => some.includes(id)),
  };
}

/** Returns the leaders that cannot exchange messages with a majority. */
export function leadersWithoutMajority(world: RaftWorld): readonly NodeId[] {
  const { links, nodes } = world;
  const open = (from: NodeId, to: NodeId) => links[linkId(from, to)]?.cut !== true;
  const isolated = [...leadersOf(world)].filter(({ env, config }) => {
    const { self } = env;
    const mayHear = (id: NodeId) => nodes[id]?.status !== 'down' && open(self, id) && open(id, self);
    return (
      isPromptFor(world, env) && isHealthy(world, self) && !isTrueQuorum(config, (id) => id === self || mayHear(id))
    );
  });
  return isolated.map(({ env }) => env.self);
}

/**
 * Returns a leaderless group that could elect a leader: one of its servers can reach a quorum whose logs are not ahead
 * of its own (§3.6.1).
 */
function electableGroup(world: RaftWorld, known: ConnectedGroup | null): ConnectedGroup | null {
  if (topLeader(world) !== null) return null;
  let found: ConnectedGroup | null = null;
  for (const id in world.nodes) {
    const state = memoryOf(world.nodes[id]);
    if (state === null || !mayCampaign(state) || !canElect(world, state.env)) continue;
    const { group, enough } = quorumAround(world, state);
    const voting = group.filter((voter) => voter === id || isBehind(memoryOf(world.nodes[voter])?.log, state.log));
    const stayed = stillConnected(known, voting, enough);
    if (stayed !== null) return stayed;
    if (enough(voting)) found ??= { group: voting, since: world.now };
  }
  return found;
}
