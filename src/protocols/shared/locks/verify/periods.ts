/** When clients waited for a lock, and when nodes were paused, down or cut off. */
import type { Millis, NodeId } from '#model/protocol.ts';
import { linkId } from '#model/world.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import {
  clientOf,
  remember,
  wantedBy,
  type Cluster,
  type LockMoment,
  type LockRecord,
  type LockWorld,
} from './records.ts';

export interface Period {
  readonly node: NodeId;
  readonly kind: 'waiting' | 'paused' | 'down' | 'cut';
  /** The lock that the client is waiting for. */
  readonly lock: string | null;
  readonly from: Millis;
  /** Null while it is still in progress. */
  readonly to: Millis | null;
}

/** Returns the same list if no period begins or ends. */
export function withPeriods(known: readonly Period[], moment: LockMoment, was: LockWorld): readonly Period[] {
  const { choice, world } = moment;
  const node = choice !== null && 'node' in choice ? choice.node : moment.node;
  const [before, after] = node === null ? [] : [was.nodes[node], world.nodes[node]];
  if (node === null || before === undefined || after === undefined) return known;
  let periods = known;
  if (after.status !== before.status) {
    periods = ended(periods, node, false, world.now);
    if (after.status !== 'up') periods = begun(periods, node, after.status, null, world.now);
  }
  const lock = wanted(after);
  if (lock !== wanted(before)) {
    periods = ended(periods, node, true, world.now);
    if (lock !== null) periods = begun(periods, node, 'waiting', lock, world.now);
  }
  return periods;
}

/** A client is cut off while it can exchange messages with no lock server. */
export function withCuts(known: readonly Period[], cluster: Cluster, { links, now }: LockWorld): readonly Period[] {
  const isCut = (from: NodeId, to: NodeId) => links[linkId(from, to)]?.cut === true;
  return cluster.clients.reduce((cuts, client) => {
    if (!lockServers(cluster).every((server) => isCut(client, server) || isCut(server, client)))
      return ended(cuts, client, false, now);
    return cuts.some(({ node, to }) => node === client && to === null) ? cuts : begun(cuts, client, 'cut', null, now);
  }, known);
}

function begun(
  periods: readonly Period[],
  node: NodeId,
  kind: Period['kind'],
  lock: string | null,
  now: Millis,
): readonly Period[] {
  return remember<Period>(periods, { node, kind, lock, from: now, to: null }, ({ to }) => to !== null);
}

/** A node has at most one open waiting period and one other open period. */
function ended(periods: readonly Period[], node: NodeId, waiting: boolean, now: Millis): readonly Period[] {
  const place = periods.findLastIndex(
    (one) => one.to === null && one.node === node && (one.kind === 'waiting') === waiting,
  );
  if (place < 0) return periods;
  const { kind, lock, from } = periods[place]!;
  return periods.with(place, { node, kind, lock, from, to: now });
}

function wanted(record: LockRecord): string | null {
  const state = clientOf(record);
  return state === null ? null : wantedBy(state);
}
