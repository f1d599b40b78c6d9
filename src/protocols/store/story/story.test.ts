/** @module-tag slow */
import { expect, test } from 'vitest';
import store from '#protocols/store/index.ts';
import { replicaIn, type State } from '#protocols/store/node/state.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { REPLICATIONS } from '#protocols/store/node/settings.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { disturbedScenarios } from '#testing/generators/fault-schedules.ts';
import { checkSentences, NODE, type Claim } from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript, tell } from '#testing/narration/story.ts';

test('the opening scenario reads as recorded', async () => {
  await expect(await scenarioTranscript(store, 'one-request')).toMatchFileSnapshot('testdata/one-request.txt');
});

test.each(REPLICATIONS)('with %s, a failover is told and the load is not', async (replication) => {
  const { scenario } = presetNamed(store, 'leader-crash')!;
  const config = { ...scenario.config, replication };
  const { rounds } = await tell(store, { ...scenario, config }, 3_900);
  const after = rounds.slice(rounds.findIndex(({ kind }) => kind === 'fault'));
  expect(after.filter(({ text }) => text.includes('is now the leader of shard s1'))).toHaveLength(1);
  expect(after.length).toBeLessThan(8);
});

test('a shard without a majority leads, although every finished request succeeded', async () => {
  const { ending } = await tell(store, storeScenario({ rate: 10, loop: 'open' }, '1s crash s1a,s1b'), 4_000);
  expect(ending.text).toBe('Shard s1 has been down for 3 s, because 1 of 3 copies is not a majority.');
});

const CLAIMS: readonly Claim<State>[] = [
  [
    `belongs to shard ${NODE}, so ${NODE} sends c\\d’s \\w+ \\S+ to (\\w+)`,
    ({ sent }, shard, router, to) => to.slice(0, -1) === shard && sent(router, to, 'Call'),
  ],
  [
    `(\\w+) has committed a log entry`,
    ({ during }, node) => during(node, (state) => replicaIn(state)!.tenure !== null),
  ],
  [
    `(\\w+) is not serving as its shard’s leader`,
    ({ during }, node) => during(node, (state) => replicaIn(state)!.tenure === null),
  ],
  [
    `(\\w+) is now the leader of shard ${NODE}`,
    ({ during }, node, shard) => node.startsWith(shard) && during(node, (state) => replicaIn(state)!.tenure !== null),
  ],
];

test('names and counts agree with the nodes’ states under random faults', async () => {
  const scenarios = disturbedScenarios(
    store.scenarios.filter(({ until }) => until <= 3_000),
    1,
  );
  expect(await checkSentences(store, scenarios, CLAIMS, 300)).toEqual({ untrue: [], unused: [] });
});
