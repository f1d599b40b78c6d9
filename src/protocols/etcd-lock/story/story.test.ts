/** @module-tag slow */
import { expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import plugin from '#protocols/etcd-lock/index.ts';
import type { Store } from '#protocols/etcd-lock/node/state.ts';
import { testLockStory, type WithStore } from '#testing/subjects/lock-story.ts';
import { tell } from '#testing/narration/story.ts';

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

async function conclusionOf(plan: string, settings: ScenarioParts['settings'], until: number): Promise<string> {
  const parts = {
    servers: 4,
    clients: 3,
    seed: 3,
    network: { latency: '10ms' },
    settings: { ttl: 2_000, ...settings },
    plan: plan.split(/;\s*/),
  };
  const { ending } = await tell(plugin, assemble(plugin, parts).scenario, until);
  return JSON.stringify(ending);
}

const CUT = '1s cut n3-n1,n3-n2';

test.each([
  [CUT, {}, 'c2 owns x but has not been told, because its watch is stuck at n3, which has no leader.'],
  [
    `${CUT}; 2s pause n3`,
    {},
    'c2 owns x but has not been told, because its watch is stuck at n3, which does not respond.',
  ],
  ['1s cut n3>c2', {}, 'because its watch is stuck at n3, which does not respond.'],
  [CUT, { giveUpAfter: 3_000 }, 'c2 gave up on x after 3 s, while c2’s watch was stuck at n3, which had no leader.'],
  [CUT, { requireLeader: true }, 'c2 gave up on x after 1.1 s, while n3 had no leader and cancelled its watch.'],
  [`${CUT}; 3500ms heal`, {}, 'because c1 held it and c2’s watch was stuck at n3, which had no leader.'],
])('the conclusion names a stuck watch (%s %j)', async (faults, settings, sentence) => {
  const plan = `500ms request c1 lock x; 600ms request c2>n3 lock x; 3s request c1 unlock x; ${faults}`;
  expect(await conclusionOf(plan, settings, 4_500)).toContain(sentence);
});

test.each([
  ['', 'because c1 holds it.'],
  ['4s heal; 5s request c1 unlock x', 'because c1 held it.'],
])('a stuck watch is not the cause while an older key remains (%s)', async (lines, cause) => {
  const queue = '500ms request c1 lock x; 600ms request c2 lock x; 800ms request c3>n3 lock x';
  const conclusion = await conclusionOf(`${queue}; ${CUT}; 1500ms crash c2; ${lines}`, {}, 6_000);
  expect(conclusion).toContain(cause);
  expect(conclusion).not.toContain('stuck at');
});

test.each([
  ['2900ms cut c2>n3; 3100ms heal', false],
  ['705ms cut c2>n3; 3100ms heal', true],
])('a cut towards the server blocks a watch only if the server lacks it (%s)', async (faults, isStuck) => {
  const plan = `500ms request c1 lock x; 600ms request c2>n3 lock x; 3s request c1 unlock x; ${faults}`;
  const conclusion = await conclusionOf(plan, { ttl: 5_000 }, 7_000);
  expect(conclusion).toContain('c2 holds x');
  expect(conclusion.includes('stuck at n3')).toBe(isStuck);
});
