/** Keeps a plan's partitions the same experiment in a cluster of another size, and detects when they are not. */
import { linksBetween } from '#kernel/partitions.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { linkId } from '#model/world.ts';

type Nodes = readonly NodeId[];

/** A plan, and the servers that count towards a majority. */
type Cluster = Pick<Scenario, 'plan' | 'servers'>;

const sizesOf = (groups: readonly Nodes[], servers: Nodes): readonly number[] =>
  groups.map((group) => group.filter((id) => servers.includes(id)).length);

/** The index of the group that has a majority, or -1. */
const majorityIn = (groups: readonly Nodes[], servers: Nodes): number =>
  sizesOf(groups, servers).findIndex((size) => 2 * size > servers.length);

/** The servers that the plan has not crashed before this line. */
function runningAt({ plan, servers }: Cluster, index: number): Nodes {
  const changes = plan
    .slice(0, index)
    .flatMap(([, one]) => (one.type === 'crash' || one.type === 'restart' ? [one] : []));
  return servers.filter((id) => changes.findLast(({ node }) => node === id)?.type !== 'crash');
}

/** The nodes that have a part of their own in the plan, as opposed to filling a side of a partition. */
export function actorsIn({ plan, servers }: Cluster): Nodes {
  return plan.flatMap(([, choice]) =>
    choice.type === 'partition'
      ? choice.groups.filter((group) => sizesOf([group], servers)[0] === 1).flat()
      : nodesOf(choice),
  );
}

/**
 * Adapts `line`, which is line `index` of the original plan under the new names. If that named every running server, the
 * `added` ones join its largest side. A side that has lost its majority takes servers other than `actors` from the rest.
 */
export function regroup(
  original: Cluster,
  index: number,
  line: Planned,
  { servers, added, actors }: Record<'servers' | 'added' | 'actors', Nodes>,
): readonly Planned[] {
  const [[, was], [at, choice]] = [original.plan[index]!, line];
  if (was.type !== 'partition' || choice.type !== 'partition') return [line];
  const groups = choice.groups.map((group) => [...group]);
  const majority = majorityIn(was.groups, original.servers);
  if (runningAt(original, index).every((id) => was.groups.flat().includes(id))) {
    const sizes = sizesOf(was.groups, original.servers);
    const largest = groups.filter((_, side) => sizes[side] === Math.max(...sizes));
    for (const [count, id] of added.entries()) largest[count % largest.length]!.push(id);
  }
  for (const id of servers.filter((one) => !actors.includes(one)).toReversed()) {
    if (majority < 0 || majorityIn(groups, servers) === majority) break;
    const side = groups.findIndex((group) => group.includes(id));
    if (side >= 0 && side !== majority && sizesOf(groups, servers)[side]! > 1)
      groups[majority]!.push(...groups[side]!.splice(groups[side]!.indexOf(id), 1));
  }
  const kept = groups.filter((group) => group.length > 0);
  return kept.length < 2 ? [] : [[at, { ...choice, groups: kept }]];
}

/** For each line that cuts links: whether it splits the running servers, and which side has the majority. */
function describeSplits(cluster: Cluster): readonly string[] {
  return cluster.plan.flatMap(([, choice], index) => {
    if (choice.type !== 'partition' && choice.type !== 'cut') return [];
    const cut = choice.type === 'partition' ? linksBetween(choice.groups) : choice.links;
    const running = runningAt(cluster, index);
    const side = new Set(running.slice(0, 1));
    for (const a of side)
      for (const b of running) if (!cut.includes(linkId(a, b)) && !cut.includes(linkId(b, a))) side.add(b);
    if (side.size === running.length) return 'connected';
    return choice.type === 'partition' ? `majority ${majorityIn(choice.groups, cluster.servers)}` : 'split';
  });
}

export function splitsAlike(one: Cluster, other: Cluster): boolean {
  return describeSplits(one).join() === describeSplits(other).join();
}
