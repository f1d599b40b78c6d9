/** In a plan, `leader` refers to the node that is the leader when the line runs. */
import { nodesOf, renameNodes } from '#model/choice-nodes.ts';
import { parseAlias, type Choice } from '#model/choice.ts';
import type { NodeId, Protocol } from '#model/protocol.ts';
import type { World } from '#model/world.ts';

/** Of the running nodes that consider themselves leader, returns the one with the highest epoch. */
export function leaderOf<S, M, D>(protocol: Protocol<S, M, D>, world: World<S, M, D>): NodeId | null {
  let leader: NodeId | null = null;
  let highest = -Infinity;
  for (const [id, record] of Object.entries(world.nodes)) {
    const epoch = record.status === 'up' && record.state !== null ? protocol.leads(record.state) : null;
    if (epoch !== null && epoch > highest) [leader, highest] = [id, epoch];
  }
  return leader;
}

function resolve<S, M, D>(protocol: Protocol<S, M, D>, world: World<S, M, D>, id: NodeId): NodeId {
  const alias = parseAlias(id);
  if (alias === null) return id;
  if (alias.shard === null) return leaderOf(protocol, world) ?? id;
  const members = Object.entries(world.nodes).filter(([node]) => protocol.shardOf?.(node) === alias.shard);
  if (alias.role === 'leader') return leaderOf(protocol, { ...world, nodes: Object.fromEntries(members) }) ?? id;
  const wanted = alias.role === 'crashed' ? 'down' : 'paused';
  return members.find(([, { status }]) => status === wanted)?.[0] ?? id;
}

/**
 * Replaces `leader` and the other aliases wherever the choice names a node. An alias stays if there is no such node.
 * Packet ids are never changed, because their numbers belong to one particular sender.
 */
export function withLeaderName<S, M, D>(protocol: Protocol<S, M, D>, world: World<S, M, D>, choice: Choice): Choice {
  if ('packet' in choice) return choice;
  return nodesOf(choice).reduce<Choice>((named, alias) => {
    const node = resolve(protocol, world, alias);
    return node === alias ? named : renameNodes(leaving(named, alias, node), (id) => (id === alias ? node : id));
  }, choice);
}

/** `partition leader | n1,n2,n3,n4,n5`: the leader leaves the group in which it is also named. */
function leaving(choice: Choice, alias: NodeId, node: NodeId): Choice {
  if (!('groups' in choice) || !nodesOf(choice).includes(alias)) return choice;
  const groups = choice.groups.map((group) => (group.includes(alias) ? group : group.filter((id) => id !== node)));
  return { ...choice, groups: groups.filter((group) => group.length > 0) };
}
