/** The properties that must hold after every event, and the rules that they guard. */
import { propertyMakers, propertiesFromTable, type PropertyParamsOf } from '#protocols/shared/kit/verify/properties.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { rulesIn } from '#protocols/shared/kit/verify/rules.ts';
import type { Durable, Message, State, SkeletonRule } from '#protocols/skeleton/node/state.ts';

const { always } = propertyMakers<State, Message, Durable, null>();

const PROPERTIES = {
  NoDuplication: always('Chandra and Toueg 1996, §4', ({ node, world }) => {
    const delivered = node === null ? [] : (memoryOf(world.nodes[node])?.delivered ?? []);
    const last = delivered.at(-1);
    return last === undefined || delivered.findIndex(({ id }) => id === last.id) === delivered.length - 1
      ? null
      : { node: node!, id: last.id };
  }),
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;

export const SKELETON_PROPERTIES = propertiesFromTable(PROPERTIES, {
  // A property is reported as not checked until it has had something to check.
  NoDuplication: ({ node, world }) => (memoryOf(world.nodes[node ?? ''])?.delivered.length ?? 0) > 0,
});

export const SKELETON_RULES = rulesIn<SkeletonRule>({
  'deliver-once': { source: 'Chandra and Toueg 1996, §4', guards: ['NoDuplication'] },
});
