/** The request on a proposer's card. */
import type { Actions } from '#model/actions.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import type { Durable, Message, State } from '#protocols/paxos/node/state.ts';
import { serversWithQuorum } from '#protocols/shared/client/view/routes.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';

const VALUES = ['cake', 'tea', 'pie', 'soup', 'rice', 'jam'];

export const paxosActions: Actions<State, Message, Durable> = {
  offers(to, { world, used }) {
    const { state } = world.nodes[to]!;
    if (state?.kind !== 'server' || !state.roles.proposers.includes(to)) return [];
    const value = nextValue(used);
    return [{ kind: 'propose', about: value, request: { to, command: `propose ${value}` } }];
  },
  route(command, context) {
    const { world, scenario } = context;
    const proposers = serversWithQuorum(context, ({ env, roles }) => roles.proposers.includes(env.self)).servers;
    const reach = (id: NodeId): number => contactsOf(world, id, scenario.servers).length;
    const best = proposers.filter((id) => proposers.every((other) => reach(other) <= reach(id)));
    const asked = Object.values(world.nodes).flatMap(({ state }) =>
      state?.kind === 'client' && state.current !== null ? [state.current.to ?? state.server] : [],
    );
    const free = best.filter((id) => !asked.includes(id));
    return { servers: free.length > 0 ? free : best, fallbacks: proposers, competes: opOf(command) === 'propose' };
  },
  usualCommand: ({ used }) => `propose ${nextValue(used)}`,
};

function nextValue(used: string, pass = 1): string {
  const words = new Set(used.split(/\W+/));
  const values = pass === 1 ? VALUES : VALUES.map((value) => `${value}${pass}`);
  return values.find((value) => !words.has(value)) ?? nextValue(used, pass + 1);
}
