/** The requests on the cards of the coordinator and the participants. */
import type { ActionOffer, Actions } from '#model/actions.ts';
import { anyEnv, anyServer } from '#protocols/shared/client/view/routes.ts';
import { isVoteNo } from '#protocols/shared/transactions/node/operation-text.ts';
import { transactionAt, upcomingParticipants } from '#protocols/shared/transactions/view/actions.ts';
import { ownersIn } from '#protocols/three-phase/node/settings.ts';
import type { Durable, Message, State } from '#protocols/three-phase/node/state.ts';
import { decisionOf } from '#protocols/three-phase/node/turn.ts';
import { threePhaseCommands } from '#protocols/three-phase/text/commands.ts';

const parse = (command: string) => (isVoteNo(command) ? null : threePhaseCommands.parse(command));

export const threePhaseActions: Actions<State, Message, Durable> = {
  offers(server, context): readonly ActionOffer[] {
    const { state } = context.world.nodes[server]!;
    if (state?.kind !== 'server' || state.willVoteNo) return [];
    const owners = ownersIn(state.env);
    const request = transactionAt(state.env.servers[0]!, owners, context);
    if (server === request.to) return [{ kind: 'transact', request }];
    const upcoming = upcomingParticipants(context, owners, parse, (tid) => decisionOf(state, tid) !== null);
    const isInvolved = Object.keys(state.live).length > 0 || upcoming.includes(server);
    return [{ kind: 'voteNo', operation: 'vote no', ...(!isInvolved && { request }) }];
  },
  route: (_command, context) => anyServer(context),
  usualCommand(context) {
    const env = anyEnv(context);
    return env && transactionAt(env.self, ownersIn(env), context).command;
  },
};
