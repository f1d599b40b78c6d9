import { panelsOf } from '#app/plugins/plugin-view.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { expect, test } from 'vitest';
import type { Lane, LaneMark } from '#model/panels/panels.ts';
import {
  MIN_DISTANCE,
  clearOf,
  endOf,
  fitStack,
  LARGE_LETTER_PX,
  phaseAxis,
  heightOf,
  truncated,
  labelIn,
  layoutLanes,
  lockRows,
  markLabels,
  rivalsOf,
  roomOnRuler,
  spread,
} from './layout.ts';

const lock = (from: number, to: number | null) => ({ from, to, state: 'held' as const, label: 'x', text: '' });
const mark = (label: string): LaneMark => ({ at: 0, kind: 'forced', label, text: '' });

test('overlapping locks get separate rows, and others share a row', () => {
  expect(lockRows([lock(0, 10), lock(5, null), lock(10, 20), lock(30, null)], 40)).toEqual([0, 1, 0, 0]);
});
test('each lane is as tall as its contents, and lanes are stacked', () => {
  const lane = (locks: Lane['locks'], marks: readonly LaneMark[]): Lane => ({
    node: 'n1',
    role: '',
    tone: 'idle',
    spans: [],
    locks,
    marks,
  });
  const [bare, full] = layoutLanes([lane([], []), lane([lock(0, null), lock(0, null)], [mark('a')])], 10, 0);
  expect([bare!.top, full!.top]).toEqual([0, bare!.height]);
  expect(full!.height).toBeGreaterThan(bare!.height + 20);
});
test('the lanes fill the room without exceeding it', () => {
  const lane: Lane = { node: 'n1', role: '', tone: 'idle', spans: [], locks: [lock(0, null)], marks: [] };
  for (const room of [134, 200, 340]) {
    const height = heightOf(layoutLanes([lane, lane, lane, lane], 10, room));
    expect(height).toBeLessThanOrEqual(room);
    expect(height).toBeGreaterThan(room - 4);
  }
});
test('simultaneous marks are placed side by side, within the width', () => {
  expect(spread([10, 10, 10, 80], 200)).toEqual([10, 10 + MIN_DISTANCE, 10 + 2 * MIN_DISTANCE, 80]);
  const crowded = spread([195, 195, 195], 200);
  expect(crowded.at(-1)).toBe(193);
  expect(crowded[1]! - crowded[0]!).toBe(MIN_DISTANCE);
});
test('labels are truncated, or omitted if too few letters would fit', () => {
  expect([truncated('prepared', 64), truncated('pre-committed', 60), truncated('prepared', 46)]).toEqual([
    'prepared',
    'pre-comm…',
    '',
  ]);
});
test('a label ends before the next mark', () => {
  expect(markLabels([mark('prepared'), mark('yes'), mark('committed')], [10, 40, 100], 300)).toEqual([
    '',
    'yes',
    'committed',
  ]);
});
test('events after the panel’s end time are still drawn', () => {
  const lane: Lane = {
    node: 'n1',
    role: '',
    tone: 'idle',
    spans: [{ from: 0, to: 40, kind: 'working', label: '', text: '' }],
    locks: [lock(0, null)],
    marks: [{ ...mark('end'), at: 55 }],
  };
  expect([
    endOf({ to: 50, lanes: [lane], decision: null }),
    endOf({ to: 60, lanes: [lane], decision: null }),
    endOf({ to: 50, lanes: [], decision: { at: 70, outcome: 'commit', text: '' } }),
  ]).toEqual([55, 60, 70]);
});
test('ruler labels do not overlap or extend past the edge', () => {
  expect(roomOnRuler([0, 70, 140], [40, 40, 40], 200, null)).toEqual([true, true, true]);
  expect(roomOnRuler([0, 30, 70, 195], [40, 40, 40, 40], 200, null)).toEqual([true, false, true, true]);
  expect(roomOnRuler([150, 198], [40, 40], 200, null)).toEqual([true, false]);
  expect(roomOnRuler([60, 140], [40, 40], 200, 70)).toEqual([false, true]);
});
test('a bar gets the longest label that fits, on the wider side of a line that crosses it', () => {
  expect(labelIn(200, ['in doubt 90 ms', 'in doubt'])).toBe('in doubt 90 ms');
  expect(labelIn(70, ['in doubt 90 ms', 'in doubt'])).toBe('in doubt');
  expect([null, 20, 150, 300].map((line) => clearOf(0, 200, line))).toEqual([
    [0, 200],
    [20, 200],
    [0, 150],
    [0, 200],
  ]);
});

test('the axis of phases has room for the name of a short phase and of one that has just begun', () => {
  const spans = [
    { from: 120, to: 140, kind: 'working', label: 'working', text: '' },
    { from: 140, to: 9_000, kind: 'inDoubt', label: 'in doubt', text: '' },
    { from: 9_000, to: null, kind: 'aborted', label: 'aborted', text: '' },
  ] as const;
  const lanes: readonly Lane[] = [{ node: 'n2', role: '', tone: 'idle', spans, locks: [], marks: [] }];
  const { times, places } = phaseAxis({ from: 110, to: 9_000, lanes }, 145, 400);
  expect(times).toEqual([110, 120, 140, 145, 9_000, 9_001]);
  expect([places[0], places.at(-1)]).toEqual([0, 400]);
  const widths = [places[2]! - places[1]!, places[4]! - places[3]!, places[5]! - places[4]!];
  expect(spans.map(({ label }, i) => labelIn(widths[i]!, [label], LARGE_LETTER_PX))).toEqual([
    'working',
    'in doubt',
    'aborted',
  ]);
});

test.each([
  [300, ['n1 n2 n3', 'n1 n2 n3']],
  [180, ['n1 n2 n3', 'n2 n3']],
  [104, ['n2 n3', 'n2 n3']],
])('a deadlock in %i px keeps the lanes that hold or await a lock', (room, expected) => {
  const branch = playedBranch(twoPhase, 'deadlock', { until: 200 });
  const [main, ...others] = panelsOf(branch, branch.moments.length - 1, 'en').filter((panel) => panel.type === 'lanes');
  expect(fitStack(main!, others, room).map(({ lanes }) => lanes.map(({ node }) => node).join(' '))).toEqual(expected);
});

test.each([
  ['deadlock', [1, 1]],
  ['request-forgotten', [0, 0, 0]],
])('in %s, charts share an axis only if they competed for a lock', (id, counts) => {
  const branch = playedBranch(twoPhase, id);
  const stack = panelsOf(branch, branch.moments.length - 1, 'en').filter((panel) => panel.type === 'lanes');
  expect(stack.map((chart) => rivalsOf(chart, stack).length)).toEqual(counts);
});
