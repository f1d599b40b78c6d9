/** The requests on the cards of coordinators and participants. */
import type { ActionContext, ActionOffer, ActionRequest, Actions } from '#model/actions.ts';
import type { Env, NodeId, Plain } from '#model/protocol.ts';
import { runningAmong } from '#model/reach.ts';
import { nextNumber } from '#protocols/shared/client/view/actions.ts';
import type { Operation } from '#protocols/shared/transactions/node/operations.ts';
import { ownerOf, requestOf } from '#protocols/shared/transactions/node/placement.ts';
import { isOperation } from '#protocols/two-phase/node/operator.ts';
import { coordinates, coordinatorsIn, participantsIn } from '#protocols/two-phase/node/settings.ts';
import type { Durable, Message, ServerState, State } from '#protocols/two-phase/node/state.ts';
import { twoPhaseCommands } from '#protocols/two-phase/text/commands.ts';

type Context = ActionContext<State, Message, Durable>;

/** Consecutive letters have different owners, so the first N keys involve all of N participants. */
const KEYS = ['x', 'y', 'z', 'w', 'v', 'u', 't', 's', 'r'];

export const twoPhaseActions: Actions<State, Message, Durable> = {
  offers(server, context) {
    const { state } = context.world.nodes[server]!;
    if (state?.kind !== 'server') return [];
    const { env } = state;
    const offers: ActionOffer[] = [];
    if (coordinates(env)) offers.push({ kind: 'transact', request: transactionAt(server, env, context) });
    if (participantsIn(env).includes(server) && !state.willVoteNo) {
      const coordinators = coordinatorsIn(env);
      const request = transactionAt(runningAmong(context.world, coordinators)[0] ?? coordinators[0]!, env, context);
      offers.push({ kind: 'voteNo', operation: 'vote no', ...(!expectsTransaction(state, context) && { request }) });
    }
    return offers;
  },
};

function transactionAt(to: NodeId, env: Env, { used }: Context): ActionRequest {
  const first = nextNumber(used);
  const writes = KEYS.slice(0, participantsIn(env).length).map((key, index) => `put ${key} ${first + index}`);
  return { to, command: writes.join('; ') };
}

/** Whether the participant is in a transaction, or a client has begun or planned one that will involve it. */
function expectsTransaction({ env, participating, finished }: ServerState, { world, scenario }: Context): boolean {
  if (Object.keys(participating).length > 0) return true;
  const over = finished.map(([tid]) => requestOf(tid));
  const begun = Object.values(world.nodes).flatMap(({ state }) => {
    if (state?.kind !== 'client' || state.current === null) return [];
    const isOver = over.some(({ client, seq }) => client === state.env.self && seq === state.operations);
    return [...(isOver ? [] : [state.current]), ...state.queue].map(({ command }) => command);
  });
  const planned = scenario.plan
    .slice(world.planned)
    .flatMap(([, one]) =>
      one.type === 'request' && !isOperation(one.command) ? [twoPhaseCommands.parse(one.command)] : [],
    );
  return [...begun, ...planned].flatMap(operationsIn).some(({ key }) => ownerOf(key, participantsIn(env)) === env.self);
}

function operationsIn(command: Plain): readonly Operation[] {
  return (command as { readonly ops?: readonly Operation[] }).ops ?? [];
}
