/** The requests on a Multi-Paxos server's card. */
import type { Actions } from '#model/actions.ts';
import { hasLeader } from '#protocols/multi-paxos/node/settings.ts';
import type { Durable, Message, State } from '#protocols/multi-paxos/node/state.ts';
import { topLeader } from '#protocols/multi-paxos/verify/records.ts';
import { keyValueOffers, membershipOffer } from '#protocols/shared/client/view/actions.ts';
import { anyEnv, serversWithQuorum } from '#protocols/shared/client/view/routes.ts';

export const multiPaxosActions: Actions<State, Message, Durable> = {
  offers(server, context) {
    const leader = topLeader(context.world);
    const members = leader === null ? [] : leader.configs.at(-1)!.members;
    return [...keyValueOffers(server, context), membershipOffer(server, leader?.env.self, members)];
  },
  route(_command, context) {
    const env = anyEnv(context);
    const route = serversWithQuorum(context, (state, contacts) => {
      const { members } = (topLeader(context.world) ?? state).configs.at(-1)!;
      return (
        members.includes(state.env.self) && 2 * members.filter((id) => contacts.includes(id)).length > members.length
      );
    });
    return { ...route, electsLeader: env !== null && hasLeader(env) };
  },
};
