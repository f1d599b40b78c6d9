/** Finds the parts of the grid of shards that the checkers' violations name. */
import { liveShards, shardOf, CONTROLLER } from '#protocols/sharded/node/layout.ts';
import type { PropertyFailure } from '#model/view.ts';
import type { Config, GroupId, ShardId } from '#protocols/sharded/node/state.ts';
import { holdersOf, type ShardedObserved } from '#protocols/sharded/verify/observer.ts';

/** The parameters with which the properties in `verify/properties.ts` say where they failed. */
interface Place {
  readonly group?: GroupId;
  readonly groups?: readonly GroupId[];
  /** The groups with the most and the fewest shards. `least` is a number of moves in another property. */
  readonly most?: GroupId;
  readonly least?: GroupId | number;
  readonly shard?: ShardId;
  readonly moved?: readonly ShardId[];
  readonly key?: string;
  readonly tid?: string;
  readonly op?: string;
  readonly client?: string;
  readonly seq?: number;
  readonly config?: number;
  readonly was?: number;
}

export interface Marks {
  readonly cells: readonly { readonly group: GroupId; readonly shard: ShardId }[];
  readonly groups: readonly GroupId[];
}

/** An id such as `c1.3/g2.9` names the client's request and the coordinator's log entry. */
export function parseTid(tid: string) {
  const [client, seq, coordinator] = tid.split(/[./]/);
  return { client: client!, op: `${client}.${seq}`, coordinator: coordinator! };
}

/** The transaction that a failure names, directly or by its request. */
export function transactionNamedBy({ params }: PropertyFailure, { outcomes }: ShardedObserved): string | undefined {
  const { tid, client, seq, op = `${client}.${seq}` } = params as Place;
  return tid ?? Object.keys(outcomes).findLast((known) => parseTid(known).op === op);
}

/**
 * A violation marks the cells of the shards that it names. If it names none, it marks its groups, unless it is about
 * `shownTid`, whose row shows it.
 */
export function marksOf(
  failures: readonly PropertyFailure[],
  stored: ShardedObserved,
  config: Config,
  shownTid: string | null,
): Marks {
  const marks = failures
    .filter(({ isViolation }) => isViolation)
    .map((failure): Marks => {
      const tid = transactionNamedBy(failure, stored);
      const groups = groupsNamedBy(failure.params, tid);
      const cells = shardsNamedBy(failure, stored, config).flatMap((shard) => {
        const holders = holdersOf(stored, shard).map(([group]) => group);
        const named = holders.filter((group) => groups.includes(group));
        // The mark follows a shard that has left the group.
        return (named.length > 0 ? named : holders).map((group) => ({ group, shard }));
      });
      return { cells, groups: cells.length > 0 || tid === shownTid ? [] : groups };
    });
  return { cells: marks.flatMap(({ cells }) => cells), groups: marks.flatMap(({ groups }) => groups) };
}

function groupsNamedBy({ group, groups, most, least }: Place, tid: string | undefined): readonly GroupId[] {
  if (group !== undefined) return [group];
  if (most !== undefined) return [most, least as GroupId];
  return groups ?? (tid === undefined ? [] : [parseTid(tid).coordinator]);
}

function shardsNamedBy(failure: PropertyFailure, stored: ShardedObserved, newest: Config): readonly ShardId[] {
  const { shard, moved, key, client, config, was } = failure.params as Place;
  if (shard !== undefined) return [shard];
  if (client !== undefined && config !== undefined) return movedBetween(stored, config, was!);
  return moved ?? (key === undefined ? failure.keys : [key]).map((one) => shardOf(newest, one));
}

/** The shards that a client looks for in the wrong group after it has gone back to an older configuration. */
function movedBetween({ groups }: ShardedObserved, older: number, newer: number): readonly ShardId[] {
  const controller = groups[CONTROLLER]?.machine;
  const configs = controller?.kind === 'controller' ? controller.configs : [];
  const [from, to] = [configs[older], configs[newer]];
  return from && to ? liveShards(to).filter((shard) => from.owners[shard] !== to.owners[shard]) : [];
}
