/** @module-tag slow */
import plugin from '#protocols/chubby/index.ts';
import type { Database } from '#protocols/chubby/node/tables.ts';
import { testLockStory, type WithStore } from '#testing/subjects/lock-story.ts';

const lockOf = (state: WithStore<Database>) => state.log.machine.store.locks['x'];

testLockStory<WithStore<Database>>(plugin, [
  [
    String.raw`(n\d) grants x to (c\d), in lock generation (\d+)`,
    ({ during }, node, client, generation) =>
      during(node, (s) => lockOf(s)?.generation === +generation && JSON.stringify(lockOf(s)!.holders).includes(client)),
  ],
]);
