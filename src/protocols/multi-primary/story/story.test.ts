/** @module-tag slow */
import { expect, test } from 'vitest';
import { valueAt } from '#base/key-table.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import { valueText } from '#protocols/multi-primary/node/copy.ts';
import type { ServerState } from '#protocols/multi-primary/node/state.ts';
import { disturbedScenarios } from '#testing/generators/fault-schedules.ts';
import { checkSentences, namesIn, NODE, NODES, type Claim } from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript } from '#testing/narration/story.ts';

test('the opening scenario reads as recorded', async () => {
  await expect(await scenarioTranscript(multiPrimary, 'write-anywhere')).toMatchFileSnapshot(
    'testdata/write-anywhere.txt',
  );
});

const has: Claim<ServerState>[1] = ({ during }, nodes, key, value) =>
  namesIn(nodes).every((node) => during(node, ({ store }) => valueText(valueAt(store, key)) === value));

const CLAIMS: readonly Claim<ServerState>[] = [
  [`${NODE} accepts (\\w+) = (\\w+) without asking any other server\\.(?! It now)`, has],
  [`${NODE} accepts [^.]+\\. It now has (\\w+) = ([^.]+)\\.`, has],
  [`${NODES} receives? (\\w+) = ([^.]+?) from n`, has],
  [`${NODES} ha(?:s|ve) (\\w+) = [^.]+\\. [^.]+ which leaves \\w+ = ([^.]+)\\.`, has],
];

test('names and counts agree with the nodes’ states under random faults', async () => {
  const scenarios = disturbedScenarios(multiPrimary.scenarios, 3);
  expect(await checkSentences(multiPrimary, scenarios, CLAIMS)).toEqual({ untrue: [], unused: [] });
});
