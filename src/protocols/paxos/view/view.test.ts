/** Tests of the Paxos view: roles, marks, arrows, ballots, the grid, learners and the report. */
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { GridPanel, LadderPanel, MatrixPanel, Panel, TablePanel } from '#model/panels/panels.ts';
import type { Moment } from '#model/world.ts';
import { expect, test } from 'vitest';
import paxos from '#protocols/paxos/index.ts';
import type { ScenarioId } from '#protocols/paxos/scenarios/scenarios.ts';
import type { Message } from '#protocols/paxos/node/state.ts';

const view = paxos.views.en;

/** Returns the last event of a scenario up to `until`, with its panels. */
function shown(id: ScenarioId, until: number) {
  const { scenario } = paxos.scenarios.find((preset) => preset.id === id)!;
  let checkState = initialCheckState(paxos, scenario);
  let was: Moment | null = null;
  for (const moment of play(paxos.protocol, scenario, clockScheduler(scenario), 100_000)) {
    if (moment.world.now > until) break;
    if (was !== null) checkState = checkMoment(paxos, checkState, moment, was.world);
    was = moment;
  }
  const panels = view.panels(was!, checkState.observed);
  const panel = (name: string): Panel => panels.find((one) => one.id === name)!;
  const node = (name: string) => view.node(was!.world.nodes[name]!, name);
  return {
    panels,
    node,
    world: was!.world,
    table: panel('servers') as TablePanel,
    matrix: panel('acceptors') as MatrixPanel,
    ladder: panel('ballots') as LadderPanel,
    grid: panel('quorums') as GridPanel,
    proposers: panel('proposers') as TablePanel,
    learners: panel('learners') as TablePanel,
  };
}

const cells = (matrix: MatrixPanel, node: string) =>
  matrix.rows.find((row) => row.node === node)!.cells.map(({ column, label, state }) => `${column} ${label} ${state}`);
const texts = (lines: readonly { readonly mood: string; readonly text: string }[]) =>
  lines.map(({ mood, text }) => `${mood}: ${text}`);

test('the panels show placeholder text before the first ballot', () => {
  const { matrix, ladder, learners, panels } = shown('three-wishes', 8);
  expect([matrix.columns, matrix.rows, ladder.rungs]).toEqual([[], [], []]);
  expect([matrix.empty, ladder.empty]).toEqual(['No ballot has started yet.', 'No ballot has started yet.']);
  expect(learners.rows.length).toBe(5);
  expect(panels.map(({ id }) => id)).toEqual(['servers', 'acceptors', 'ballots', 'proposers', 'learners']);
});

test('an arrow goes from a reported vote to the ballot that adopts it', () => {
  const { matrix } = shown('three-wishes', 180);
  expect(matrix.columns.map(({ label, chosen }) => `${label} ${chosen?.label ?? '–'}`)).toEqual([
    '1:n1 –',
    '1:n5 –',
    '2:n3 –',
  ]);
  expect(matrix.arrows).toEqual([
    {
      from: { row: 'n1', column: 10 },
      to: { row: null, column: 14 },
      text: 'n1’s vote for “tea” in ballot 1:n1 was reported and adopted in ballot 1:n5',
    },
    {
      from: { row: 'n1', column: 10 },
      to: { row: null, column: 22 },
      text: 'n1’s vote for “tea” in ballot 1:n1 was reported and adopted in ballot 2:n3',
    },
  ]);
  expect(matrix.rows.find(({ node }) => node === 'n2')!.promised).toMatchObject({
    epoch: 22,
    label: '2:n3',
    text: 'n2 has promised ballot 2:n3',
  });
  expect(texts(matrix.lines)).toEqual([
    'plain: No value is chosen yet.',
    'plain: In a higher ballot no value is safe yet: lower ballots may still choose one.',
  ]);
});

test('the matrix distinguishes chosen values from learned ones', () => {
  const before = shown('three-wishes', 205);
  expect(cells(before.matrix, 'n3')).toEqual(['22 tea chosen']);
  expect(cells(before.matrix, 'n1')).toEqual(['10 tea accepted', '22 tea chosen']);
  expect(texts(before.matrix.lines)[0]).toBe('good: “tea” is chosen: n3, n1 and n2 voted for it in ballot 2:n3.');
  expect(texts(before.matrix.lines)[1]).toBe('warn: No learner has learned it yet (n1, n2, n3, n4 and n5).');
  const after = shown('three-wishes', 250);
  expect(cells(after.matrix, 'n3')).toEqual(['22 tea learned']);
  expect(texts(after.matrix.lines)[1]).toBe('good: All learners have learned it: n1, n2, n3, n4 and n5.');
  expect(after.learners.rows[0]!.cells[1]).toEqual({ text: 'tea', mood: 'good' });
});

test('a value can be chosen before any learner knows it', () => {
  const { matrix, learners } = shown('chosen-unknown', 600);
  expect(matrix.columns[0]!.chosen).toMatchObject({ label: 'tea', text: '“tea”, with votes from n2, n3 and n4' });
  expect(cells(matrix, 'n2')).toEqual(['10 tea chosen']);
  expect(learners.rows).toEqual([
    { node: 'n5', cells: ['n5', { text: 'not yet', mood: 'warn' }, { text: '–', epoch: null }, '–'] },
  ]);
});

const tiles = (table: TablePanel, node: string): readonly string[] =>
  table.rows
    .find((row) => row.node === node)!
    .cells.map((cell) => (typeof cell === 'string' ? cell : `${cell.text} ${cell.tile?.state}`));

test('the acceptor table shows what each server knows, and only its conclusion says what is chosen', () => {
  const before = shown('three-wishes', 205).table;
  expect(tiles(before, 'n3')).toEqual(['n3', 'ballot 2:n3 learned', 'tea accepted', 'none']);
  expect(before.conclusion).toMatchObject({ mood: 'good', headline: '“tea” is chosen.' });
  expect(tiles(shown('three-wishes', 250).table, 'n3').slice(2)).toEqual(['tea learned', 'tea learned']);
  expect(shown('three-wishes', 180).table.conclusion).toMatchObject({
    headline: 'No value is chosen yet.',
    lines: [{ text: 'A value is chosen once 3 acceptors have accepted it in one ballot.' }],
  });
  expect(shown('below-promise', 750).table.conclusion).toMatchObject({ mood: 'bad', lines: { length: 2 } });
});

test('a second chosen value is shown as a violation', () => {
  const { matrix, learners } = shown('mixed-ballots', 900);
  expect(learners.rows[0]!.cells[1]).toEqual({ text: 'tea, which was not chosen', mood: 'bad' });
  expect(cells(matrix, 'n6')).toEqual(['12 tea doomed']);
  expect(
    texts(shown('below-promise', 750).matrix.lines).some(
      (line) => line === 'bad: “cake” is chosen too: n4 and n5 voted for it in ballot 1:n2. This violates Agreement.',
    ),
  ).toBe(true);
});

test('the ladder shows each ballot’s owner and its safe values', { tags: 'slow' }, () => {
  const { ladder } = shown('three-wishes', 180);
  expect(
    ladder.rungs.map(({ epoch, owner, value, state, safe }) => `${epoch} ${owner} ${value} ${state}: ${safe}`),
  ).toEqual(['22 n3 tea accepting: only tea', '14 n5 tea abandoned: only tea', '10 n1 tea abandoned: any value']);
  expect(ladder.rungs[2]!.marks.map(({ node, kind }) => `${node} ${kind}`)).toEqual([
    'n1 accepted',
    'n2 refused',
    'n3 refused',
    'n4 refused',
    'n5 refused',
  ]);
  expect(ladder.rungs[0]!.text).toBe('Ballot 2:n3 of n3: “tea”, phase 2');
  expect(shown('three-wishes', 240).ladder.lines[0]!.text).toBe('In a higher ballot only tea is safe.');
  expect(shown('three-wishes', 80).ladder.rungs[0]!.safe).toBe('not known yet');
  const duel = shown('duel', 900).ladder;
  expect(duel.rungs.length).toBe(12);
  expect(
    duel.lines.some(
      ({ node, text }) =>
        node === 'n1' && /^n1 has been able to reach its quorums for \d+ ms, but no value is chosen yet\.$/.test(text),
    ),
  ).toBe(true);
});

test('the grid shows a row of promises and a column of votes', () => {
  const { grid } = shown('grid', 300);
  expect([grid.rows, grid.columns]).toEqual([2, 3]);
  expect(grid.cells.map(({ node, row, column, state }) => `${node} ${row},${column} ${state}`)).toEqual([
    'n1 0,0 accepted',
    'n2 0,1 accepted',
    'n3 0,2 accepted',
    'n4 1,0 accepted',
    'n5 1,1 silent',
    'n6 1,2 silent',
  ]);
  expect(grid.quorums.filter(({ reached }) => reached).map(({ phase, nodes }) => `${phase} ${nodes.join()}`)).toEqual([
    '1 n1,n2,n3',
    '2 n1,n4',
  ]);
  expect(grid.quorums[0]!.text).toBe('phase 1: n1, n2 and n3');
  expect(grid.lines.at(-1)!.mood).toBe('muted');
  expect(shown('split-grid-broken', 300).grid.lines.at(-1)!.mood).toBe('bad');
});

test('a node’s appearance reflects its roles', () => {
  const { node } = shown('roles', 100);
  expect(node('n1')).toMatchObject({
    role: 'proposer',
    tone: 'seeking',
    epoch: 10,
    timer: 'prepare',
  });
  expect(node('n1').fields.map(({ name }) => name)).toEqual([
    'round',
    'phase',
    'ballot',
    'value',
    'promises',
    'votes',
    'highest ballot seen',
    'waiting clients',
    'chosen',
  ]);
  expect(node('n3')).toMatchObject({ role: 'acceptor', tone: 'following', epoch: 10, timer: null });
  expect(node('n3').fields.map(({ name, on }) => `${name} ${on}`)).toEqual(['promised disk', 'vBal disk', 'vVal disk']);
  expect(node('n6')).toMatchObject({ role: 'learner', tone: 'learning', epoch: null, timer: 'query' });
  expect(shown('failover', 180).node('n1')).toMatchObject({
    role: 'leader',
    tone: 'leading',
  });
  expect(shown('three-wishes', 115).node('n1')).toMatchObject({
    role: 'all roles',
    tone: 'blocked',
    timer: 'retry',
  });
  expect(node('c1')).toMatchObject({ role: 'client', tone: 'blocked', badges: ['propose tea …'] });
});

test.each<[Message, string, string]>([
  [{ type: 'Prepare', ballot: 11 }, 'request', 'prepare 1:n2'],
  [{ type: 'Promise', ballot: 11, vBal: 0, vVal: null }, 'reply', '✓ 1:n2'],
  [{ type: 'Promise', ballot: 11, vBal: 10, vVal: 'tea' }, 'reply', '✓ 1:n2 · tea @ 1:n1'],
  [{ type: 'Accept', ballot: 11, value: 'tea' }, 'request', 'accept 1:n2 tea'],
  [{ type: 'Accepted', ballot: 11, value: 'tea' }, 'reply', '✓ 1:n2 tea'],
  [{ type: 'Nack', ballot: 10, promised: 11 }, 'reply', '✗ 1:n1 < 1:n2'],
  [{ type: 'Chosen', ballot: 11, value: 'tea' }, 'request', 'chosen: tea'],
  [{ type: 'Query' }, 'request', 'query votes'],
  [{ type: 'Heartbeat', ballot: 11 }, 'heartbeat', 'heartbeat'],
  [{ type: 'ClientReply', seq: 1, status: 'ok', result: 'tea' }, 'client', '✓ tea'],
])('message %#', (message, kind, label) => {
  expect(view.message(message)).toMatchObject({ type: message.type, kind, label });
});

test('the report uses the papers’ field names, and reads the disk of a server that is down', () => {
  const { world } = shown('failover', 400);
  expect(paxos.report(world.nodes['n1']!, 'n1')).toEqual({
    status: 'down',
    role: 'down',
    promised: '1.1',
    vBal: '1.1',
    vVal: 'tea',
    round: 1,
  });
  expect(paxos.report(world.nodes['n3']!, 'n3')).toEqual({
    status: 'up',
    role: 'proposer, acceptor, learner',
    promised: '1.1',
    vBal: null,
    vVal: null,
    round: 0,
    phase: 'idle',
    ballot: null,
    value: null,
    promises: {},
    accepts: [],
    leader: 'n1',
    accepted: [{ ballot: '1.1', value: 'tea', from: ['n2'] }],
    chosen: null,
  });
  expect(paxos.report(world.nodes['c1']!, 'c1')).toEqual({ status: 'up', role: 'client', waitsFor: 'propose tea' });
});

test('both values are shown as chosen when one ballot chooses two', () => {
  const { table, matrix } = shown('ballot-reuse', 2_000);
  expect(table.conclusion).toMatchObject({ mood: 'bad', headline: expect.stringMatching(/cake.*tea/) });
  expect(texts(matrix.lines)[1]).toMatch(/^bad: .*tea/);
  expect(matrix.rows.flatMap((row) => row.cells).filter(({ state }) => state === 'doomed')).toEqual([]);
});
