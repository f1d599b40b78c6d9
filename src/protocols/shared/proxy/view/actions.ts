/** The action on the card of a server that is behind a balancer. */
import type { ActionOffer } from '#model/actions.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { BalancerState } from '#protocols/shared/proxy/node/state.ts';

/** A server that several balancers share is drained in each one's own menu. */
export function drainOffers(server: NodeId, { nodes }: World): readonly ActionOffer[] {
  const [balancer, other] = Object.values(nodes)
    .map(({ state }) => state as Partial<BalancerState> | null)
    .filter((state): state is BalancerState => state?.role === 'balancer' && state.nodes!.includes(server));
  if (balancer === undefined || other !== undefined) return [];
  const kind = balancer.backends[balancer.nodes.indexOf(server)]!.mode === 'enabled' ? 'drain' : 'enable';
  return [{ kind, operation: `${kind} ${server}`, via: balancer.env.self }];
}
