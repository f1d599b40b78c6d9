/** @module-tag slow */
import plugin from '#protocols/zookeeper-lock/index.ts';
import { treeOf, type ServerState } from '#protocols/zookeeper-lock/node/state.ts';
import { testLockStory } from '#testing/subjects/lock-story.ts';

const has = (client: string, sequence: string) => (state: ServerState) =>
  treeOf(state).locks['x']?.children.some((node) => node.client === client && node.sequence === +sequence) === true;

testLockStory<ServerState>(plugin, [
  [
    String.raw`(n\d) creates node (\d+) in the queue of x for (c\d)`,
    ({ during }, node, sequence, client) => during(node, has(client, sequence)),
  ],
  [
    String.raw`(n\d) deletes (c\d)’s node (\d+)`,
    ({ during, ever }, node, owner, sequence) =>
      ever(node, has(owner, sequence)) && during(node, (s) => !has(owner, sequence)(s)),
  ],
]);
