/** What the observer sees of a server: its memory while it is up, and its disk. Properties and views read records through this. */
import type { Env, NodeId } from '#model/protocol.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';
import { memoryOf, diskOf, writtenOf, latestOf, recordChange } from '#protocols/kit/verify/records.ts';
import { votersOf } from '#protocols/zab/node/settings.ts';
import type { Durable, Message, ServerState, State } from '#protocols/zab/node/state.ts';
import type { Zxid } from '#protocols/zab/node/zxid.ts';

export type ZabRecord = NodeRecord<State, Durable>;
export type ZabWorld = World<State, Message, Durable>;
export type ZabMoment = Moment<State, Message, Durable>;

export { memoryOf, diskOf, writtenOf, latestOf, recordChange };

/** Every server of which anything is known: in memory (null: it is down), what a power failure would leave, and the latest. */
export function serversIn({ nodes }: ZabWorld) {
  return Object.entries(nodes).flatMap(([node, record]) => {
    const latest = latestOf(record);
    return latest === null ? [] : [{ node, state: memoryOf(record), disk: diskOf(record), latest }];
  });
}
export type ZabServer = ReturnType<typeof serversIn>[number];

/** The memories of those that are up. */
export function serversUp({ nodes }: ZabWorld): readonly ServerState[] {
  return Object.values(nodes).flatMap((record) => memoryOf(record) ?? []);
}

/** A majority counted by the observer: the servers' own reckoning may be what is broken. */
export function isTrueQuorum(env: Env, has: (id: NodeId) => boolean): boolean {
  const voters = votersOf(env);
  return 2 * voters.filter(has).length > voters.length;
}

/** Every server that leads, as far as it knows: established or not yet. */
export function leadersOf(world: ZabWorld): readonly ServerState[] {
  return serversUp(world).filter(({ role }) => role === 'LEADING');
}

/** The leader of the highest epoch; null: nobody believes to lead. Among several that have no epoch yet, any. */
export function topLeader(world: ZabWorld): ServerState | null {
  // One that serves is of more interest than one that was only elected.
  const rank = ({ currentEpoch, phase }: ServerState) => currentEpoch + (phase === 'BROADCAST' ? 0.5 : 0);
  return leadersOf(world).toSorted((a, b) => rank(b) - rank(a))[0] ?? null;
}

export type VoteRank = { readonly peerEpoch: number; readonly zxid: Zxid };

/** True if the first is the better vote. */
export function isBetterVote(a: VoteRank, b: VoteRank): boolean {
  return a.peerEpoch > b.peerEpoch || (a.peerEpoch === b.peerEpoch && a.zxid > b.zxid);
}
