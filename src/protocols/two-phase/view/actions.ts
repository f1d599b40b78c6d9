/** The requests on the cards of coordinators and participants. */
import type { ActionContext, ActionOffer, Actions } from '#model/actions.ts';
import { runningAmong } from '#model/reach.ts';
import { anyEnv, serversWithQuorum } from '#protocols/shared/client/view/routes.ts';
import { transactionAt, upcomingParticipants } from '#protocols/shared/transactions/view/actions.ts';
import { isOperation } from '#protocols/two-phase/node/operator.ts';
import { coordinates, coordinatorsIn, participantsIn } from '#protocols/two-phase/node/settings.ts';
import type { Durable, Message, ServerState, State } from '#protocols/two-phase/node/state.ts';
import { twoPhaseCommands } from '#protocols/two-phase/text/commands.ts';

type Context = ActionContext<State, Message, Durable>;

export const twoPhaseActions: Actions<State, Message, Durable> = {
  offers(server, context) {
    const { state } = context.world.nodes[server]!;
    if (state?.kind !== 'server') return [];
    const { env } = state;
    const offers: ActionOffer[] = [];
    if (coordinates(env))
      offers.push({ kind: 'transact', request: transactionAt(server, participantsIn(env), context) });
    if (participantsIn(env).includes(server) && !state.willVoteNo) {
      const coordinators = coordinatorsIn(env);
      const request = transactionAt(
        runningAmong(context.world, coordinators)[0] ?? coordinators[0]!,
        participantsIn(env),
        context,
      );
      offers.push({ kind: 'voteNo', operation: 'vote no', ...(!expectsTransaction(state, context) && { request }) });
    }
    return offers;
  },
  route: (_command, context) => ({ servers: serversWithQuorum(context, ({ env }) => coordinates(env)).servers }),
  usualCommand(context) {
    const env = anyEnv(context);
    return env && transactionAt(env.self, participantsIn(env), context).command;
  },
};

/** Whether the participant is in a transaction, or a client has begun or planned one that will involve it. */
function expectsTransaction({ env, participating, finished }: ServerState, context: Context): boolean {
  const isOver = (op: string): boolean => finished.some(([tid]) => tid.split('/')[0] === op);
  const parse = (command: string) => (isOperation(command) ? null : twoPhaseCommands.parse(command));
  return (
    Object.keys(participating).length > 0 ||
    upcomingParticipants(context, participantsIn(env), parse, isOver).includes(env.self)
  );
}
