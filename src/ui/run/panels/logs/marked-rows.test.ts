import { expect, test } from 'vitest';
import type { LogCell, LogRow } from '#model/panels/panels.ts';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import raft from '#protocols/raft/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { logs } from '#ui/run/panels/strings/en-tabs.ts';
import { describeCell, describeSnapshot, type CellContext } from './cell-content.ts';
import { foldColumns } from './folds.ts';
import { labelColumn } from './labels.ts';
import { findOnlyLogs } from './log-table.ts';
import { epochOfMark, markRows } from './marked-rows.ts';

const context: CellContext = {
  strings: logs,
  epochText: String,
  nameEpoch: (epoch) => `term ${epoch}`,
  firstIndex: 1,
  isCompact: false,
  isLow: false,
  hasTwoLines: true,
  isAtRest: true,
  fits: () => true,
};

function row(node: string, labels: readonly string[], committed: number): LogRow {
  const cells = labels.map((label, i) => ({
    index: i + 1,
    epoch: 1,
    label,
    text: `${node} ${label}`,
    state: i < committed ? ('committed' as const) : ('local' as const),
  }));
  return { node, tone: 'following', epoch: 1, marks: [], incoming: [], snapshot: null, cells };
}

function listEmphasis(rows: readonly LogRow[], before: readonly LogRow[], actors = ['n1']): readonly string[] {
  const entries = markRows(rows, { before, actors }).flatMap((one) => one.entries);
  return entries.flatMap(({ cell, emphasis }) => (emphasis ? `${cell.text} ${emphasis}` : []));
}

/** n1's log, with one entry per letter. */
function log(letters: string, committed = 0, changes: Partial<LogCell> = {}): LogRow {
  const plain = row('n1', letters.split(''), committed);
  return { ...plain, cells: plain.cells.map((cell) => ({ ...cell, ...changes })) };
}

function show(before: LogRow, now: LogRow, [from, to = from]: [number, number?], changes: Partial<CellContext> = {}) {
  return describeCell(markRows([now], { before: [before] })[0]!, { from, to }, { ...context, ...changes });
}

test.each([
  [['n3'], ['n3 x = 1 appended']],
  [['n1'], ['n1 no-op committed']],
  [['n2'], ['n2 x = 1 appended']],
  [['c1'], []],
])('a round about %j emphasises %j', (actors, expected) => {
  const before = [row('n1', ['no-op'], 0), row('n2', ['no-op'], 0), row('n3', ['no-op'], 1)];
  const rows = [row('n1', ['no-op'], 1), row('n2', ['no-op', 'x = 1'], 1), row('n3', ['no-op', 'x = 1'], 1)];
  expect(listEmphasis(rows, before, actors)).toEqual(expected);
});

test('a repair emphasises its new entries, even committed ones, and none that stayed', () => {
  expect(listEmphasis([log('abc', 2)], [log('ax')])).toEqual(['n1 b appended', 'n1 c appended']);
  expect(listEmphasis([log('a', 1)], [log('ax')])).toEqual([]);
});

test('an overwritten entry says what it was, and is a loss only if that was committed', () => {
  expect(show(log('ax', 1), log('ab'), [2])).toMatchObject({ text: 'b', tag: 'was x', removal: 'repair' });
  expect(show(log('ax', 2), log('ab'), [2]).removal).toBe('loss');
  expect(show(log('a'), log('ab'), [2]).removal).toBeUndefined();
  const later = log('a', 0, { epoch: 2 });
  expect(show(log('a'), later, [1]).tag).toBe('was term 1');
  expect(show(log('a'), later, [1], { isCompact: true, hasTwoLines: false })).toMatchObject({ text: '2', struck: '1' });
});

test('a deleted entry gets a column, but is not counted and cannot be asked about', () => {
  const [before, now] = [log('abcdefghi', 3), log('abcd', 3)];
  expect(foldColumns(markRows([now], { before: [before] }), 4).map(({ to }) => to)).toEqual([4, 5, 8, 9]);
  expect(show(before, now, [1, 8])).toMatchObject({
    text: '4 mixed',
    name: 'n1, entries 1 to 4, term 1: 3 committed, 1 not known to be committed, 4 deleted',
  });
  const deleted = show(log('a', 0, { subject: '1@1' }), log(''), [1]);
  expect([deleted.text, deleted.secondLine, deleted.subject]).toEqual(['a', 'deleted', undefined]);
});

test('a removal stays marked during the next round, until that has its own sentence', () => {
  const [n1] = markRows([log('a')], { before: [log('a')], beforeNarrated: [log('ax')] });
  expect(n1!.deleted.map(({ label }) => label)).toEqual(['x']);
});

test('compacting an entry, marking it or filling a gap removes nothing', () => {
  const compacted = { ...log(''), snapshot: { index: 1, epoch: 1, text: '' } };
  expect(show(log('a'), compacted, [1]).kind).toBe('empty');
  expect(show(log('a'), log('a', 0, { label: 'a ✓', content: 'a' }), [1]).removal).toBeUndefined();
  expect(show(log('∅', 0, { content: null }), log('a'), [1]).removal).toBeUndefined();
});

test('only another server’s snapshot replaces conflicting entries', () => {
  const before = [log('xy', 0, { state: 'doomed' })];
  const rows = [2, 1].map((epoch) => ({ ...log(''), snapshot: { index: 2, epoch, text: '' } }));
  expect(markRows(rows, { before }).map((one) => describeSnapshot(one, context).tag)).toEqual([
    'discarded x and y',
    undefined,
  ]);
});

test('a follower’s unsynced entry says so, except while the run is moving', () => {
  const unsynced = log('a', 0, { state: 'unsynced' });
  expect([true, false].map((isAtRest) => show(log(''), unsynced, [1], { isAtRest }).tag)).toEqual([
    'not on disk',
    undefined,
  ]);
});

test('counts and headings are shortened where they do not fit', () => {
  expect(show(log('abc'), log('abc'), [1, 3], { isLow: true, fits: () => false }).text).toBe('×3');
  expect([true, false].map((fits) => labelColumn({ from: 1, to: 9_999 }, 0, () => fits))).toEqual(['0–9998', '…9998']);
});

function rowsAtEnd(id: string, until: number): readonly LogRow[] {
  const branch = playedBranch(raft, id, { until });
  return findOnlyLogs(panelsOf(branch, branch.moments.length - 1, 'en'))!.rows;
}

test('a snapshot that reaches beyond the discarded entries says where it ends', { tags: 'slow' }, () => {
  const [n1] = markRows(rowsAtEnd('snapshot', 2_322), {});
  expect(describeSnapshot(n1!, context)).toMatchObject({
    text: '1–14 in snapshot',
    secondLine: 'also covers up to 16',
  });
});

test('joint and final configurations have different labels', { tags: 'slow' }, () => {
  const labels = rowsAtEnd('joint-consensus', 1_500)[2]!.cells.map(({ label }) => label);
  expect(labels.filter((label) => label.includes('new'))).toEqual(['old+new', 'new']);
});

test('a legend’s sample has the epoch of the cells that it explains', () => {
  const logWith = (committed: number): LogRow => {
    const log = row('n1', ['a', 'b', 'c'], committed);
    return { ...log, cells: log.cells.map((cell) => ({ ...cell, epoch: cell.index })) };
  };
  const rows = markRows([logWith(2)], { before: [logWith(1)], actors: ['n1'] });
  expect(['fresh', 'local', 'unsynced'].map((mark) => epochOfMark(rows, mark))).toEqual([2, 3, undefined]);
});
