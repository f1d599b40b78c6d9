/** @module-tag slow */
import plugin from '#protocols/etcd-lock/index.ts';
import type { Store } from '#protocols/etcd-lock/node/state.ts';
import { testLockStory, type WithStore } from '#testing/lock-story.ts';

/** The clients whose keys are in the store, oldest first. */
function queueOf(state: WithStore<Store>) {
  const { keys, leases } = state.log.machine.store;
  return keys.map(({ lease }) => leases[lease]!.client);
}

testLockStory<WithStore<Store>>(plugin, [
  [
    String.raw`(n\d) creates a key for (c\d), which (is first|has to wait)`,
    ({ during }, node, client, place) =>
      during(node, (s) =>
        queueOf(s).some((owner, index) => owner === client && (index === 0) === (place === 'is first')),
      ),
  ],
  [
    String.raw`(n\d) deletes (c\d)’s key`,
    ({ during }, node, client) => during(node, (s) => !queueOf(s).includes(client)),
  ],
]);
