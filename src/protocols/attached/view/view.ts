/** How programs, services, clients and their messages look. */
import type { View } from '#model/view.ts';
import type { Durable, Message, State } from '#protocols/attached/node/state.ts';

export const attachedView: View<State, Message, Durable, unknown> = {
  node: ({ state }) => ({
    role: state?.kind ?? '',
    tone: 'following',
    epoch: null,
    timer: null,
    votes: [],
    badges: [],
    fields: [],
  }),
  message: ({ type }) => ({
    type,
    letter: type[0]!,
    label: type,
    kind: 'request',
    answer: null,
    epoch: null,
    fields: [],
  }),
  panels: () => [],
  legend: [],
};
