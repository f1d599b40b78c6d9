/** What must hold at every moment, and what catches a rule that is off. */
import { lawMakers, lawsFromTable, type LawTermsOf } from '#protocols/kit/verify/properties.ts';
import { memoryOf } from '#protocols/kit/verify/records.ts';
import { rulesIn } from '#protocols/kit/verify/rules.ts';
import type { Durable, Message, State } from '#protocols/skeleton/node/state.ts';

const { always } = lawMakers<State, Message, Durable, null>();

const LAWS = {
  NoDuplication: always('Reliable broadcast', ({ node, world }) => {
    const delivered = node === null ? [] : (memoryOf(world.nodes[node])?.delivered ?? []);
    const last = delivered.at(-1);
    return last === undefined || delivered.findIndex(({ id }) => id === last.id) === delivered.length - 1
      ? null
      : { node: node!, id: last.id };
  }),
};

export type LawTerms = LawTermsOf<typeof LAWS>;

export const SKELETON_LAWS = lawsFromTable(LAWS);

export const SKELETON_RULES = rulesIn({
  'deliver-once': { source: 'Reliable broadcast', guards: ['NoDuplication'] },
});
