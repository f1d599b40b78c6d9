import { expect, test } from 'vitest';
import sharded from '#protocols/sharded/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { roomOf } from '#ui/run/stage/geometry/layout.ts';
import { layoutGroups } from '#ui/run/stage/layers/group-layout.ts';
import { stageStrings } from '#ui/run/stage/strings/en.ts';
import { flightsAt } from './flight.ts';
import { pillsOf } from './pills.ts';

test('shards that travel together share one label, which names those that are still in flight', async () => {
  const branch = playedBranch(sharded, 'second-join', { until: 420 });
  const { columns, columnTitles } = sharded.views.en.cluster!(branch.checkStates[0]!.observed);
  const layout = layoutGroups(roomOf({ width: 864, height: 572 }, false), ['c1', 'c2'], columns!, columnTitles!);
  const stageView = (await sharded.stageView!()).en;
  const context = { layout, view: sharded.views.en, stageView, strings: stageStrings.en, figures: [] };
  const labels = branch.moments.map((_, cursor) =>
    pillsOf(flightsAt(branch, cursor), context, [])
      .filter(({ look }) => look.type === 'Shard')
      .map(({ text }) => text)
      .join('|'),
  );
  expect([...new Set(labels)]).toEqual(['', 'shard 2', 'shards 2, 3|', 'shard 3']);
});
