/** The actions on the cards of clients, routers and storage nodes. */
import type { Actions } from '#model/actions.ts';
import { loadOffer, speedOffer } from '#protocols/shared/load/view/actions.ts';
import { drainOffers } from '#protocols/shared/proxy/view/actions.ts';
import type { State } from '#protocols/store/node/state.ts';

export const storeActions: Actions<State> = {
  offers(server, { world }) {
    const { state } = world.nodes[server]!;
    return state?.kind === 'server' && state.role === 'storage' ? [speedOffer(state.work)] : drainOffers(server, world);
  },
  clientOffers(client, { world }) {
    const { state } = world.nodes[client]!;
    if (state?.kind !== 'client') return [];
    return [
      { kind: 'post', about: '/cart', operation: 'post /cart' },
      { kind: 'fetch', about: '/cart', operation: 'get /cart' },
      loadOffer(state),
    ];
  },
};
