/** The store's view with each kind of replication, and its filters. */
import { describe, expect, test } from 'vitest';
import { RunRecord } from '#library/record.ts';
import { pluginFor } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { RESET } from '#model/world.ts';
import store from '#protocols/store/index.ts';
import { REPLICATIONS } from '#protocols/store/node/settings.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';

function run(settings: Scenario['config'], plan: string, until: number) {
  const scenario = storeScenario({ shards: 2, rate: 40, startAfter: 600, keys: 10, ...settings }, plan);
  const plugin = pluginFor(store, scenario);
  const { moments, checkStates } = playedBranch(plugin, 'one-request', { ...scenario, until });
  const view = plugin.views.en;
  const packets = moments.flatMap(({ packet }) => (packet === null || packet.message === RESET ? [] : [packet]));
  const seqAt = (time: number) => moments.findLastIndex(({ world }) => world.now <= time);
  const tableAt = (time: number, id: string) => {
    const panel = view
      .panels(moments[seqAt(time)]!, checkStates[seqAt(time)]!.observed, moments)
      .find((one) => one.id === id);
    if (panel?.type !== 'table') throw new Error(`no table ${id}`);
    return panel.rows.map(({ cells }) => cells.map((cell) => (typeof cell === 'string' ? cell : cell.text)));
  };
  const systemAt = (time: number) =>
    view.system!(scenario, moments[seqAt(time)]!.world, moments[seqAt(time - 300)]!.world);
  return { scenario, plugin, view, moments, checkStates, packets, tableAt, systemAt };
}

describe.each(REPLICATIONS)('after a leader has crashed, with %s', { tags: 'slow' }, (replication) => {
  const crash = () => run({ replication }, '1s crash leader:s1', 2_600);

  test('every node, message and panel has readable text, and the shard is shown without a leader', async () => {
    const { plugin, view, moments, checkStates, packets, systemAt, tableAt } = crash();
    const stageView = (await plugin.stageView!()).en;
    const shown = [
      ...packets.map(({ message }) => {
        const { label, fields } = view.message(message);
        return [label, fields.map(({ value }) => value), stageView.message(message)?.text];
      }),
      ...moments.map(({ node, world }) => node && view.node(world.nodes[node]!, node)),
      view.panels(moments.at(-1)!, checkStates.at(-1)!.observed, moments),
    ];
    expect(JSON.stringify(shown).match(/.{0,60}(?:undefined|NaN|\[object).{0,20}/)).toBeNull();
    const role = replication.startsWith('primary') ? 'primary' : 'leader';
    expect(systemAt(1_001).shards).toMatchObject([{ state: `no ${role}`, mood: 'bad' }, { mood: 'plain' }]);
    expect(tableAt(1_001, 'monitor')[0]).toEqual([
      's1',
      expect.stringMatching(/^s1. leads, all up$/),
      expect.stringMatching(/^no leader, s1. down$/),
    ]);
    expect(systemAt(2_600).shards[0]!.copies.filter(({ tone }) => tone === 'leading')).toMatchObject([{ role }]);
  });

  test('the slowest request’s focus has its own messages and the election, and nothing of other requests', () => {
    const { scenario, view, moments, packets } = crash();
    const { id } = view.focus!.options(scenario, moments, undefined).find(({ kind }) => kind === 'slowest')!;
    const focus = view.focus!.focusOn(id, scenario, moments)!;
    const own = packets.filter((packet) => focus.hasPacket(packet));
    const labels = own.map(({ message }) => view.message(message));
    const types = labels.map(({ type }) => type).join(' ');
    expect(types).toMatch(/Request Request .*Call .*Replies Response Response/);
    expect(types).toMatch(/RequestVote|Prepare|Notification/);
    expect(focus.hasEvent(moments.find(({ choice }) => choice?.type === 'crash')!)).toBe(true);
    expect(own.flatMap(({ message }) => (message as { id?: string }).id ?? []).filter((other) => other !== id)).toEqual(
      [],
    );
    expect(focus.nodes).toEqual(expect.arrayContaining(['c1', 'lb1', 's1a', 's1b', 's1c']));
    expect(focus.nodes).not.toContain('s2a');
    expect(moments.filter((moment) => focus.hasEvent(moment)).length).toBeLessThan(moments.length / 10);
  });
});

test('a request’s focus includes its log entry, and a shard’s focus leaves out the other shards', () => {
  const { scenario, view, moments, packets } = run({ rate: 0 }, '600ms request c1 post /cart', 700);
  const typesIn = (id: string) => {
    const focus = view.focus!.focusOn(id, scenario, moments)!;
    return packets.filter((packet) => focus.hasPacket(packet)).map(({ message }) => view.message(message).type);
  };
  const count = (type: string) => typesIn('c1.1').filter((other) => other === type).length;
  expect(['Request', 'AppendEntries', 'AppendEntriesResponse', 'Response'].map(count)).toEqual([2, 2, 2, 2]);
  expect(['s1', 's2'].filter((shard) => typesIn(shard).includes('Call'))).toHaveLength(1);
  expect(['s3', 'c1.2'].map((id) => view.focus!.focusOn(id, scenario, moments))).toEqual([null, null]);
});

test.each([
  ['pause s1a', 'primary paused'],
  ['partition s1a | r1,r2,r3,s1b,s1c', 'primary cut off'],
])('after “%s”, a shard is shown as blocked although its leader has not stepped down', (fault, state) => {
  expect(run({ rate: 0, replication: 'primary-sync' }, `600ms ${fault}`, 610).systemAt(610).shards[0]).toMatchObject({
    state,
    mood: 'bad',
  });
});

test('the tables count chunks, cached keys and backups, and explain a wrong answer', () => {
  const plan = `600ms request c1 post /a\n700ms request c1 post /b\n800ms request monitor backup
    1s request c1 post /a\n1100ms request monitor restore`;
  const { tableAt } = run(
    { rate: 0, cache: true, deduplication: true, distinctChunks: 1, chunksPerFile: 1 },
    plan,
    1_500,
  );
  expect(tableAt(790, 'deduplication')).toEqual([['2', '2', '1', '50%']]);
  expect(tableAt(790, 'cache')).toEqual([['2', '0', '0', '0%']]);
  expect(tableAt(990, 'backups')).toEqual([['snapshot', expect.stringMatching(/^8\d\d ms$/), '3 entries']]);
  expect([tableAt(1_090, 'wrong'), tableAt(1_500, 'wrong')]).toEqual([
    [],
    [[expect.any(String), expect.stringContaining('c1.3')]],
  ]);
});

test('the table of locks shows a lease until it is released', () => {
  const { moments, tableAt } = run({ rate: 0, workload: 'ycsb-f', locks: 'fenced' }, '600ms request c1 post /a', 700);
  const rows = moments.filter(({ world }) => world.now > 600).flatMap(({ world }) => tableAt(world.now, 'locks'));
  expect(rows[0]).toEqual(['a', 'c1.1', expect.any(String), expect.stringMatching(/ms left$/)]);
  expect(tableAt(700, 'locks')).toEqual([]);
  expect([605, 700].map((time) => tableAt(time, 'requests')[0]!.slice(0, 3))).toEqual([
    ['c1.1', 'post /a', 'in progress'],
    ['c1.1', 'post /a', 'succeeded'],
  ]);
  expect(tableAt(599, 'path')).toEqual([]);
  expect(tableAt(700, 'path').map((cells) => cells.join(' | '))).toMatchInlineSnapshot(`
    [
      "… |  | ",
      "621 ms | s2b → r1 | Replies · c1.1 granted",
      "622 ms | r1 → s2b | Call · put a",
      "637 ms | s2b → r1 | Replies · c1.1 OK",
      "638 ms | r1 → lb1 | Response · c1.1 OK",
      "640 ms | lb1 → c1 | Response · c1.1 OK",
    ]
  `);
});

test('a node’s report is a few figures, also while it is down', () => {
  const { plugin, moments } = run(
    { rate: 0, shards: 1, replication: 'primary-sync' },
    '600ms request c1 post /a\n700ms crash r1',
    750,
  );
  const { nodes } = moments.at(-1)!.world;
  expect(['s1a', 'r1', 'c1'].map((id) => plugin.report(nodes[id]!, id))).toEqual([
    { status: 'up', role: 'leader', epoch: 1, applied: 1, keys: 1, served: 1, waiting: 0 },
    { status: 'down', role: 'router' },
    { status: 'up', role: 'client', requests: 1, open: 0 },
  ]);
});

test('the report of a run lists the leaders of every shard, and does not mix their logs', () => {
  const { plugin, scenario, moments } = run({ rate: 0 }, '', 500);
  const record = new RunRecord(plugin, scenario);
  for (const moment of moments) record.add(moment);
  const { leaders, committed } = record.report();
  expect([leaders, committed]).toEqual([
    { 's1/1': expect.stringMatching(/^s1/), 's2/1': expect.stringMatching(/^s2/) },
    [],
  ]);
});
