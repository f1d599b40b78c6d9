/** The requests on a Raft server's card. */
import type { ActionOffer, Actions } from '#model/actions.ts';
import type { NodeId } from '#model/protocol.ts';
import { membersOf } from '#protocols/raft/node/configuration.ts';
import type { Durable, Message, State } from '#protocols/raft/node/state.ts';
import { topLeader, type RaftWorld } from '#protocols/raft/verify/records.ts';
import { keyValueOffers } from '#protocols/shared/client/view/actions.ts';

export const raftActions: Actions<State, Message, Durable> = {
  offers: (server, context) => [...keyValueOffers(server, context), membershipOffer(server, context.world)],
};

/** A membership change goes to the newest leader. */
function membershipOffer(server: NodeId, world: RaftWorld): ActionOffer {
  const leader = topLeader(world);
  if (leader === null) return { kind: 'remove', refused: { kind: 'no-leader' } };
  const to = leader.env.self;
  return membersOf(leader.config).includes(server)
    ? { kind: 'remove', request: { to, command: `remove ${server}` } }
    : { kind: 'join', request: { to, command: `add ${server}` } };
}
