import { expect, test } from 'vitest';
import type { QueuesPanel } from '#model/panels/queues-panel.ts';
import { parsePlan } from '#model/text.ts';
import balancer from '#protocols/balancer/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';

test('the requests that a server has received still count after it crashes', () => {
  const requests = (from: number) => [0, 1, 2].map((i) => `${from + 100 * i}ms request c1 get /a`).join('\n');
  const plan = parsePlan(`${requests(100)}\n1s crash s1\n1100ms restart s1\n${requests(1_200)}\n2s crash s1`);
  const { moments, checkStates } = playedBranch(balancer, 'three-users', { plan, until: 2_100 });
  const counts = moments.map(
    (moment, seq) => (balancer.views.en.panels(moment, checkStates[seq]!.observed)[0] as QueuesPanel).rows[0]!.received,
  );
  expect(counts).toEqual(counts.toSorted((a, b) => a - b));
  expect(counts.at(-1)).toBe(2);
});

test('a server that is back says when it was out, and when the balancer noticed', () => {
  const tagsAt = (id: string, until: number) => {
    const { moments, checkStates } = playedBranch(balancer, id, { until });
    const [panel] = balancer.views.en.panels(moments.at(-1)!, checkStates.at(-1)!.observed);
    return (panel as QueuesPanel).rows.map(({ tags }) => tags.map(({ text }) => text).join('; '));
  };
  expect([tagsAt('health-checks', 2_800), tagsAt('health-checks', 4_000), tagsAt('retry-storm', 4_500)])
    .toMatchInlineSnapshot(`
    [
      [
        "",
        "crashed; marked down",
        "",
      ],
      [
        "",
        "crashed at 1.0 s, back at 3.0 s; marked down 2.3–3.8 s",
        "",
      ],
      [
        "was paused from 1.0 to 3.0 s",
        "was paused from 1.0 to 3.0 s",
        "was paused from 1.0 to 3.0 s",
      ],
    ]
  `);
});
