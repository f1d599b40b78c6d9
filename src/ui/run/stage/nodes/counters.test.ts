import { expect, test } from 'vitest';
import { readingOf } from '#app/narration/rounds/stops.ts';
import type { StageView } from '#model/stage-view.ts';
import raft from '#protocols/raft/index.ts';
import { raftStageView } from '#protocols/raft/view/stage.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { completedCounter, isReached } from './counters.ts';

test('the counter of a joint configuration is full only with both majorities', async () => {
  const branch = playedBranch(raft, 'joint-consensus');
  const round = (await readingOf(branch, 'en')).whole(branch).find(({ quorum }) => quorum?.old !== undefined)!;
  const view: StageView = raftStageView.en;
  const before = round.to - 1;
  const { counter } = view.server(
    branch.moments[before]!.world.nodes['n1']!,
    'n1',
    branch.checkStates[before]!.observed,
  );
  expect(counter).toMatchObject({ nodes: ['n3'], need: 2, old: { nodes: ['n1', 'n2', 'n3'], need: 2 } });
  expect(isReached(counter!)).toBe(false);
  expect(completedCounter(round, { branch, cursor: round.to }, view)).toMatchObject({
    node: 'n1',
    counter: { nodes: ['n3', 'n4'], old: { nodes: ['n1', 'n2', 'n3'] } },
  });
});

test('the replies that confirm a read stay on screen for the rest of the round', { tags: 'slow' }, async () => {
  const branch = playedBranch(raft, 'read-index');
  const round = (await readingOf(branch, 'en')).whole(branch).find(({ name }) => name === 'Read confirmed')!;
  const { counter } = completedCounter(round, { branch, cursor: round.to }, raftStageView.en)!;
  expect([counter.unit, counter.nodes.length, counter.need]).toEqual(['reply', 3, 3]);
});
