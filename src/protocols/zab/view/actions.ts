/** The requests on a ZAB server's card. */
import type { Actions } from '#model/actions.ts';
import { keyValueOffers } from '#protocols/shared/client/view/actions.ts';
import { serversWithQuorum } from '#protocols/shared/client/view/routes.ts';
import { isQuorum } from '#protocols/zab/node/settings.ts';
import type { State } from '#protocols/zab/node/state.ts';

export const zabActions: Actions<State> = {
  offers: keyValueOffers,
  route: (_command, context) => ({
    ...serversWithQuorum(context, ({ env }, contacts) => isQuorum(env, contacts)),
    electsLeader: true,
  }),
};
