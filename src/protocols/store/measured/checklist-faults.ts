/** The faults of the checklist's tests, and the runs that provoke wrong answers with a few users on a few keys. */
import type { ChecklistRun } from '#model/load/design-review.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { initialLayout, nextLayout, ownerOf } from '#protocols/store/node/layout.ts';
import { BALANCER, MONITOR, topologyOf } from '#protocols/store/node/topology.ts';
import { zoneNames, zoneOf } from '#protocols/store/node/zones.ts';
import { contendedLoad, runOf, slackOf, type Line, type Target } from './checklist-runs.ts';
import { idleLatency, longestDelayOf, type Settings } from './figures.ts';

type Context = { readonly design: Scenario; readonly settings: Settings };

/** When the faults of the correctness tests begin, and how long those tests go on after the last one. */
const [BEGIN_MS, AFTERWARDS_MS] = [1_500, 2_000];
const LONGEST_QUIET_MS = 20_000;

export const links = (from: readonly NodeId[], to: readonly NodeId[]): string =>
  from.flatMap((a) => to.filter((b) => b !== a).map((b) => `${a}>${b}`)).join();

/** Cuts the leader off from these nodes and the other copies. Routers can still reach it. */
export const isolate = ({ leader, copies }: Target, ...others: NodeId[]): string =>
  `partition ${leader} | ${[...copies, ...others].join()}`;

const beginOf = (design: Scenario): Millis => BEGIN_MS + slackOf(design);

/** A run under the contended load that goes on for a while after its plan. The plan's times count from `beginOf`. */
export function contended(
  { design }: Context,
  end: Millis,
  plan: (target: Target) => readonly Line[],
  changes: Scenario['config'] = {},
): readonly ChecklistRun[] {
  const begin = beginOf(design);
  const shifted = (target: Target) => plan(target).map(([at, choice]): Line => [begin + at, choice]);
  const until = begin + end + AFTERWARDS_MS + 2 * slackOf(design);
  return [runOf(design, { ...contendedLoad(design), ...changes }, shifted, until, begin + end)];
}

/** Makes requests get lost, responses come too late, and then all routers refuse their connections. */
export function troubledRequestsRun(context: Context): readonly ChecklistRun[] {
  const { design, settings } = context;
  const { routers } = topologyOf(design.config);
  const timeout = Math.min(5_000, 100 * Math.ceil((300 + 4 * idleLatency(design) + 24 * settings.serviceTime) / 100));
  const [up, down] = [links(design.clients, [BALANCER]), links([BALANCER], design.clients)];
  const [late, outage] = [timeout + 300, 2 * timeout + 800];
  const plan: readonly Line[] = [
    [0, `cut ${up}`],
    [100, 'heal'],
    [late, `slow ${down} ${timeout}ms`],
    [late + 300, `slow ${down} off`],
    ...routers.map((router): Line => [outage, `crash ${router}`]),
    ...routers.map((router): Line => [outage + 300, `restart ${router}`]),
  ];
  return contended(context, outage + 300, () => plan, {
    clientTimeout: timeout,
    clientDeadline: 2 * timeout,
    clientBreaker: 0,
  });
}

/** A move or a backup can only be caught halfway if it has at least two shards to ask. */
function withTwoShards({ shards, spareShards }: Settings, leastSpares: number) {
  return { shards: Math.max(2, shards), spareShards: Math.max(leastSpares, spareShards - (shards === 1 ? 1 : 0)) };
}

/**
 * Lets users ask for keys that are still on their way. The shard that gives up the fewest keys is the only one that is not
 * delayed, because the new shard learns of the move from the first keys that it receives.
 */
export function slowMoveRun(context: Context): readonly ChecklistRun[] {
  const changes = { ...withTwoShards(context.settings, 1), cache: false, keys: 60, keyDistribution: 'uniform' };
  const config = { ...context.settings, ...changes };
  const before = initialLayout(config);
  const after = nextLayout(before, config.shards + 1, []);
  const keys = Array.from({ length: config.keys }, (_, index) => `k${index + 1}`);
  const shards = topologyOf(config).shards.slice(0, config.shards);
  const moved = shards.map(
    (_, shard) => keys.filter((key) => ownerOf(before, key) === shard && ownerOf(after, key) !== shard).length,
  );
  const owners = shards.toSpliced(moved.indexOf(Math.min(...moved)), 1).flat();
  const plan: readonly Line[] = [
    [0, `slow ${links(owners, [MONITOR])} ${250 + 2 * longestDelayOf(context.design)}ms`],
    [0, `request ${MONITOR} add-shards 1`],
  ];
  return contended(context, 0, () => plan, changes);
}

/** Restores a backup that was taken under load, while the monitor's calls to one shard were slow. */
export function slowBackupRun(context: Context): readonly ChecklistRun[] {
  const delay = 150 + longestDelayOf(context.design);
  const plan = ({ copies }: Target): readonly Line[] => [
    [0, `slow ${links([MONITOR], copies)} ${delay}ms`],
    [0, `request ${MONITOR} backup`],
    [0, `request ${MONITOR} restore`],
  ];
  return contended(context, 4 * delay, plan, {
    ...withTwoShards(context.settings, 0),
    backup: 'snapshots',
    keys: 200,
    keyDistribution: 'uniform',
  });
}

/** The zone whose loss takes the largest share of a shard's copies and of the routers. */
export function fullestZone({ config }: Scenario): string {
  const { routers, shards } = topologyOf(config);
  const shareIn = (zone: string, nodes: readonly NodeId[]) =>
    nodes.filter((node) => zoneOf(node, config) === zone).length / nodes.length;
  const weight = (zone: string) => shareIn(zone, routers) + shareIn(zone, shards[0]!);
  return zoneNames(config).reduce((a, b) => (weight(b) > weight(a) ? b : a));
}

/** Writes for two seconds after a backup, restores the state after the last write, and reads a key. */
export function restoreRun(context: Context): readonly ChecklistRun[] {
  const { design, settings } = context;
  const stop = 2_000;
  // The last writes must be complete, because a restore rightly undoes those after its target time. With
  // many keys, few of them wait for a lock, but those may have to wait for a lease to expire.
  const lockWait = settings.locks === 'none' ? 0 : 2 * settings.lease + 1_000;
  const quiet = stop + Math.min(LONGEST_QUIET_MS, 100 * Math.ceil((30 * idleLatency(design) + lockWait) / 100));
  return contended(
    context,
    quiet + 2_000,
    () => [
      [0, `request ${MONITOR} backup`],
      ...design.clients.map((client): Line => [stop, `request ${client} load off`]),
      [quiet + 500, `request ${MONITOR} restore to ${beginOf(design) + quiet}ms`],
      [quiet + 2_000, `request ${design.clients[0]} get /k1`],
    ],
    { keys: 200, keyDistribution: 'uniform' },
  );
}
