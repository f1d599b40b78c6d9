/** Checks what the folded logs show at every round of seeded runs with Traffic and faults. */
import { expect, test } from 'vitest';
import { Reading } from '#app/narration/rounds/reading.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { Inquiry } from '#app/play/ask/inquiry.ts';
import { actorsIn } from '#app/play/stepping/round-at.ts';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { Draws } from '#testing/generators/fault-schedules.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { columnsOf, countCovered, firstDisagreement, type IndexRange } from './columns.ts';
import { chooseColumns, pileOf } from './folds.ts';
import { findOnlyLogs } from './log-table.ts';
import { markRows, type MarkedRow } from './marked-rows.ts';

type Rows = readonly MarkedRow[];

const PERIOD_MS = 3_000;

/** The first fault cuts off the leader while a write is on its way to it, so that entries conflict. */
async function playRounds(plugin: ProtocolPlugin, seed: number): Promise<readonly Rows[]> {
  const draws = new Draws(seed);
  const { id, scenario } = openingScenario(plugin);
  const servers = ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, draws.pick([3, 5]));
  const isolation = [`partition leader | ${servers.join()}`, 'heal'];
  const crash = [`crash ${draws.pick(['leader', 'follower'])}`, 'restart crashed'];
  const faults = [isolation, draws.pick([isolation, crash, crash])].flatMap(([fault, repair], turn) => [
    `${1_000 + turn * (PERIOD_MS + draws.below(300))}ms ${fault}`,
    `${2_700 + turn * PERIOD_MS}ms ${repair}`,
  ]);
  const branch = playedBranch(plugin, id, {
    seed,
    servers,
    clients: ['c1', 'c2'],
    network: DEFAULT_NETWORK,
    config: { ...scenario.config, snapshotEvery: seed % 3 === 0 ? 8 : 200 },
    plan: parsePlan(['500ms request c1 traffic 80ms', '1000ms request c2>leader put x 99', ...faults].join('\n')),
    until: 500 + 2 * PERIOD_MS,
  });
  const questioner = await plugin.questions!();
  const reading = new Reading(await loadVoice(plugin, branch.scenario, 'en'), branch.moments[0]!);
  const rowsAt = (seq: number) => findOnlyLogs(panelsOf(branch, seq, 'en'))!.rows;
  return reading.whole(branch).map((round) =>
    markRows(rowsAt(round.to), {
      before: rowsAt(round.from - 1),
      actors: actorsIn(round, branch),
      inquiry: new Inquiry(questioner, branch, round.to),
    }),
  );
}

function findFaults(rows: Rows, columns: readonly IndexRange[], room: number): readonly string[] {
  const faults = columns.length > room ? ['too many columns'] : [];
  for (const row of rows) {
    const covered = countCovered(row, columns);
    const piles = columns.slice(covered).map((column) => pileOf(row, column));
    const count = piles.reduce((sum, { entries }) => sum + entries.length, 0);
    if (row.cells.length > 0 && count === 0) faults.push('blank row');
    if (count !== row.cells.length) faults.push('wrong count');
    if (row.snapshot !== null && covered === 0) faults.push('hidden snapshot');
    if (piles.flatMap(({ deleted }) => deleted).length !== row.deleted.length) faults.push('hidden deletion');
  }
  const conflict = Math.min(firstDisagreement(rows)?.[2] ?? Infinity, ...listRemoved(rows), ...listDoomed(rows));
  const hasRoom = room >= (rows.some(({ snapshot }) => snapshot !== null) ? 5 : 4);
  const isAlone = columns.some(({ from, to }) => from === conflict && to === conflict);
  // What every server has compacted is always one column.
  return conflict < Infinity && conflict > columnsOf(rows).base && hasRoom && !isAlone
    ? [...faults, 'hidden conflict']
    : faults;
}

function listRemoved(rows: Rows): readonly number[] {
  const cells = rows.flatMap(({ entries, deleted, superseded = [] }) => [
    ...superseded,
    ...entries.flatMap((one) => one.overwritten ?? []),
    ...deleted,
  ]);
  return cells.map(({ index }) => index);
}

/** The other side of such a conflict may already be in a snapshot. */
function listDoomed(rows: Rows): readonly number[] {
  return rows.flatMap(({ cells }) => cells.find(({ state }) => state === 'doomed')?.index ?? []);
}

/** The planted fault: a window on the newest entries. */
function chooseNewest(rows: Rows, room: number): readonly IndexRange[] {
  const first = Math.max(1, columnsOf(rows).last - room + 1);
  return Array.from({ length: room }, (_, i) => ({ from: first + i, to: first + i }));
}

const cases = [raft, zab].flatMap((plugin) => [1, 4].map((seed) => [plugin.protocol.name, seed, plugin] as const));

test.each(cases)(
  'folds hide nothing in three %s runs from seed %i, unlike a window',
  { tags: 'slow' },
  async (_, seed, plugin) => {
    const rounds = (await Promise.all([seed, seed + 1, seed + 2].map((one) => playRounds(plugin, one)))).flat();
    expect(rounds.flatMap(listRemoved)).not.toEqual([]);
    const check = (choose: typeof chooseNewest): readonly string[] => [
      ...new Set([3, 4, 6].flatMap((room) => rounds.flatMap((rows) => findFaults(rows, choose(rows, room), room)))),
    ];
    expect(check(chooseColumns)).toEqual([]);
    expect(check(chooseNewest)).toEqual(
      expect.arrayContaining(['blank row', 'wrong count', 'hidden conflict', 'hidden snapshot']),
    );
  },
);

test('a pinned entry gets its own column, and pinning a visible one moves nothing', { tags: 'slow' }, async () => {
  for (const rows of await playRounds(raft, 1)) {
    const columns = chooseColumns(rows, 6);
    for (const { to } of columns.filter((column) => column.from === column.to))
      expect(chooseColumns(rows, 6, { pinned: [to] })).toEqual(columns);
    expect(chooseColumns(rows, 4, { pinned: [3] })).toContainEqual({ from: 3, to: 3 });
  }
});
