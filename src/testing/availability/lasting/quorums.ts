/** Which servers could serve, judging only by the network and the clients' results. It uses no checker's premise. */
import type { NodeId } from '#model/protocol.ts';
import { isLinkOpen, runningAmong } from '#model/reach.ts';
import { linkId } from '#model/world.ts';
import { except, subsets, subsetsUpTo } from '#testing/availability/faults.ts';
import type { Trial } from '#testing/availability/trial.ts';

export type Nodes = readonly NodeId[];

export const isMajorityOf = (group: Nodes, members: Nodes): boolean =>
  2 * except(members, group).length < members.length;

/** Every membership that the administrator's commands and their outcomes allow. */
export function membershipsIn({ scenario, operations }: Trial): readonly Nodes[] {
  let possible = [scenario.servers];
  for (const { command, returned } of operations) {
    const { op, node } = command as { op: string; node?: NodeId };
    if (node === undefined || op === 'transfer' || returned?.outcome === 'fail') continue;
    const changed = possible.map((old) => [...except(old, [node]), ...(op === 'add' || op === 'join' ? [node] : [])]);
    // The ring acknowledges a change when it begins.
    possible = returned?.outcome === 'ok' && scenario.protocol !== 'ring' ? changed : [...possible, ...changed];
  }
  return possible;
}

export function isGoodLink({ world }: Trial, a: NodeId, b: NodeId): boolean {
  return a === b || (isLinkOpen(world, a, b) && isLinkOpen(world, b, a) && world.links[linkId(a, b)]?.latency == null);
}

/** Every set of connected servers that are running, and have their disks and correct clock rates. */
export function healthyGroups(trial: Trial, actions: readonly string[]): readonly Nodes[] {
  const { world, scenario } = trial;
  const healthy = runningAmong(world, scenario.servers).filter(
    (id) => world.nodes[id]!.clock.rate === 1 && !actions.some((action) => action.endsWith(`${id} empty`)),
  );
  return subsetsUpTo(healthy, healthy.length).filter((group) =>
    subsets(group, 2).every(([a, b]) => isGoodLink(trial, a!, b!)),
  );
}

export function fastestClock({ world, scenario }: Trial): number {
  return Math.max(1, ...runningAmong(world, scenario.servers).map((id) => world.nodes[id]!.clock.rate));
}
