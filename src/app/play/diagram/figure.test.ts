import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { drawCaption } from './drawing/caption.ts';
import { LIGHT_COLOURS } from './drawing/colours.ts';
import { drawArrows } from './drawing/draw-arrows.ts';
import type { Pen } from './drawing/pen.ts';
import { defaultRange } from './default-range.ts';
import { checkRange, drawFigure, placeRows, printFigure } from './figure.ts';
import { FONT_PX } from './geometry/text.ts';
import { describeOmissions, layOut } from './layout/layout.ts';
import { loadSource } from './source.ts';

async function firstStory(plugin: ProtocolPlugin, ...lines: readonly string[]) {
  const changes = lines.length === 0 ? {} : { plan: parsePlan(lines.join('\n')), until: 2_000 };
  const source = await loadSource(playedBranch(plugin, openingScenario(plugin).id, changes), 'en');
  const range = defaultRange(source);
  return { source, range, layout: layOut(source, range) };
}

test('a transaction has one column per phase, and one label per broadcast', async () => {
  const { layout } = await firstStory(twoPhase);
  const columns = layout.columns.map(({ number, title, labels }) => [
    `${number} ${title}`.trim(),
    ...labels.map(({ name, text, arrows }) => [arrows.length, name, text].filter(Boolean).join(' ')),
  ]);
  expect(columns).toEqual([
    ['Request', '1 x = 1, y = 2, z = 3'],
    ['1 Work', '3 WORK x = 1 | y = 2 | z = 3'],
    ['2 Work done', '3 WORKED done'],
    ['3 Prepare (phase 1)', '3 PREPARE can you commit?'],
    ['4 Vote', '3 VOTE yes'],
    ['5 Commit (phase 2)', '3 COMMIT', '1 done'],
    ['6 Committed', '3 ACK ok'],
    ['7 End'],
  ]);
  expect(layout.lanes[1]!.states.slice(-2).map(({ role }) => role)).toEqual(['in doubt', 'committed']);
  expect(describeOmissions(layout)).toBe('Every message is drawn.');
});

sweep([
  ['Paxos', paxos, ['tea is chosen', 'learns tea']],
  ['Raft', raft, ['commits entry 1', 'commits entry 2']],
  ['ZAB', zab, ['commits 1.1']],
  ['two-phase commit', twoPhase, ['decides commit']],
  ['three-phase commit', threePhase, ['decides commit']],
] as const)('the decisions of %s are marked, unless a question is open', async (_, plugin, texts) => {
  const { source, range, layout } = await firstStory(plugin);
  expect(layout.decisions.map(({ text }) => text)).toEqual(texts);
  expect(layOut({ ...source, hidesDecisions: true }, range).decisions).toEqual([]);
});

test('promises that arrive after the quorum land after the proposer has acted', async () => {
  const { layout } = await firstStory(paxos);
  const { grid } = placeRows(layout, 1200)[0]!;
  const acts = grid.xOf(layout.arrows.find(({ name }) => name === 'Accept')!.sent);
  const promises = layout.arrows.filter(({ name }) => name === 'Promise');
  const offsets = Object.fromEntries(promises.map(({ from, ended }) => [from, Math.round(grid.xOf(ended) - acts)]));
  expect(layout.rounds[2]!.quorum!.nodes.toSorted()).toEqual(['n1', 'n4', 'n5']);
  expect(offsets).toEqual({ n4: 0, n5: 0, n2: 13, n3: 13 });
});

test('an isolated server moves to the edge, and its messages end at the tear', async () => {
  const { layout } = await firstStory(paxos, '10ms partition n3 | n1,n2,n4,n5,c1', '30ms request c1>n1 propose tea');
  const { grid, routes } = placeRows(layout, 5000)[0]!;
  expect(grid.lanes.map(({ id }) => id)).toEqual(['c1', 'n1', 'n2', 'n4', 'n5', 'n3']);
  const ends = routes
    .filter(({ message }) => message.fate === 'cut')
    .map(({ lines }) => Math.round(lines.at(-1)![1].y));
  expect([...new Set(ends)]).toEqual(grid.tears.map(([{ y }]) => y));
});

test('each message of a broadcast that a partition destroys has its own cross', async () => {
  const { layout } = await firstStory(paxos, '30ms request c1>n1 propose tea', '75ms partition n1,c1 | n2,n3,n4,n5');
  const lost = placeRows(layout, 5000)[0]!
    .routes.filter(({ message }) => message.fate === 'cut')
    .slice(0, 4);
  expect(lost.map(({ message }) => [message.name, message.ended > message.sent])).toEqual(
    Array(4).fill(['Prepare', true]),
  );
  expect(new Set(lost.map(({ lines }) => lines.at(-1)![1].x)).size).toBe(4);
});

test('an entry that a timer sends to a crashed follower is drawn', { tags: 'slow' }, async () => {
  const source = await loadSource(playedBranch(raft, 'new-leader'), 'en');
  const arrows = layOut(source, defaultRange(source)).arrows.filter(({ to, text }) => to === 'n3' && text === 'y = 2');
  expect(arrows.map(({ fate }) => fate)).toEqual(['down', 'received']);
});

test('the ring’s spare servers have no lanes', { tags: 'slow' }, async () => {
  const { layout } = await firstStory(ring);
  expect(layout.lanes.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5', 'c1']);
});

test('a user’s text stays text', async () => {
  const { source, range } = await firstStory(paxos, '30ms request c1>n1 propose <b>&');
  const svg = printFigure(drawFigure(source, { range, title: '<script>\u0000 var(--ink)' }));
  expect(svg).toContain('>&#60;script&#62;\ufffd var(--ink)</text>');
  expect(svg).toContain('>&#60;b&#62;&#38; is chosen</text>');
});

test('a range has the messages that were sent before it and end in it', async () => {
  const { source } = await firstStory(twoPhase, '100ms request c1 put x 1; put y 2; put z 3', '145ms cut n3>n1');
  const { arrows } = layOut(source, { first: 5, last: 6 });
  const votes = arrows.filter(({ name }) => name === 'VOTE').map(({ from, fate }) => `${from} ${fate}`);
  expect(votes).toEqual(['n2 received', 'n3 cut', 'n4 received']);
});

test('a message that waits throughout a range is declared', async () => {
  const { source } = await firstStory(paxos, '10ms pause n5', '30ms request c1>n1 propose tea');
  expect(describeOmissions(layOut(source, { first: 3, last: 3 }))).toBe(
    'Not drawn: 1 earlier message still in flight.',
  );
});

test('a short range has large text on a slide', async () => {
  const { source } = await firstStory(twoPhase);
  const { width, height } = drawFigure(source, { range: { first: 3, last: 5 }, title: 'Voting' });
  expect(FONT_PX.small * Math.min(1280 / width, 720 / height)).toBeGreaterThan(15);
});

test('a label keeps the assignments of hints whole', { tags: 'slow' }, async () => {
  const { layout } = await firstStory(ring, '100ms request c1>n1 put x 1', '121ms partition n3 | n1,n2,n4,n5,c1');
  const texts = layout.columns.flatMap(({ labels }) => labels.map(({ text }) => text));
  expect(texts).toContain('x = 1 | x = 1 for n4 | x = 1 for n5');
});

test.each([
  [1, 60, null],
  [1, 61, 'too-long'],
  [0, 5, 'invalid'],
  [6, 5, 'invalid'],
  [99, 101, 'invalid'],
])('checking the rounds %i to %i of 100 gives %s', (first, last, problem) => {
  expect(checkRange({ first, last }, 100)).toBe(problem);
});

test('figures without a browser have the colours of the light theme', () => {
  const tokens = readFileSync('src/ui/shared/theme/tokens.css', 'utf8');
  for (const [colour, value] of Object.entries(LIGHT_COLOURS))
    expect(tokens).toContain(`${colour.slice('var('.length, -1)}: light-dark(${value},`);
});

test('the caption gives the cause of a timeout', async () => {
  const { layout } = await firstStory(twoPhase, '100ms request c1 put x 1; put y 2', '135ms slow n2>n1 900ms');
  expect(JSON.stringify(drawCaption(layout, 4_000))).toContain('abort. The VOTE from n2 to n1 is still in flight.');
});

test('a message in flight is drawn only as far as its dot, which is clear of its receiver', async () => {
  const { source } = await firstStory(paxos);
  const early = { ...source, rounds: source.rounds.slice(0, 1), reached: source.rounds[0]!.to };
  const row = placeRows(layOut(early, { first: 1, last: 1 }), 1200)[0]!;
  const pending = row.routes.filter(({ message }) => message.fate === 'in-flight');
  expect(pending).toHaveLength(4);
  for (const route of pending) {
    const path = vi.fn<Pen['path']>();
    drawArrows({ path, stamp: vi.fn<Pen['stamp']>() } as unknown as Pen, { ...row, routes: [route] });
    const lowest = Math.max(...path.mock.calls.flatMap(([points]) => points.map(({ y }) => y)));
    expect(lowest).toBe(route.lines.at(-1)![1].y);
    expect(lowest).toBeLessThan(row.grid.laneOf(route.message.to).y - 10);
  }
});
