/** Tests the ring's panels, labels and reports. */
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Moment } from '#model/world.ts';
import type { Panel } from '#model/panels/panels.ts';
import { expect, test } from 'vitest';
import ring from '#protocols/ring/index.ts';
import { SCENARIO_IDS, type ScenarioId } from '#protocols/ring/scenarios/scenarios.ts';
import type { RingMoment } from '#protocols/ring/verify/records.ts';
import { CIRCLE, positionOf, routesOf } from '#protocols/ring/node/routes.ts';
import type { Message, ServerState } from '#protocols/ring/node/state.ts';

const view = ring.views.en;

function shown(id: ScenarioId, until: number) {
  const { scenario } = ring.scenarios.find((preset) => preset.id === id)!;
  let checkState = initialCheckState(ring, scenario);
  let was: Moment | null = null;
  for (const moment of play(ring.protocol, scenario, clockScheduler(scenario), 100_000)) {
    if (moment.world.now > until) break;
    if (was !== null) checkState = checkMoment(ring, checkState, moment, was.world);
    was = moment;
  }
  const panels = view.panels(was!, checkState.observed);
  const of = <T extends Panel['type']>(type: T, panel: string) =>
    panels.find((other): other is Extract<Panel, { type: T }> => other.type === type && other.id === panel)!;
  return { moment: was!, panels, of };
}

type Shown = ReturnType<typeof shown>;
const node = ({ moment }: Shown, id: string) => view.node(moment.world.nodes[id]!, id);
const texts = ({ of }: Shown, panel: string) => of('statements', panel).statements.map(({ text }) => text);
const rows = ({ of }: Shown) =>
  of('table', 'copies').rows.map(({ cells }) => cells.map((cell) => (typeof cell === 'string' ? cell : cell.text)));

test('the displayed ring matches every node’s routing for all arcs and keys', () => {
  const seen = shown('join', 1_900);
  const { arcs, keys, owners } = seen.of('ring', 'ring');
  expect(arcs.reduce((sum, { from, to }) => sum + ((to - from + 1) % 1 || 1), 0)).toBeCloseTo(1, 9);
  expect(owners.reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(1, 9);
  for (const [i, arc] of arcs.entries()) expect(arc.from).toBe(arcs.at(i - 1)!.to);
  for (const record of Object.values((seen.moment as RingMoment).world.nodes)) {
    if (record.state?.kind !== 'server') continue;
    const { env, disk } = record.state as ServerState;
    const routes = routesOf(env, disk.ring);
    for (const arc of arcs) expect(routes.at(Math.round(arc.to * CIRCLE)).natural).toEqual(arc.copies);
    for (const { at, label } of keys) expect(Math.round(at * CIRCLE)).toBe(positionOf(label));
  }
});

test('a joining server is drawn dotted, and its arcs as moving', () => {
  const seen = shown('joining-not-written', 400);
  const { arcs, owners } = seen.of('ring', 'ring');
  expect(new Set(arcs.map(({ state }) => state))).toEqual(new Set(['settled', 'moving']));
  expect(owners.find(({ id }) => id === 'n5')).toMatchObject({ label: 'n5, joining', tone: 'learning', share: 0 });
  expect(texts(seen, 'membership')).toContain('n5 is joining: its ranges are being transferred.');
  expect(node(seen, 'n5')).toMatchObject({ role: 'joining', tone: 'learning', timer: 'stream', epoch: 5 });
});

test('arcs are marked stale if some servers have an older ring', () => {
  const seen = shown('dropped-early', 500);
  expect(seen.of('ring', 'ring').arcs.some(({ state }) => state === 'stale')).toBe(true);
});

test('a key shows whether its copies are hinted, siblings or equal', () => {
  const state = (until: number) =>
    shown('partition-siblings', until)
      .of('ring', 'ring')
      .keys.map(({ label, state: is }) => `${label} ${is}`);
  expect(state(300)).toEqual(['x agreed']);
  expect(state(800)).toEqual(['x hinted']);
  expect(state(2_000)).toEqual(['x siblings']);
  expect(state(2_600)).toEqual(['x agreed']);
});

test('the table of copies shows versions, preference list positions and hints', () => {
  expect(rows(shown('partition-siblings', 800))).toEqual([
    [
      'x',
      'hinted',
      'for n3: left (version n2:1 n3:1)',
      '③ left (version n2:1 n3:1); for n4: left (version n2:1 n3:1)',
      '① right (version n3:2); for n2: right (version n3:2)',
      '② right (version n3:2)',
    ],
  ]);
  expect(rows(shown('partition-siblings', 2_000))[0]).toEqual([
    'x',
    'siblings',
    '',
    '③ left (version n2:1) | right (version n3:2)',
    '① left (version n2:1) | right (version n3:2)',
    '② left (version n2:1) | right (version n3:2)',
  ]);
  expect(rows(shown('clock-skew', 800))).toEqual([
    ['x', 'equal', '③ old (timestamp 5110)', '② old (timestamp 5110)', '① old (timestamp 5110)'],
  ]);
});

test('a pending operation shows its replies, fallback servers and quorum', () => {
  const seen = shown('partition-siblings', 625);
  expect(texts(seen, 'requests')).toContainEqual(
    expect.stringMatching(/^n2, c1\.3 put x: n2 replied, W = 2; .*n1 \(for n3\)/),
  );
  expect(node(seen, 'n2')).toMatchObject({
    tone: 'blocked',
    timer: 'request:c1.3',
  });
});

test('measured staleness is shown beside the theory', () => {
  expect(texts(shown('stale-share', 9_200), 'staleness')).toEqual([
    expect.stringMatching(/^\d+ of 150 reads missed a write/),
    expect.stringMatching(
      /of the reads returned the latest version\. If writes reached only W random servers, it would be 33\.3%\.$/,
    ),
    expect.stringMatching(/55\.6%\.$/),
    expect.stringMatching(/70\.4%\.$/),
    expect.stringMatching(/^R \+ W = 1 \+ 1 is not more than N = 3/),
  ]);
  expect(texts(shown('put-and-get', 1_200), 'staleness').at(-1)).toBe(
    'R + W = 2 + 2 is more than N = 3, so every read quorum overlaps every write quorum. Sloppy quorums also count other servers, so a read may still miss a write.',
  );
});

test('every message in every scenario has a label and readable fields', { tags: 'slow' }, () => {
  const types = new Set<string>();
  for (const id of SCENARIO_IDS.filter((other) => other !== 'stale-share')) {
    const { scenario, until } = ring.scenarios.find((preset) => preset.id === id)!;
    for (const { effects, world } of play(ring.protocol, scenario, clockScheduler(scenario), 100_000)) {
      if (world.now > until) break;
      for (const effect of effects) {
        if (effect.type !== 'send') continue;
        const { type, label, fields } = view.message(effect.message as Message);
        if (types.has(`${id} ${type}`)) continue;
        expect(`${label} ${fields.map(({ value }) => value).join(' ')}`, type).not.toMatch(/undefined|NaN|\[object/);
        types.add(`${id} ${type}`);
        types.add(type);
      }
    }
  }
  for (const type of [
    'Forward',
    'ForwardOk',
    'Put',
    'PutOk',
    'Get',
    'GetOk',
    'Repair',
    'Handoff',
    'HandoffOk',
    'Fetch',
    'Stream',
    'Compare',
    'Exchange',
    'Gossip',
    'Ping',
    'Pong',
  ])
    expect(types).toContain(type);
});

test('reports describe a running server, a client and a crashed server', () => {
  const { moment } = shown('hinted-handoff', 700);
  const report = (id: string) => ring.report(moment.world.nodes[id]!, id);
  expect(report('n1')).toMatchObject({
    status: 'up',
    role: 'normal',
    store: {},
    hints: { n4: { x: '2' } },
    ringVersion: 4,
  });
  expect(report('n4')).toMatchObject({ status: 'down', role: 'down', store: { x: '1' } });
  expect(report('c1')).toMatchObject({ role: 'client', waitsFor: null, contexts: ['x'] });
  expect(node(shown('hinted-handoff', 700), 'n4')).toMatchObject({ role: 'down' });
});

test('the ring is shown without keys at the start', () => {
  const seen = shown('merkle', 0);
  expect(seen.panels.map(({ id, tab }) => `${tab}: ${id}`)).toEqual([
    'Keys on each server: ring',
    'Membership: membership',
    'Copies: copies',
    'Quorums: requests',
    'Quorums: staleness',
    'Repair: repair',
  ]);
  expect(seen.of('ring', 'ring').owners.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3']);
});
