import { expect, test } from 'vitest';
import type { Branch } from '#app/run/branch.ts';
import type { LogRulerPanel, RecoveryPanel } from '#model/panels/panels.ts';
import { parsePlan, printPlan } from '#model/text.ts';
import recovery from '#protocols/recovery/index.ts';
import type { Observed } from '#protocols/recovery/verify/observed.ts';
import { recoveryTests } from '#protocols/recovery/verify/random-tests.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { lostWrites } from './measurements.ts';

function picturesAt({ moments, checkStates }: Branch, seq = moments.length - 1) {
  const observed = checkStates[seq]!.observed as Observed;
  const [log, chart] = recovery.views.en.panels(moments[seq]!, observed) as [LogRulerPanel, RecoveryPanel];
  return { log, chart, observed, lost: log.rows.find(({ owner }) => owner === 'Lost')?.entries ?? [] };
}

/** The scenario, continued with these lines. */
function play(id: string, lines = ''): Branch {
  const { scenario, until } = presetOf(recovery, id);
  const plan = parsePlan(`${printPlan(scenario.plan)}\n${lines}`);
  return playedBranch(recovery, id, { plan, until: Math.max(until, plan.at(-1)![0] + 500) });
}

function printLog(branch: Branch): readonly string[] {
  const { rows, target, lines } = picturesAt(branch).log;
  return [
    ...rows.map(({ owner, status, entries }) => {
      const cells = entries.map(({ index, label, note }) => `${index}:${label}${note ? ` (${note})` : ''}`);
      return `${typeof owner === 'string' ? owner : owner.node}, ${status} | ${cells.join(', ')}`;
    }),
    ...(target === undefined ? [] : [`${target.label}: ${target.index}`]),
    ...lines.map(({ text }) => text),
  ];
}

test('a point-in-time recovery shows the backup, the archive, the replay, the target and the lost write', () => {
  expect(printLog(play('point-in-time'))).toMatchInlineSnapshot(`
    [
      "Backup, b1 at 230 ms | 1:a = 1",
      "Archive, timeline 1 | 1:a = 1, 2:b = 2, 3:c = 3, 4:delete all, 5:d = 4",
      "n1, primary | 1:a = 1 (backup), 2:b = 2 (replayed), 3:c = 3 (replayed)",
      "Lost, 1 write | 5:d = 4",
      "restore to here: 3",
    ]
  `);
});

test('the target line shows whether the delete was replayed, but only once replay has ended', () => {
  const targetAt = (until: number) =>
    picturesAt(playedBranch(recovery, 'inclusive-target', { until })).log.target?.index;
  expect([targetAt(1_030), targetAt(1_600)]).toEqual([undefined, 3]);
  expect(picturesAt(play('inclusive-target', '1600ms request n4 restore xid=3 inclusive=off')).log.target?.index).toBe(
    2,
  );
});

test.each([
  ['archive-gap', 'Archive, timeline 1 | 1:a = 1, 2:b = 2, 3:c = 3 (missing), 4:d = 4'],
  ['broken-chain', '4:d = 4 (b1), 5:a = 5 (no b2), 6:b = 6 (b3)'],
  ['fuzzy-backup', 'n4, paused | 1:a = 1 (backup), 2:b = 1 (backup), 3:a = 2 (skipped)'],
])('%s marks what a copy lacks', (id, row) => {
  expect(printLog(play(id)).join('\n')).toContain(row);
});

test('a delayed replica shows the delete that it has not applied', () => {
  expect(printLog(playedBranch(recovery, 'delayed-replica', { until: 1_700 }))).toContain(
    'n2, replica | 1:a = 1, 2:b = 2, 3:c = 3, 4:delete all (delayed)',
  );
});

test('a restored write loses its mark', () => {
  const lostAfter = (lines: string) => picturesAt(play('point-in-time', lines)).lost.map(({ label }) => label);
  expect([lostAfter(''), lostAfter('2200ms request n1 restore timeline=1')]).toEqual([['d = 4'], []]);
});

test('a recovery that loses nothing does not hide an earlier loss', () => {
  const { log, chart } = picturesAt(play('reused-timeline'));
  const text = 'n1 recovered 3 rows, and that recovery lost nothing. The database has lost 1 acknowledged write.';
  for (const { summary } of [log, chart]) expect(summary).toMatchObject({ mood: 'bad', text });
});

test('a write that an erased disk took is lost in both pictures, and no longer at risk', () => {
  const { lost, chart } = picturesAt(
    play('point-in-time', '2200ms request c1 put a 5\n2400ms crash n1\n2500ms restart n1 empty'),
  );
  expect(lost.map(({ label }) => label)).toEqual(['a = 5', 'd = 4']);
  expect(chart.figures.slice(0, 2).map(({ value }) => value)).toEqual(['0', '2']);
});

test('the stage says that an emptied database has no rows', async () => {
  const { moments, checkStates } = play('replica-is-not-a-backup');
  const { values } = (await recovery.stageView!()).en.server(
    moments.at(-1)!.world.nodes['n2']!,
    'n2',
    checkStates.at(-1)!.observed,
  );
  expect(values).toEqual([{ text: 'no rows', state: 'plain' }]);
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'both pictures show the writes that are lost now, in random run %i',
  { tags: 'slow' },
  (seed) => {
    const { scenario } = recoveryTests(seed, []);
    const branch = playedBranch(recovery, 'point-in-time', { ...scenario, until: 5_000 });
    for (let seq = 0; seq < branch.moments.length; seq += 23) {
      const { log, chart, lost, observed } = picturesAt(branch, seq);
      const { length } = lostWrites(observed);
      expect([lost.length, chart.figures[1]!.value], `event ${seq}`).toEqual([length, String(length)]);
      expect(log.rows.flatMap(({ entries }) => entries).filter(({ fate }) => fate === 'lost')).toEqual(lost);
      expect(log.rows.length).toBeLessThanOrEqual(scenario.servers.length + 3);
      for (const { entries } of log.rows)
        expect(entries.every(({ index }, at) => index >= (entries[at - 1]?.index ?? 1))).toBe(true);
    }
  },
);
