/** @module-tag slow */
import plugin from '#protocols/redis-lock/index.ts';
import type { KeyspaceState } from '#protocols/shared/redis/node/state.ts';
import { testLockStory } from '#testing/subjects/lock-story.ts';
import { forAll, NODES } from '#testing/narration/sentence-claims.ts';

testLockStory<KeyspaceState>(plugin, [
  [
    `${NODES} sets the key x for (c\\d)`,
    ({ during }, nodes, client) => forAll(during, nodes, (s) => s.keys['x']?.client === client),
  ],
  [
    `${NODES} refuses c\\d, because the key x is set for (c\\d)`,
    ({ during }, nodes, holder) => forAll(during, nodes, (s) => s.keys['x']?.client === holder),
  ],
  [`${NODES} deletes c\\d’s key x`, ({ during }, nodes) => forAll(during, nodes, (s) => s.keys['x'] === undefined)],
]);
