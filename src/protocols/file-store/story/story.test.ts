/** @module-tag slow */
import { expect, test } from 'vitest';
import fileStore from '#protocols/file-store/index.ts';
import { metadataLog } from '#protocols/file-store/node/metadata.ts';
import type { Message, MetadataState } from '#protocols/file-store/node/state.ts';
import { disturbedScenarios } from '#testing/generators/fault-schedules.ts';
import { checkSentences, namesIn, NODE, NODES, type Claim } from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript } from '#testing/narration/story.ts';

test('the opening scenario reads as recorded', async () => {
  await expect(await scenarioTranscript(fileStore, 'upload-and-read')).toMatchFileSnapshot(
    'testdata/upload-and-read.txt',
  );
});

const CLAIMS: readonly Claim<MetadataState>[] = [
  [
    `${NODE} becomes the leader`,
    ({ during }, node) => during(node, ({ log }) => metadataLog.status(log).role === 'leader'),
  ],
  [
    `${NODE} sends the data of \\w+ directly to (\\d+) chunk server`,
    ({ sent, scenario }, client, count) =>
      scenario.servers.filter((to) => sent(client, to, 'WriteCopies')).length === +count,
  ],
  [
    `${NODES} stores? (\\d+) cop`,
    ({ moments, sent, scenario }, nodes, count) => {
      const arrived = moments.flatMap(({ node, packet }) => {
        const message = namesIn(nodes).includes(node ?? '') ? (packet?.message as Message | undefined) : undefined;
        return message?.type === 'WriteCopies' ? message.copies : [];
      });
      const isAcknowledged = (node: string) => scenario.clients.some((client) => sent(node, client, 'CopiesWritten'));
      return namesIn(nodes).every(isAcknowledged) && arrived.length >= +count;
    },
  ],
  [
    `${NODE} commits (\\w+), a file of (\\d+) chunk`,
    ({ during }, node, file, chunks) =>
      during(
        node,
        ({ log }) => metadataLog.machine(log).files.find(({ name }) => name === file)?.chunks.length === +chunks,
      ),
  ],
  [
    `${NODES} ha(?:s|ve) missed too many heartbeats, so ${NODE} declares`,
    ({ during }, dead, node) =>
      during(node, ({ log }) => namesIn(dead).every((one) => metadataLog.machine(log).dead.includes(one))),
  ],
];

test('names and counts agree with the nodes’ states under random faults', async () => {
  const scenarios = disturbedScenarios(fileStore.scenarios, 1);
  expect(await checkSentences(fileStore, scenarios, CLAIMS)).toEqual({ untrue: [], unused: [] });
});
