/** @module-tag slow */
import plugin from '#protocols/row-lock/index.ts';
import type { DatabaseState } from '#protocols/row-lock/node/state.ts';
import { testLockStory } from '#testing/lock-story.ts';

testLockStory<DatabaseState>(plugin, [
  [
    String.raw`gives x to (c\d) with token (\d+)`,
    ({ during }, client, token) =>
      during('n1', ({ rows }) => rows['x']?.owner?.client === client && rows['x']?.token === +token),
  ],
  [
    String.raw`the row x belongs to (c\d)`,
    ({ during }, owner) => during('n1', ({ rows }) => rows['x']?.owner?.client === owner),
  ],
  ['frees the row x', ({ during }) => during('n1', ({ rows }) => rows['x']?.owner === null)],
]);
