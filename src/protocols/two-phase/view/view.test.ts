/** Tests for the view: lanes, explanations, measured and expected costs, labels and the export report. */
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { LanesPanel, TablePanel } from '#model/panels/panels.ts';
import type { Moment } from '#model/world.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { expect, test } from 'vitest';
import twoPhase from '#protocols/two-phase/index.ts';
import type { Message } from '#protocols/two-phase/node/state.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const view = twoPhase.views.en;

function shown(id: string, until: number) {
  const { scenario } = presetOf(twoPhase, id);
  let checkState = initialCheckState(twoPhase, scenario);
  let was: Moment | null = null;
  for (const moment of play(twoPhase.protocol, scenario, clockScheduler(scenario), 100_000)) {
    if (moment.world.now > until) break;
    if (was !== null) checkState = checkMoment(twoPhase, checkState, moment, was.world);
    was = moment;
  }
  const panels = view.panels(was!, checkState.observed);
  return {
    moment: was!,
    lanes: panels.filter((panel): panel is LanesPanel => panel.type === 'lanes'),
    tables: panels.filter((panel): panel is TablePanel => panel.type === 'table'),
  };
}

const node = ({ moment }: ReturnType<typeof shown>, id: string) => view.node(moment.world.nodes[id]!, id);
const rows = ({ tables }: ReturnType<typeof shown>, id: string) =>
  tables
    .find((table) => table.id === id)!
    .rows.map(({ cells }) => cells.map((cell) => (typeof cell === 'string' ? cell : cell.text)));

test('a blocked transaction shows open in-doubt spans, held locks and the reason', () => {
  const seen = shown('coordinator-crash', 660);
  const [lanes] = seen.lanes;
  expect(lanes).toMatchObject({
    tab: 'Transactions',
    title: 'c1’s transaction: x = 1, y = 2, z = 3',
    decision: { at: 150, outcome: 'commit', text: 'n1 decides to commit' },
  });
  expect(lanes!.lanes.map(({ node: id, role, tone }) => `${id} ${role} ${tone}`)).toEqual([
    'n1 coordinator down',
    'n2 participant blocked',
    'n3 participant blocked',
    'n4 participant blocked',
  ]);
  const n3 = lanes!.lanes[2]!;
  expect(n3.spans.map(({ from, to, kind }) => [from, to, kind])).toEqual([
    [120, 140, 'working'],
    [140, null, 'inDoubt'],
  ]);
  expect(n3.locks).toMatchObject([{ from: 120, to: null, state: 'held', label: 'y' }]);
  expect(n3.marks.map(({ at, kind, label }) => `${at} ${kind} ${label}`)).toEqual([
    '140 forced prepared',
    '140 yes yes',
  ]);
  expect(lanes!.blocked).toBe(true);
  expect(lanes!.lines[0]).toMatchObject({
    mood: 'warn',
    text: 'n2, n3 and n4 cannot learn the outcome, because n1 is down.',
  });
  expect(node(seen, 'n3')).toMatchObject({
    role: 'in doubt',
    tone: 'blocked',
    epoch: 1,
    timer: 'decision:c1.1',
  });
  expect(rows(seen, 'locks')).toContainEqual(['y', 'n3', 'c1.1 (writes)', '–']);
});

test('a coordinator that restarts without a record of the transaction is no longer drawn as down', () => {
  const [lanes] = shown('blocked-participants', 620).lanes;
  expect(lanes!.lanes[0]!.spans.map(({ from, to, kind }) => [from, to, kind])).toEqual([
    [110, 145, 'working'],
    [145, 600, 'down'],
  ]);
  expect(lanes!.lines[0]!.text).toBe('n2, n3 and n4 are waiting for the outcome. n1 can be asked.');
});

test('the timeline of a finished transaction ends with its last record', () => {
  const [, commit] = shown('presumed-abort', 1_100).lanes;
  const marks = commit!.lanes.flatMap((lane) => lane.marks.map(({ at, label }) => ({ at, label })));
  expect(marks.find(({ label }) => label === 'end')!.at).toBeLessThanOrEqual(commit!.to);
  expect(commit!.to).toBeLessThan(250);
});

test('a heuristic decision that was wrong is marked as damage', () => {
  const [lanes] = shown('heuristic-wrong', 2_600).lanes;
  const n3 = lanes!.lanes.find((lane) => lane.node === 'n3')!;
  expect(n3.marks.map(({ kind }) => kind)).toEqual(['forced', 'yes', 'forced', 'heuristic', 'damage']);
  expect(lanes!.lines).toContainEqual({
    node: 'n3',
    mood: 'bad',
    text: 'An operator has aborted the transaction at n3, but the outcome is commit.',
    source: 'R*',
  });
});

test('a server that waits for a lock names the holder', () => {
  const seen = shown('lock-wait', 130);
  expect(seen.lanes.flatMap(({ lines }) => lines).map(({ text }) => text)).toContain(
    'n2 is waiting for the key x, queued behind c1.1.',
  );
  expect(rows(seen, 'locks').find(([key]) => key === 'x')).toEqual([
    'x',
    'n2',
    'c1.1 (writes)',
    'c2.1 (writes), c3.1 (reads)',
  ]);
});

test('measured costs are shown next to the expected ones', () => {
  const [abort, commit] = rows(shown('presumed-abort', 1_100), 'costs');
  expect(commit).toEqual([
    'c1.1',
    '12 / 12',
    '2\u00A0(1) / 2\u00A0(1)',
    '6\u00A0(6) / 6\u00A0(6)',
    'Committed. As expected with presumed abort.',
  ]);
  expect(abort!.slice(0, 2)).toEqual(['c1.2', '8 / 9']);
  expect(abort!.at(-1)).toBe(
    'Aborted. n4 voted no: no prepared record, and no decision sent. n4 forced its abort record before voting no, which presumed abort does not require.',
  );
});

test('logs show what a power failure would lose', () => {
  const seen = shown('presumed-nothing', 250);
  expect(rows(seen, 'logs')[0]).toEqual(['n1', 'commit c1.1', 'end c1.1']);
  expect(rows(seen, 'stores')).toContainEqual(['n3', 'y=15']);
});

test('the acceptors table is shown only with Paxos Commit', () => {
  expect(rows(shown('paxos-commit', 400), 'acceptors')[0]).toEqual(['n2', 'c1.1', '–', 'n2, n3, n4 yes (ballot 0)']);
  expect(shown('presumed-abort', 400).tables.map(({ id }) => id)).toEqual(['costs', 'locks', 'logs', 'stores']);
});

sweep(twoPhase.scenarios.map((preset) => preset.id))('the panels of %s render complete text', (id) => {
  const { until } = presetOf(twoPhase, id);
  for (const part of [0.2, 0.6, 1])
    expect(JSON.stringify(shown(id, until * part)).replaceAll(/"(?:moment)":.*?"lanes":/g, '')).not.toMatch(
      /undefined|NaN|\[object/,
    );
});

test('a coordinator shows its role, and a client shows its pending request', () => {
  const seen = shown('mind-kept', 300);
  expect(node(seen, 'n1')).toMatchObject({
    role: 'coordinator',
    tone: 'leading',
  });
  expect(node(seen, 'c1')).toMatchObject({ tone: 'blocked', badges: ['put x 1; put y 2; put z 3 …'] });
});

test.each<[Message, string, string, number | null]>([
  [{ type: 'PREPARE', tid: 'c2.1', participants: ['n2'] }, 'request', 'prepare c2.1', 2],
  [{ type: 'VOTE', tid: 'c1.2', vote: 'readOnly', reads: {}, participants: [] }, 'reply', 'vote read-only c1.2', 6],
  [
    {
      type: 'WORK',
      tid: 'c1.1',
      ops: [
        { op: 'add', key: 'x', amount: -1 },
        { op: 'add', key: 'y', amount: 1 },
      ],
      participants: [],
    },
    'request',
    'transfer x y 1',
    1,
  ],
  [{ type: 'DECISION', tid: 'c1.1', decision: 'unknown' }, 'reply', 'reply: unknown c1.1', 1],
  [{ type: 'PHASE_1A', tid: 'c1.1', ballot: 11 }, 'request', '1a 1:n2', 1],
  [{ type: 'ClientReply', seq: 1, status: 'refused', why: 'aborted' }, 'client', 'aborted', null],
])('message %#', (message, kind, label, epoch) => {
  expect(view.message(message)).toMatchObject({ type: message.type, kind, label, epoch });
});

test('a server that is down is reported from its disk', () => {
  const { world } = shown('participant-recovery', 400).moment;
  expect(twoPhase.report(world.nodes['n3']!, 'n3')).toMatchObject({
    status: 'down',
    role: 'down',
    inDoubt: ['c1.1'],
    log: [{ kind: 'prepared', tid: 'c1.1', participants: ['n2', 'n3', 'n4'] }],
  });
});
