/**
 * Predicts how many acknowledged writes a failover would lose. It assumes that the primary crashes now and stays down, and
 * that no other fault begins or ends. Messages that the primary has already sent may arrive before the promotion or after it.
 */
import { items } from '#base/sequence.ts';
import type { NodeId } from '#model/protocol.ts';
import { isStopped, linkId, type Packet } from '#model/world.ts';
import { mutates } from '#protocols/shared/client/node/key-value.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { candidateOf } from '#protocols/primary-backup/node/log.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import { ruleOn } from '#protocols/primary-backup/node/rules.ts';
import type { Policy, ServerState } from '#protocols/primary-backup/node/state.ts';
import { carries, hasEntry, type Relied } from './guarantees.ts';
import type { ClusterWorld, Observed } from './observer.ts';

/** The writes that are lost if this replica is promoted: `certain` in any case, and `possible` at worst. */
export interface Outlook {
  readonly node: NodeId;
  readonly certain: readonly Relied[];
  readonly possible: readonly Relied[];
}

export type FailoverForecast =
  /** `primary` is null if there is none, so that the failover is all that remains to happen. */
  | { readonly kind: 'failover'; readonly primary: NodeId | null; readonly outlooks: readonly Outlook[] }
  /** Too few replicas are running or reachable. `unreplicated` are the writes that no other server has. */
  | { readonly kind: 'stuck'; readonly primary: NodeId | null; readonly unreplicated: readonly Relied[] }
  /** Several servers act as the primary. Each outlook lists the acknowledged writes that one of them lacks. */
  | { readonly kind: 'split-brain'; readonly outlooks: readonly Outlook[] };

/** The acknowledged writes whose responses are still on their way to the clients. */
export function writesInFlight({ packets }: ClusterWorld, { pending }: Observed): readonly Relied[] {
  return Object.values(pending).flatMap((entry) =>
    entry !== null &&
    mutates(entry.command) &&
    packets.some(({ to, message }) => message.type === 'ClientReply' && `${to}.${message.seq}` === entry.op)
      ? [entry]
      : [],
  );
}

/** Writes that are already lost are counted only in a split brain. */
export function forecastOf(world: ClusterWorld, observed: Observed, policy: Policy): FailoverForecast {
  const running = policy.members.flatMap((id) => memoryOf(world.nodes[id]) ?? []);
  const primaries = running.filter(({ role }) => role === 'primary');
  const [all, coming] = [items(observed.writes.all), writesInFlight(world, observed)];
  if (primaries.length > 1) {
    const outlooks = primaries.map(({ env, log }) => {
      const isMissing = (write: Relied) => !hasEntry(log, write);
      return { node: env.self, certain: all.filter(isMissing), possible: [...all, ...coming].filter(isMissing) };
    });
    return { kind: 'split-brain', outlooks };
  }
  const primary = primaries[0]?.env.self ?? null;
  const lost = new Set(observed.writes.lost.map(({ op }) => op));
  const writes = all.filter(({ op }) => !lost.has(op));
  const replicas = running.filter(({ role, env }) => role === 'replica' && world.nodes[env.self]!.status === 'up');
  const { eligible, reachable } = candidatesOf(world, replicas, policy);
  if (eligible.length === 0) {
    const logs = policy.members.flatMap((id) => (id === primary ? [] : (latestOf(world.nodes[id])?.log ?? [])));
    return {
      kind: 'stuck',
      primary,
      unreplicated: writes.filter((write) => !logs.some((log) => hasEntry(log, write))),
    };
  }
  const outlooks = eligible.map((state): Outlook => {
    // An automatic failover may pick any replica that has overtaken this one by then.
    const rivals = policy.failover === 'operator' ? [state] : reachable;
    const [chances, isSafe] = [rivals.map((rival) => mayKeep(world, rival)), mustKeep(world, state)];
    return {
      node: state.env.self,
      certain: writes.filter((write) => !chances.some((keeps) => keeps(write))),
      possible: [...writes, ...coming].filter((write) => !isSafe(write)),
    };
  });
  return { kind: 'failover', primary, outlooks };
}

/** `reachable` are the replicas that can take part in a failover, and `eligible` those that would win one now. */
function candidatesOf(world: ClusterWorld, replicas: readonly ServerState[], policy: Policy) {
  const env = replicas[0]?.env;
  if (policy.failover === 'operator' || env === undefined) return { eligible: replicas, reachable: replicas };
  const organisers = policy.monitor === null ? replicas.map((state) => state.env.self) : [policy.monitor];
  const quorum = ruleOn(env, 'failover-quorum') ? policy.quorum : 1;
  const rank = ruleOn(env, 'promote-most-advanced') ? quorum : 1;
  // A failover that has begun may already have votes from servers that can no longer be reached.
  const hasBegun =
    world.packets.some(({ message }) => message.type === 'Promote' || message.type === 'Vote') ||
    organisers.some((id) => memoryOf(world.nodes[id])?.campaign != null);
  const groups = organisers
    .filter((id) => hasBegun || world.nodes[id]!.status === 'up')
    .map((id) => replicas.filter((state) => hasBegun || areLinked(world, id, state.env.self)))
    .filter((group) => group.length >= quorum);
  const wins = (state: ServerState, group: readonly ServerState[]) =>
    group.includes(state) && group.filter((other) => !isAhead(other, state)).length >= rank;
  return {
    eligible: replicas.filter((state) => groups.some((group) => wins(state, group))),
    reachable: replicas.filter((state) => groups.some((group) => group.includes(state))),
  };
}

function areLinked({ links }: ClusterWorld, a: NodeId, b: NodeId): boolean {
  return [links[linkId(a, b)], links[linkId(b, a)]].every((link) => link?.cut !== true && link?.held !== true);
}

function isAhead(one: ServerState, other: ServerState): boolean {
  const [a, b] = [candidateOf('', one.log), candidateOf('', other.log)];
  return (a.epoch - b.epoch || a.index - b.index) > 0;
}

function arriving(world: ClusterWorld, { env }: ServerState): readonly Message[] {
  const isMoving = (packet: Packet<Message>) =>
    !packet.held && world.links[linkId(packet.from, packet.to)]?.held !== true && !isStopped(world, packet);
  return world.packets.filter((packet) => packet.to === env.self && isMoving(packet)).map(({ message }) => message);
}

/** Returns a test for whether the replica has a write, or can still receive it. */
function mayKeep(world: ClusterWorld, state: ServerState): (write: Relied) => boolean {
  const messages = arriving(world, state);
  return (write) => hasEntry(state.log, write) || messages.some((message) => carries(message, write));
}

/** Returns a test for whether the replica has a write, and neither its promotion nor a message can remove it. */
function mustKeep(world: ClusterWorld, state: ServerState): (write: Relied) => boolean {
  const { log, applied, policy, env } = state;
  const keepsAll = ruleOn(env, 'apply-before-promotion') && (policy.promotionApplies || policy.failover !== 'operator');
  const messages = arriving(world, state);
  const removes = (message: Message, write: Relied) =>
    (message.type === 'Snapshot' || (message.type === 'CatchUp' && message.after < write.index)) &&
    !carries(message, write);
  return (write) =>
    hasEntry(log, write) &&
    (keepsAll || write.index <= applied) &&
    !messages.some((message) => removes(message, write));
}
