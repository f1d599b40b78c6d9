/** Tests of the Raft view: roles, marks, the commit line, the log comparison on a rejection, and the report. */
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { LogPanel, TablePanel } from '#model/panels/panels.ts';
import type { Moment } from '#model/world.ts';
import { expect, test } from 'vitest';
import { englishView } from '#protocols/raft/strings/en-view.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import { messageView } from './message-view.ts';
import raft from '#protocols/raft/index.ts';
import type { ScenarioId } from '#protocols/raft/scenarios/scenarios.ts';
import type { Message } from '#protocols/raft/node/state.ts';

const view = raft.views.en;

/** Returns the last event of a scenario up to `until` that satisfies the condition, with its panels. */
function shown(id: ScenarioId, until: number, when: (moment: Moment) => boolean = () => true) {
  const { scenario } = raft.scenarios.find((preset) => preset.id === id)!;
  let checkState = initialCheckState(raft, scenario);
  let was: Moment | null = null;
  let found: { readonly moment: Moment; readonly logs: LogPanel; readonly tables: readonly TablePanel[] } | null = null;
  for (const moment of play(raft.protocol, scenario, clockScheduler(scenario), 100_000)) {
    if (moment.world.now > until) break;
    if (was !== null) checkState = checkMoment(raft, checkState, moment, was.world);
    was = moment;
    if (!when(moment)) continue;
    const [logs, ...tables] = view.panels(moment, checkState.observed);
    found = { moment, logs: logs as LogPanel, tables: tables as TablePanel[] };
  }
  return found!;
}

function rowOf(logs: LogPanel, node: string) {
  return logs.rows.find((row) => row.node === node)!;
}

test('figure 8: the line under the grid says why the majority does not count', () => {
  const { logs } = shown('figure-8', 100);
  expect(logs.quorum).toEqual({
    index: 2,
    allowed: false,
    text: 'enough servers have entry 2, but it is from term 2, not the current term 4: not committed yet',
  });
  expect(rowOf(logs, 'n1').marks).toContainEqual({ kind: 'match', index: 2, of: 'n3' });
  expect(rowOf(logs, 'n1').cells.map(({ epoch, state, label }) => `${epoch} ${state} ${label}`)).toEqual([
    '1 local ',
    '2 local ',
  ]);
  expect(rowOf(logs, 'n5').tone).toBe('down');
  expect(logs.lines).toEqual(['configuration: {n1, n2, n3, n4, n5}']);
});

test('a rejection shows the entry that was compared', () => {
  const refused =
    (note: string) =>
    ({ effects }: Moment) =>
      effects.some((effect) => effect.type === 'note' && effect.note === note);
  expect(shown('figure-7', 200, refused('append-refused-conflict')).logs.comparison).toEqual({
    node: 'n7',
    index: 10,
    text: 'the leader’s entry 10 is from term 6; in this log it is from term 3',
  });
  expect(shown('figure-7', 62, refused('append-refused-too-short')).logs.comparison).toMatchObject({
    node: 'n2',
    index: 10,
  });
});

test('an entry is marked doomed if another is committed at its index, and unsynced if it is not on disk', () => {
  const { logs } = shown('cut-off-leader', 1_150);
  expect(rowOf(logs, 'n1').cells.at(-1)).toMatchObject({ label: 'z = 4', state: 'doomed' });
  expect(rowOf(logs, 'n3').cells[0]!.state).toBe('applied');
  const written = shown('first-election', 1_000, ({ effects }) => effects.some((effect) => effect.type === 'write'));
  expect(rowOf(written.logs, 'n3').cells.at(-1)!.state).toBe('unsynced');
});

test('an entry is on its way only to the followers that its message can reach', () => {
  const isAppend = ({ effects }: Moment): boolean => effects.some((effect) => effect.type === 'write');
  const { logs } = shown('cut-off-leader', 1_150, (moment) => {
    const isCut = Object.keys(moment.world.links).length > 0;
    return isCut && moment.node === 'n1' && isAppend(moment);
  });
  const entry = rowOf(logs, 'n1').cells.at(-1)!;
  expect(entry.label).toBe('z = 4');
  expect(logs.rows.map(({ incoming }) => incoming.map(({ index }) => index))).toEqual([[], [entry.index], [], [], []]);
});

test('a snapshot replaces the entries that it covers', { tags: 'slow' }, () => {
  const { logs } = shown('snapshot', 3_000);
  expect(rowOf(logs, 'n5')).toMatchObject({ snapshot: { index: 16 } });
  expect(rowOf(logs, 'n5').cells[0]!.index).toBe(17);
});

test('a candidate shows its term, and a client shows its pending command', () => {
  const { moment } = shown('split-vote', 165);
  const candidate = view.node(moment.world.nodes['n1']!, 'n1');
  expect(candidate).toMatchObject({ role: 'candidate', tone: 'seeking', epoch: 1, timer: 'election' });
  const client = shown('replication', 260).moment.world.nodes['c1']!;
  expect(view.node(client, 'c1')).toMatchObject({ role: 'client', tone: 'blocked', badges: ['put x 1 …'] });
});

test('the tables show follower progress, sessions and store contents', () => {
  const [progress, sessions, stores] = shown('replication', 900).tables;
  expect(progress!.rows.map(({ node }) => node)).toEqual(['n2', 'n3', 'n4', 'n5']);
  expect(sessions!.rows).toEqual([{ node: 'c1', cells: ['2', 'c1', '3', '–'] }]);
  expect(stores!.rows.find(({ node }) => node === 'n3')!.cells).toEqual(['n3', '5', 'x=13 y=2']);
});

test.each<[Message, string, string]>([
  [
    { type: 'AppendEntries', term: 2, prevLogIndex: 3, prevLogTerm: 1, entries: [], leaderCommit: 3, round: 0 },
    'heartbeat',
    'heartbeat',
  ],
  [
    {
      type: 'AppendEntries',
      term: 2,
      prevLogIndex: 3,
      prevLogTerm: 1,
      entries: [
        { index: 4, term: 2, kind: 'no-op' },
        { index: 5, term: 2, kind: 'no-op' },
      ],
      leaderCommit: 3,
      round: 0,
    },
    'request',
    'append 4..5',
  ],
  [{ type: 'RequestVoteResponse', term: 2, granted: false }, 'reply', '✗ vote'],
  [{ type: 'ClientReply', seq: 1, status: 'ok', result: '7' }, 'client', '✓ 7'],
  [{ type: 'ClientReply', seq: 1, status: 'redirect', leader: 'n2' }, 'client', 'not the leader'],
])('message %#', (message, kind, label) => {
  expect(view.message(message)).toMatchObject({ type: message.type, kind, label });
});

test('an operator may stop a server once', () => {
  const { world } = shown('leader-leaves', 590).moment;
  expect(['n1', 'n2', 'c1'].map((id) => view.node(world.nodes[id]!, id).acts)).toEqual([[], ['stop'], undefined]);
});

test('a server that is down is reported from its disk', () => {
  const { world } = shown('leader-crash', 1_000).moment;
  expect(raft.report(world.nodes['n1']!, 'n1')).toMatchObject({
    status: 'down',
    role: 'down',
    currentTerm: 1,
    votedFor: 'n1',
    commitIndex: 0,
    stateMachine: {},
    log: [
      { index: 1, term: 1, command: 'no-op' },
      { index: 2, term: 1, command: 'register c1' },
      { index: 3, term: 1, command: 'put x 1' },
    ],
  });
});

test('a rejection of an old term is not labelled with an index', () => {
  const reply = {
    type: 'AppendEntriesResponse',
    term: 2,
    success: false,
    matchIndex: 0,
    hintIndex: 0,
    hintTerm: 0,
    round: 0,
    heartbeat: false,
  } as const;
  const labels = [0, 4].map(
    (rejectedIndex) => messageView({ ...reply, rejectedIndex }, { client: clientEnglish, view: englishView }).label,
  );
  expect(labels).toEqual(['✗ old term', '✗ 4']);
});
