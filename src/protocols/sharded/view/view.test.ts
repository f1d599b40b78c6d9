/** Tests the sharded store's panels, labels and reports. */
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { LogPanel, RingPanel, TablePanel } from '#model/panels/panels.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { baseForChanges } from '#model/preset-versions.ts';
import type { Moment } from '#model/world.ts';
import { expect, test } from 'vitest';
import sharded from '#protocols/sharded/index.ts';
import type { ScenarioId } from '#protocols/sharded/scenarios/scenarios.ts';
import type { Message } from '#protocols/sharded/node/state.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const view = sharded.views.en;

interface Seen {
  readonly moment: Moment;
  readonly ring: RingPanel;
  readonly tables: readonly TablePanel[];
  readonly logs: readonly LogPanel[];
}

/** The last event before each of these times, with its panels. The former scenarios have overlapping groups. */
function shown(id: ScenarioId, ...times: readonly number[]): readonly Seen[] {
  const { scenario } = baseForChanges(presetNamed(sharded, id)!);
  let checkState = initialCheckState(sharded, scenario);
  let was: Moment | null = null;
  const seen: Seen[] = [];
  for (const moment of play(sharded.protocol, scenario, clockScheduler(scenario), 100_000)) {
    while (seen.length < times.length && moment.world.now > times[seen.length]!) {
      const [, ring, ...panels] = view.panels(was!, checkState.observed);
      seen.push({
        moment: was!,
        ring: ring as RingPanel,
        tables: panels.filter((panel) => panel.type === 'table'),
        logs: panels.filter((panel) => panel.type === 'logs'),
      });
    }
    if (seen.length === times.length) break;
    if (was !== null) checkState = checkMoment(sharded, checkState, moment, was.world);
    was = moment;
  }
  return seen;
}

function rows({ tables }: Seen, id: string) {
  return tables
    .find((table) => table.id === id)!
    .rows.map(({ cells }) => cells.map((cell) => (typeof cell === 'string' ? cell : cell.text)));
}

const node = ({ moment }: Seen, id: string) => view.node(moment.world.nodes[id]!, id);

test('the placement shows a moving shard and its new owner', () => {
  const [before, during, after] = shown('leader-dies-pulling', 290, 440, 1_900) as [Seen, Seen, Seen];
  expect(before.ring).toMatchObject({
    type: 'ring',
    form: 'slots',
    arcs: [
      { from: 0, to: 0.25, owner: 'g1', state: 'settled', label: '0', copies: ['g1'] },
      { owner: 'g2' },
      { owner: 'g1' },
      { owner: 'g2' },
    ],
  });
  expect(before.ring.owners).toMatchObject([
    { id: 'g1', node: 'n4', label: 'g1, leader n4', tone: 'leading', share: 0.5, load: 1 },
    { id: 'g2', node: 'n6', share: 0.5, load: 0 },
    { id: 'g3', share: 0 },
  ]);
  expect(before.ring.keys.map(({ label, state, text }) => [label, state, text])).toEqual([
    ['b', 'agreed', 'b = 1'],
    ['f', 'agreed', 'f = 2'],
  ]);
  expect(during.ring.arcs[0]).toMatchObject({
    owner: 'g2',
    state: 'moving',
    text: 'shard 0: g2, leader n6; 2 requests; shard 0 is moving from g1 to g2',
  });
  expect(after.ring.arcs[0]).toMatchObject({ owner: 'g2', state: 'settled' });
  expect(after.ring.lines).toEqual([]);
});

test('a group without a leader is labelled as such', () => {
  const [seen] = shown('leader-dies-pulling', 500) as [Seen];
  expect(seen.ring.owners[1]).toMatchObject({ id: 'g2', node: null, tone: 'down', label: 'g2, no leader' });
  expect(seen.ring.lines.map(({ text }) => text)).toContain('g2 has no leader, so its shards are unavailable.');
  expect(rows(seen, 'groups')[2]).toEqual(['g2', 'n1 n5 n6', '–', '–', '1', '1 3', '0']);
  expect(node(seen, 'n6')).toMatchObject({ role: 'down', tone: 'idle' });
});

test('ranges are drawn on a line, and ring placement on a circle', () => {
  const [seen] = shown('range-split', 1_900) as [Seen];
  expect(seen.ring).toMatchObject({
    form: 'line',
    arcs: [
      { from: 0, owner: 'g1', label: '0' },
      { owner: 'g2', label: '2' },
      { to: 1, owner: 'g2', label: '1' },
    ],
  });
  expect(seen.ring.arcs[1]!.text).toMatch(/^shard 2 \(keys from f\): g2, leader n6; \d+ requests?$/);
  for (const [i, arc] of seen.ring.arcs.entries()) if (i > 0) expect(arc.from).toBe(seen.ring.arcs[i - 1]!.to);
  expect(shown('ring-join', 300)[0]!.ring.form).toBe('ring');
});

test('groups, shards, configurations and open transactions have tables; every group has its log', () => {
  const [seen] = shown('transfer', 345) as [Seen];
  expect(rows(seen, 'groups')).toEqual([
    ['g0', 'n1 n2 n3', 'n2', '1', '0', '–', '–'],
    ['g1', 'n3 n4 n5', 'n4', '1', '0', '0 2', '0'],
    ['g2', 'n1 n5 n6', 'n6', '1', '0', '1 3', '1'],
    ['g3', 'n2 n3 n4', 'n3', '1', '0', '–', '0'],
  ]);
  expect(rows(seen, 'shards')[3]).toEqual(['3', 'g2', 'served', '1', 'a=10']);
  expect(rows(seen, 'configs')).toEqual([['0', '–', 'g1 0 2 · g2 1 3']]);
  expect(rows(seen, 'transactions')).toEqual([['c1.2', 'g2', 'g1', 'all have prepared', 'b a']]);
  expect(seen.ring.keys).toMatchObject([{ label: 'a', text: 'a = 10' }]);
  expect(seen.logs.map(({ title, tab }) => `${tab}: ${title}`)).toEqual([
    'Logs: Log of the controller g0',
    'Logs: Log of g1',
    'Logs: Log of g2',
    'Logs: Log of g3',
  ]);
  expect(seen.logs[2]!.rows.find((row) => row.node === 'n6')!.cells.map(({ label }) => label)).toEqual([
    'no-op',
    'a = 10',
    'T c1.2',
    'T c2.1',
    '✓ c1.2',
  ]);
});

test('a server shows the groups it leads, and a client its configuration', () => {
  const [seen] = shown('transfer', 345) as [Seen];
  expect(node(seen, 'n6')).toMatchObject({
    role: 'leads g2',
    tone: 'leading',
    epoch: 2,
  });
  expect(node(seen, 'n5')).toMatchObject({ role: 'follower', tone: 'following', epoch: null });
  expect(node(seen, 'c1').fields).toContainEqual({ name: 'configuration', value: '0', on: 'memory' });
});

test.each<[Message, string, string]>([
  [
    { type: 'Raft', group: 'g1', message: { type: 'PreVote', term: 2, lastLogIndex: 1, lastLogTerm: 1 } },
    'request',
    'g1 pre-vote',
  ],
  [{ type: 'Query', from: 'g1', after: 3, want: 'next' }, 'heartbeat', 'config?'],
  [{ type: 'Configuration', to: 'g1', after: 3, config: null }, 'heartbeatReply', 'config –'],
  [
    { type: 'Shard', group: 'g1', from: 'g2', leader: 'n6', hops: 0, shard: 3, config: 1, data: {}, sessions: {} },
    'reply',
    'shard 3',
  ],
  [
    {
      type: 'Vote',
      group: 'g1',
      from: 'g2',
      leader: 'n6',
      hops: 0,
      tid: 'c1.2/g1.7',
      yes: false,
      why: 'locked',
      reads: {},
    },
    'reply',
    '✗ vote c1.2',
  ],
  [{ type: 'ClientReply', group: 'g1', seq: 1, status: 'wrongGroup', config: 4 }, 'client', 'wrong group, config 4'],
])('message %#', (message, kind, label) => {
  expect(view.message(message)).toMatchObject({ kind, label });
});

test('a server is reported in the literature’s terms, even when it is down', () => {
  const [seen] = shown('coordinator-dies', 500) as [Seen];
  const report = (id: string) => sharded.report(seen.moment.world.nodes[id]!, id);
  expect(report('n4')).toMatchObject({
    role: 'leader',
    leads: 'g1',
    groups: {
      g1: {
        role: 'leader',
        config: 0,
        locks: { b: 'c1.2/g2.3' },
        prepared: ['c1.2/g2.3'],
        shards: { 0: 'serving', 2: 'serving' },
        store: {},
      },
    },
  });
  expect(report('n6')).toMatchObject({
    status: 'down',
    role: 'down',
    leads: null,
    groups: {
      g2: {
        role: 'down',
        currentTerm: 1,
        log: [{ command: 'no-op' }, { command: 'put a 10 (c1.1)' }, { command: 'transfer a b 4 (c1.2)' }, {}],
      },
    },
  });
  expect(report('n1')).toMatchObject({ groups: { g0: { configs: [{ num: 0, by: '', owners: 'g1 0 2 · g2 1 3' }] } } });
  expect(report('c1')).toMatchObject({ role: 'client', config: 0, waitsFor: 'transfer a b 4' });
});

sweep(sharded.scenarios.slice(0, 12).map(({ id }) => id as ScenarioId))(
  'the panels of %s contain no undefined values',
  (id) => {
    const { until } = sharded.scenarios.find((preset) => preset.id === id)!;
    for (const { ring, tables, logs } of shown(id, until * 0.2, until * 0.5))
      expect(JSON.stringify({ ring, tables, logs })).not.toMatch(/undefined|NaN|\[object/);
  },
);

test('cards and the stage call g0 the controller, whether or not it shares its servers', async () => {
  const stage = (await sharded.stageView!()).en;
  const preset = presetNamed(sharded, 'transfer')!;
  for (const [{ scenario }, id] of [
    [preset, 'n1'],
    [baseForChanges(preset), 'n2'],
  ] as const) {
    const { moments, checkStates } = playedBranch(sharded, 'transfer', { ...scenario, until: 90 });
    const record = moments.at(-1)!.world.nodes[id]!;
    const { role, fields } = view.node(record, id);
    expect([role, fields[0]!.name]).toEqual(['leads the controller', 'controller currentTerm']);
    expect(stage.server(record, id, checkStates.at(-1)!.observed).role).toBe('controller');
  }
});
