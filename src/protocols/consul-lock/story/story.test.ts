/** @module-tag slow */
import plugin from '#protocols/consul-lock/index.ts';
import type { Store } from '#protocols/consul-lock/node/state.ts';
import { testLockStory, type WithStore } from '#testing/subjects/lock-story.ts';

function holderOf(state: WithStore<Store>) {
  const { keys, sessions } = state.log.machine.store;
  return sessions[keys['x']?.session ?? -1]?.client;
}

testLockStory<WithStore<Store>>(plugin, [
  [
    String.raw`(n\d) gives the key x to (c\d)`,
    ({ during }, node, client) => during(node, (s) => holderOf(s) === client),
  ],
  [
    String.raw`(n\d) releases the key x for (c\d)`,
    ({ during }, node, client) => during(node, (s) => holderOf(s) !== client),
  ],
]);
