/** Who can work together: servers that are up, with true clocks and whole links between them, on a network that is fast enough. */
import { nodeOf } from '#model/choice-nodes.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { linkId, type Moment, type World } from '#model/world.ts';

/** Up, and with a clock that nobody ever touched: one that was put back keeps a server still for as long. */
export function isHealthy({ nodes }: Pick<World, 'nodes'>, id: NodeId): boolean {
  const { status, clock } = nodes[id] ?? {};
  return status === 'up' && clock?.rate === 1 && clock.reading === clock.at;
}

/** True if nothing was ever done to the links between two servers that is not undone. */
export function isLinkHealthy({ links }: Pick<World, 'links'>, a: NodeId, b: NodeId): boolean {
  return links[linkId(a, b)] === undefined && links[linkId(b, a)] === undefined;
}

/** A round trip must fit between heartbeat and timeout, or timeouts are no surprise. */
export function isFastEnough({ network }: Pick<World, 'network'>, heartbeat: Millis, timeout: Millis): boolean {
  return network.loss === 0 && network.latency[1] * 2 + heartbeat < timeout;
}

/** True if more than half of them agree: a majority as it ought to be, whatever rule servers have switched off. */
export function isMajority(voters: readonly NodeId[], agrees: (id: NodeId) => boolean): boolean {
  let count = 0;
  for (const id of voters) if (agrees(id)) count += 1;
  return count * 2 > voters.length;
}

/** Running servers with correct clocks that can all reach each other: each one is compared with those before it. */
export function connectedGroup(world: Pick<World, 'nodes' | 'links'>, servers: readonly NodeId[]): readonly NodeId[] {
  const connected: NodeId[] = [];
  for (const id of servers) {
    if (!connected.includes(id) && isHealthy(world, id) && connected.every((other) => isLinkHealthy(world, id, other)))
      connected.push(id);
  }
  return connected;
}

/** True if this moment may have changed which servers can reach each other. */
export function connectivityChanged(
  { world, node, choice }: Pick<Moment, 'world' | 'node' | 'choice'>,
  was: Pick<World, 'nodes' | 'links' | 'network'>,
): boolean {
  if (world.links !== was.links || world.network !== was.network) return true;
  const touched = node ?? (choice === null ? null : nodeOf(choice));
  if (touched === null) return false;
  const [before, after] = [was.nodes[touched], world.nodes[touched]];
  return before?.status !== after?.status || before?.clock !== after?.clock;
}
