import { keyCount, valueAt } from '#base/key-table.ts';
import { expect, test } from 'vitest';
import { parsePlan } from '#model/text.ts';
import recovery from '#protocols/recovery/index.ts';
import type { ServerState } from '#protocols/recovery/node/state.ts';
import { finaleOf } from '#testing/clicks/experiments.ts';
import { act, openStory } from '#testing/clicks/visit.ts';
import { disturbedScenarios } from '#testing/generators/fault-schedules.ts';
import { Future } from '#testing/narration/outlook-check.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { checkSentences, NODE, type Claim } from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript } from '#testing/narration/story.ts';
import { writesComeTrue } from '#testing/narration/write-probe.ts';

test('the opening scenario reads as recorded', { tags: 'slow' }, async () => {
  await expect(await scenarioTranscript(recovery, 'point-in-time')).toMatchFileSnapshot('testdata/point-in-time.txt');
});

test.each([
  ['crash n3', 'down'],
  ['pause n3', 'paused'],
  ['partition n3 | n1,n2', 'cut off'],
])('after “%s”, neither the chart nor the report says that the archive can restore', (fault, why) => {
  const plan = parsePlan(`100ms request n1 basebackup\n1s ${fault}`);
  const { moments, checkStates } = playedBranch(recovery, 'point-in-time', { plan, until: 1_100 });
  const { observed } = checkStates.at(-1)!;
  const text = `Nothing can be archived or restored while the archive, n3, is ${why}.`;
  expect(recovery.views.en.panels(moments.at(-1)!, observed, moments)[0]).toMatchObject({ summary: { text } });
  expect(recovery.measurements!(observed, moments.at(-1)!.world, 'en')?.lines.at(-1)?.text).toBe(text);
});

test.each(['n1', 'n2', 'n3'])(
  'after %s restarts, the answer says that the primary accepts writes, and it does',
  { tags: 'slow' },
  async (node) => {
    const story = await openStory(recovery, 'point-in-time', () => 500);
    const crashed = act(story, story.stops.at(-1)!, [{ type: 'crash', node }]);
    const { at, choices } = finaleOf(crashed).experiments.find(({ kind }) => kind === 'repair')!;
    const repaired = act(crashed, at, choices);
    expect(finaleOf(repaired).conclusion.text).toBe('Yes. The primary, n1, accepts writes.');
    const { plugin, scenario, moments } = repaired.branch;
    expect(
      writesComeTrue({ kind: 'writable', nodes: ['n1'] }, new Future(plugin, scenario, moments.at(-1)!.world)),
    ).toBe(true);
  },
);

const CLAIMS: readonly Claim<ServerState>[] = [
  [
    `${NODE} commits (\\w+) = (\\S+) as transaction (\\d+)`,
    ({ during }, node, key, value, xid) =>
      during(node, ({ db }) => db.last.xid === +xid && (valueAt(db.rows, key) ?? '') === value),
  ],
  [
    `${NODE}, the replica, applies transaction (\\d+) and deletes`,
    ({ during }, node, xid) => during(node, ({ role, db }) => role === 'replica' && db.last.xid >= +xid),
  ],
  [
    `${NODE} [^.]+ after transaction (\\d+), with (no|\\d+) rows?`,
    ({ during }, node, xid, rows) =>
      during(node, ({ db }) => db.last.xid === +xid && keyCount(db.rows) === (+rows || 0)),
  ],
  [`${NODE} opens as a primary`, ({ during }, node) => during(node, ({ role }) => role === 'primary')],
];

test('names and counts agree with the nodes’ states under random faults', { tags: 'slow' }, async () => {
  const scenarios = disturbedScenarios(recovery.scenarios, 3);
  expect(await checkSentences(recovery, scenarios, CLAIMS)).toEqual({ untrue: [], unused: [] });
});
