/** @module-tag slow */
import { expect, test } from 'vitest';
import { controllerOf } from '#app/play/stepping/controller.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { ALL_ROUNDS, runExperiment } from '#testing/narration/experiment.ts';

test.each([
  ['Raft', raft, ['pause n1', 'pause n2']],
  ['Multi-Paxos', multiPaxos, ['pause n2', 'pause n3']],
])('in %s, Next round does not wait for routine messages to fill a buffer', async (_, plugin, pauses) => {
  const lab = await runExperiment(plugin, [ALL_ROUNDS, ...pauses]);
  const { moments } = lab.store.getState().branch;
  expect(controllerOf(lab).isConcluded).toBe(true);
  expect(moments.flatMap(({ losses }) => losses)).toHaveLength(0);
});
