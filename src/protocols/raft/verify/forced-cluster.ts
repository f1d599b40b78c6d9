/** What the checkers know about a forced new cluster: it ends all guarantees, and it loses the writes that its survivor missed. */
import { items } from '#base/sequence.ts';
import type { Assumption } from '#model/property.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { configAt } from '#protocols/raft/node/configuration.ts';
import type { Claims, Durable, Message, State } from '#protocols/raft/node/state.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import type { ForcedCluster, RaftObserved } from './observer.ts';
import { latestOf, type RaftMoment, type RaftWorld } from './records.ts';

const claimed = claimsOf<Claims>();

function isForcing({ choice, effects }: Moment): boolean {
  return choice?.type === 'request' && effects.some((one) => one.type === 'note' && one.note === 'forces-new-cluster');
}

export const NO_FORCED_CLUSTER: Assumption<State, Message, Durable> = { kind: 'forced-cluster', isBrokenBy: isForcing };

/** `before` is what had been observed until this event. */
export function observeForced(before: RaftObserved, moment: RaftMoment, was: RaftWorld): readonly ForcedCluster[] {
  const { node, world } = moment;
  const { forced } = before;
  if (isForcing(moment)) return [...forced, { node: node!, seq: world.seq, missed: findMissed(before, was, node!) }];
  return forced.length === 0 ? forced : withoutRetried(forced, moment);
}

function findMissed(observed: RaftObserved, { nodes }: RaftWorld, survivor: NodeId): readonly OpId[] {
  const { base, entries } = latestOf(nodes[survivor])!.log;
  const kept = new Set(entries.flatMap((entry) => (entry.kind === 'command' ? `${entry.client}.${entry.seq}` : [])));
  const missed = [...Object.entries(observed.executed), ...Object.entries(observed.executedWithoutSession)]
    .flatMap(([client, indices]) => items(indices).map((index, place) => ({ op: `${client}.${place + 1}`, index })))
    .filter(({ op, index }) => index > base && !kept.has(op))
    .toSorted((a, b) => a.index - b.index);
  return [...new Set(missed.map(({ op }) => op))];
}

/** A client that had no response yet may send its command again, to the new cluster. */
function withoutRetried(forced: readonly ForcedCluster[], moment: RaftMoment): readonly ForcedCluster[] {
  const ops = claimed(moment, 'applies').flatMap(({ client, seq, executed }) => (executed ? `${client}.${seq}` : []));
  const isRetried = ({ node, missed }: ForcedCluster): boolean =>
    ops.some((op) => missed.includes(op)) && isInForcedCluster(moment.world, moment.node!, node);
  if (!forced.some(isRetried)) return forced;
  return forced.map((one) => (isRetried(one) ? { ...one, missed: one.missed.filter((op) => !ops.includes(op)) } : one));
}

/** Whether the server belongs to the cluster that `survivor` has forced, and not to the old one. */
export function isInForcedCluster({ nodes }: RaftWorld, server: NodeId, survivor: NodeId): boolean {
  const disk = latestOf(nodes[server]);
  if (disk === null) return false;
  const { expelled } = configAt(disk.log, disk.snapshot, Infinity).config;
  return expelled !== undefined && !expelled.includes(survivor);
}
