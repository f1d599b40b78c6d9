import { expect, test } from 'vitest';
import primaryBackup from '#protocols/primary-backup/index.ts';
import { entryAt, lastIndex } from '#protocols/primary-backup/node/log.ts';
import type { ServerState } from '#protocols/primary-backup/node/state.ts';
import { disturbedScenarios } from '#testing/generators/fault-schedules.ts';
import { checkSentences, namesIn, NODE, NODES, type Claim } from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript, tellScenario } from '#testing/narration/story.ts';

test('the opening scenario reads as recorded', { tags: 'slow' }, async () => {
  await expect(await scenarioTranscript(primaryBackup, 'streaming-replication')).toMatchFileSnapshot(
    'testdata/streaming-replication.txt',
  );
});

const CLAIMS: readonly Claim<ServerState>[] = [
  [
    `${NODE} logs (\\w+) = (\\w+) as entry (\\d+)`,
    ({ during }, node, key, value, index) =>
      during(node, ({ role, log }) => {
        const command = entryAt(log, +index)?.command as { key?: string; value?: string } | undefined;
        return role === 'primary' && command?.key === key && command.value === value;
      }),
  ],
  [
    `${NODES} ha(?:s|ve) (received|synced|applied) entry (\\d+), so ${NODE} acknowledges`,
    ({ ever }, nodes, level, index) =>
      namesIn(nodes).every((n) =>
        ever(
          n,
          (state) => (level === 'received' ? lastIndex(state.log) : state[level as 'synced' | 'applied']) >= +index,
        ),
      ),
  ],
  [
    `${NODES} receives? n\\d’s log up to entry (\\d+)`,
    ({ during }, nodes, index) => namesIn(nodes).every((n) => during(n, ({ log }) => lastIndex(log) === +index)),
  ],
  [
    `${NODE} (?:is elected )?the primary of epoch (\\d+)\\. It has the log up to entry (\\d+)`,
    ({ during }, node, epoch, last) =>
      during(node, (state) => state.role === 'primary' && state.epoch === +epoch && lastIndex(state.log) === +last + 1),
  ],
  [`${NODE} steps down`, ({ during }, node) => during(node, ({ role }) => role === 'replica')],
];

test('names and counts agree with the nodes’ states under random faults', { tags: 'slow' }, async () => {
  const scenarios = disturbedScenarios(primaryBackup.scenarios, 2);
  expect(await checkSentences(primaryBackup, scenarios, CLAIMS)).toEqual({ untrue: [], unused: [] });
});

test('a restart that loses writes is told as a failure, without a reassuring outlook', async () => {
  const { rounds } = await tellScenario(primaryBackup, 'empty-master');
  const restart = rounds.find(({ at }) => at === 600)!;
  expect(restart.kind).toBe('failure');
  expect(restart.outlook).toBeUndefined();
});
