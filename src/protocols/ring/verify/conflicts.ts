/** Records the removals, overlapping moves and forgotten changes of the ring, and the writes that they endanger. */
import { toObject, valueAt, withValue } from '#base/key-table.ts';
import { differingKeys } from '#base/key-table-diff.ts';
import type { NodeId } from '#model/protocol.ts';
import { isForward, sameRing } from '#protocols/ring/node/membership.ts';
import { allReplicasOf, type Cluster } from '#protocols/ring/node/routes.ts';
import type { Message } from '#protocols/ring/node/state.ts';
import { holders, type CausalHistory, type KnownVersion } from './causal-history.ts';
import { removedServer, type AppliedCommand } from './membership-commands.ts';
import { contents, type Changed, type Disk, type RingMoment, type RingWorld } from './records.ts';
import { completeRing, completesMove, disagreeOn, replicasOn, type RingPair } from './ring-changes.ts';

/** The part of the observer's record that this file reads and assigns. */
interface Written extends Cluster, CausalHistory {
  readonly commands: readonly AppliedCommand[];
  versions: CausalHistory['versions'];
  conflicts: readonly RingPair[];
}

const MOST_CONFLICTS = 100;

export function observeConflicts(observed: Written, moment: RingMoment, was: RingWorld, change: Changed): void {
  const { id: node, before, after } = change;
  const { world } = moment;
  const removed = removedServer(observed.commands, moment, change);
  if (removed !== null) markRemovedCopies(observed, removed, contents(world.nodes[removed]));
  if (before === null || after === null || before.ring === after.ring) return;
  const rings = [before.ring, after.ring] as const;
  const hasForgotten = moment.choice?.type === 'restart' && !isForward(...rings);
  if (hasForgotten || (removed !== null && removed !== node)) recordConflict(observed, rings);
  // Forgetting a move that is still in progress affects only later writes.
  if (hasForgotten) endanger(observed, 'ring-change', ({ key }) => disagreeOn(observed, key, rings, ['natural']));
  else if (completesMove(change)) markOverlappingMove(observed, node, was, world);
}

/** Records the writes that a server has just deleted because it is no longer a replica of their key. */
export function observeMovedKeys(observed: Written, { id: node, before, after }: Changed): void {
  if (before === null || after === null || observed.commands.length === 0) return;
  for (const key of differingKeys(before.store, after.store)) {
    const versions = valueAt(observed.versions, key);
    if (versions === undefined || valueAt(after.store, key) !== undefined) continue;
    if (allReplicasOf(replicasOn(observed, after.ring, key)).includes(node)) continue;
    const marked = versions.map((version) => {
      const { movedFrom = [] } = version;
      return movedFrom.includes(node) ? version : { ...version, movedFrom: [...movedFrom, node] };
    });
    observed.versions = withValue(observed.versions, key, marked);
  }
}

/** Records the pending writes whose hint a leaving server has just deleted, if the receiver has them on its disk. */
export function observePassedHint(observed: Written, { packet, world }: RingMoment, change: Changed): void {
  const { id: node, before, after } = change;
  const message = packet?.message as Message | undefined;
  if (message?.type !== 'HandoffOk' || message.why !== 'leaving') return;
  const has = (disk: Disk, version: KnownVersion): boolean =>
    disk !== null && holders(observed, [[node, disk]], version, true).length > 0;
  const received = contents(world.nodes[packet!.from]);
  const isPassedOn = (version: KnownVersion): boolean =>
    version.acked === null && has(before, version) && !has(after, version) && has(received, version);
  const versions = valueAt(observed.versions, message.key) ?? [];
  if (!versions.some(isPassedOn)) return;
  const marked = versions.map((version) =>
    isPassedOn(version) ? { ...version, passedOnBy: [...(version.passedOnBy ?? []), node] } : version,
  );
  observed.versions = withValue(observed.versions, message.key, marked);
}

/** A server that finishes its move without having heard of another change has exchanged keys with the wrong servers. */
function markOverlappingMove(observed: Written, node: NodeId, ...worlds: readonly RingWorld[]): void {
  for (const world of worlds) {
    const rings = [contents(world.nodes[node])!.ring, completeRing(observed, world)] as const;
    if (sameRing(...rings)) continue;
    recordConflict(observed, rings);

    endanger(observed, 'ring-change', ({ key }) => disagreeOn(observed, key, rings, ['natural']));
  }
}

function markRemovedCopies(observed: Written, node: NodeId, disk: Disk): void {
  const disks = disk === null ? [] : [[node, disk] as const];
  endanger(observed, 'server-removed', (version) => holders(observed, disks, version, true).length > 0);
}

function recordConflict(observed: Written, rings: RingPair): void {
  observed.conflicts = [...observed.conflicts, rings].slice(-MOST_CONFLICTS);
}

/** A version keeps the first cause that affected it. */
export function endanger(
  observed: Written,
  cause: NonNullable<KnownVersion['endangeredBy']>,
  isAffected: (version: KnownVersion) => boolean,
  keys: readonly string[] = Object.keys(toObject(observed.versions)),
): void {
  const mark = (version: KnownVersion): KnownVersion =>
    isAffected(version) ? { endangeredBy: cause, ...version } : version;
  for (const key of keys) {
    const versions = valueAt(observed.versions, key) ?? [];
    if (versions.some(isAffected)) observed.versions = withValue(observed.versions, key, versions.map(mark));
  }
}
