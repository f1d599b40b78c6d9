/** The actions on the cards of clients and servers. */
import type { Actions } from '#model/actions.ts';
import { isBalancer, type State } from '#protocols/balancer/node/state.ts';
import { loadOffer, speedOffer } from '#protocols/shared/load/view/actions.ts';
import { drainOffers } from '#protocols/shared/proxy/view/actions.ts';

export const balancerActions: Actions<State> = {
  offers(server, { world }) {
    const { state } = world.nodes[server]!;
    const speed = state?.kind === 'server' && !isBalancer(state) ? [speedOffer(state)] : [];
    return [...speed, ...drainOffers(server, world)];
  },
  clientOffers(client, { world }) {
    const { state } = world.nodes[client]!;
    return state?.kind === 'client' ? [{ kind: 'fetch', operation: 'get /' }, loadOffer(state)] : [];
  },
};
