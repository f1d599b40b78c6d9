/** The requests on a Raft server's card. */
import type { Actions } from '#model/actions.ts';
import { isQuorum, membersOf } from '#protocols/raft/node/configuration.ts';
import type { Durable, Message, State } from '#protocols/raft/node/state.ts';
import { topLeader } from '#protocols/raft/verify/records.ts';
import { keyValueOffers, membershipOffer } from '#protocols/shared/client/view/actions.ts';
import { serversWithQuorum } from '#protocols/shared/client/view/routes.ts';

export const raftActions: Actions<State, Message, Durable> = {
  offers(server, context) {
    const leader = topLeader(context.world);
    const members = leader === null ? [] : membersOf(leader.config);
    return [...keyValueOffers(server, context), membershipOffer(server, leader?.env.self, members)];
  },
  route: (_command, context) => ({
    ...serversWithQuorum(context, ({ env, config: own }, contacts) => {
      // A removed server may not know that it has been removed.
      const config = topLeader(context.world)?.config ?? own;
      return membersOf(config).includes(env.self) && isQuorum(env, config, (id) => contacts.includes(id));
    }),
    electsLeader: true,
  }),
};
