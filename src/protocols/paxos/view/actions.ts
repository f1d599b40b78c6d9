/** The request on a proposer's card. */
import type { Actions } from '#model/actions.ts';
import type { Durable, Message, State } from '#protocols/paxos/node/state.ts';

const VALUES = ['cake', 'tea', 'pie', 'soup', 'rice', 'jam'];

export const paxosActions: Actions<State, Message, Durable> = {
  offers(to, { world, used }) {
    const { state } = world.nodes[to]!;
    if (state?.kind !== 'server' || !state.roles.proposers.includes(to)) return [];
    const value = nextValue(new Set(used.split(/\W+/)));
    return [{ kind: 'propose', about: value, request: { to, command: `propose ${value}` } }];
  },
};

function nextValue(used: ReadonlySet<string>, pass = 1): string {
  const values = pass === 1 ? VALUES : VALUES.map((value) => `${value}${pass}`);
  return values.find((value) => !used.has(value)) ?? nextValue(used, pass + 1);
}
