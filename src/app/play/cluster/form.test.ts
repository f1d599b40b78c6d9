import { describe, expect, test } from 'vitest';
import { diagnosisStrings } from '#app/play/diagnosis/strings/en.ts';
import { findUnworkableSettings } from '#app/play/diagnosis/unworkable-settings.ts';
import { assemble } from '#app/share/scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { SETTING_KEYS } from '#model/setting-names.ts';
import type { Scenario } from '#model/trace.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { branchOf, listedRows } from '#testing/app/edited-steps.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import { labWithSites, labWithStory, submitCluster, typedForm } from '#testing/app/own-cluster.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { formOf, READY_LAYOUTS, withoutSites, withText, type ClusterForm } from './form.ts';
import { readForm } from './read-form.ts';
import { findSiteLoss } from './site-loss.ts';
import { presetsOf } from './timing.ts';

const SUBJECTS = [raft, paxos, multiPaxos, zab, twoPhase, ring] as readonly ProtocolPlugin[];

async function read(plugin: ProtocolPlugin, typed: Partial<ClusterForm>) {
  const lab = await labWithStory(plugin);
  return readForm(lab.store.getState(), typedForm(lab, typed));
}

function warningsFor(plugin: ProtocolPlugin, scenario: Scenario): readonly string[] {
  return findUnworkableSettings(plugin, scenario).map((one) => diagnosisStrings.en.unworkable(one, SETTING_KEYS));
}

sweep(
  SUBJECTS.flatMap((plugin) =>
    Object.keys(READY_LAYOUTS).flatMap((layout) =>
      presetsOf(plugin).map((timing) => [plugin.protocol.name, layout, timing, plugin] as const),
    ),
  ),
)(
  '%s in the layout %s with the timeouts of %s serves its request, and reopens as it was entered',
  async (_, layout, timing, plugin) => {
    const typed = { ...READY_LAYOUTS[layout as keyof typeof READY_LAYOUTS], timing };
    const lab = await labWithSites(plugin, typed);
    const { scenario } = branchOf(lab);
    expect(scenario.plan).toHaveLength(1);
    expect(warningsFor(plugin, scenario)).toEqual([]);
    await goTo(lab, scenario.plan[0]![0] + 1000);
    const effects = branchOf(lab).moments.flatMap((moment) => (moment.node === 'c1' ? moment.effects : []));
    expect(effects.filter(({ type }) => type === 'reply')).toMatchObject([{ outcome: 'ok' }]);
    expect(branchOf(lab).checkStates.at(-1)!.violated).toEqual([]);
    expect(formOf(lab.store.getState())).toMatchObject(typed);
  },
);

test('a built-in scenario is replaced by a run with one request, and Undo returns to it with its clicks', async () => {
  const lab = await labWithStory(raft);
  await lab.choose({ type: 'crash', node: 'n2' }, 700);
  const before = listedRows(lab);
  await submitCluster(lab);
  expect(listedRows(lab)).toEqual([expect.stringMatching(/^\d+00 Write x = 1 \(script\)$/)]);
  lab.undo();
  await expect.poll(() => listedRows(lab)).toEqual(before);
  await settled(lab);
  expect(lab.store.getState().original.scenarioId).not.toBeNull();
});

describe('the list of sites', () => {
  test.each([
    ['A: a1 leader', /'leader' cannot be a name/],
    ['New York: a1', /'New York' is not a valid name/],
    ['A: a1\nB: a1', /'a1' is used twice/],
    ['A: a1\nA: a2', /'A' is used twice/],
    ['A: A', /'A' is used twice/],
    ['A: c1', /'c1' is the name of a client/],
    ['A: a1\nb1 b2', /begin the line 'b1 b2' with its site/],
    ['A: a1\nB:', /list the servers of B/],
    ['A: (a1)', /at least one server/],
    ['A: a1 (a2', /'\(a2' is not a valid name/],
    ['', /at least one server/],
    ['A: a b c d e\nB: f g h i j', /at most 9 servers/],
    ['A: a; B: b; C: c; D: d; E: e; F: f', /at most 5 sites/],
  ])('refuses %j', async (text, message) => {
    const { problem, isComplete } = await read(raft, { text });
    expect(problem?.en).toMatch(message);
    expect(isComplete).toBe(false);
  });

  test('takes full-width punctuation, and a site that has only a client', async () => {
    const clients = [
      { id: 'c1', line: 1 },
      { id: 'c2', line: 0 },
    ];
    const { scenario } = await read(raft, { text: '北京：bj-1，bj-2\nOffice:', roundTrips: { '0-1': '30' }, clients });
    expect(scenario!.sites).toEqual({
      of: { 'bj-1': '北京', 'bj-2': '北京', c1: 'Office', c2: '北京' },
      roundTrips: { '北京>Office': 30 },
    });
  });

  test.each([
    [raft, 'voters'],
    [multiPaxos, 'members'],
    [ring, 'members'],
  ] as const)('leaves servers in parentheses out of the members (%#)', async (plugin, key) => {
    const text = 'A: a1 (a2)\nB: b1 b2';
    const lab = await labWithSites(plugin, { text, roundTrips: { '0-1': '10' } });
    expect(branchOf(lab).scenario.config[key]).toBe('a1 b1 b2');
    expect(formOf(lab.store.getState()).text).toBe(text);
    await submitCluster(lab, { text: 'A: a1 a2\nB: b1 b2' });
    expect(branchOf(lab).scenario.config[key]).toBe('');
  });

  test('refuses spares where servers cannot be added', async () => {
    expect((await read(zab, { text: 'A: a1 (a2)' })).problem?.en).toMatch(/has no spares/);
  });

  test('keeps each distance and client with its site when a line is removed, moved or renamed', async () => {
    const form = typedForm(await labWithStory(raft), { clients: [{ id: 'c1', line: 2 }] });
    const lines = form.text.split('\n');
    expect(withText(form, lines.toSpliced(1, 1).join('\n'))).toMatchObject({
      roundTrips: { '0-1': '90' },
      clients: [{ line: 1 }],
    });
    expect(withText(form, lines.toReversed().join('\n')).roundTrips).toEqual({ '0-1': '70', '0-2': '90', '1-2': '25' });
    expect(withText(form, form.text.replace('Dublin', '')).roundTrips).toEqual(form.roundTrips);
  });

  test('"No sites" keeps the names, and brings back the usual network and timeouts', async () => {
    const lab = await labWithSites(ring);
    await submitCluster(lab, withoutSites(typedForm(lab)));
    const { scenario } = branchOf(lab);
    expect(scenario.sites).toBeUndefined();
    expect(scenario).toMatchObject({
      servers: ['fra-1', 'fra-2', 'dub-1', 'dub-2', 'iad-1'],
      network: { latency: [8, 20] },
      config: { racks: '', replyTimeout: 100 },
    });
  });
});

test.each([
  ['', null, 'enter this round trip'],
  ['far', null, 'enter a number up to 60000'],
  ['-5', null, 'enter a number up to 60000'],
  ['60001', null, 'enter a number up to 60000'],
  ['24.7 ms', 25, undefined],
  ['0,3', 1, undefined],
])('the round trip %j is read as %s', async (typed, time, message) => {
  const { distances, isComplete } = await read(raft, { roundTrips: { '0-2': typed } });
  expect(distances.map((one) => [one.time, one.problem?.en])).toEqual([
    [25, undefined],
    [time, message],
    [70, undefined],
  ]);
  expect(isComplete).toBe(time !== null);
});

describe('the timeouts', () => {
  test('grow with the distances, and an election takes ten round trips', async () => {
    const { scenario } = await read(raft, {});
    expect(scenario!.config).toMatchObject({ heartbeat: 150, retryAfter: 900, electionTimeout: 900, diskLatency: 5 });
  });

  test('of etcd are taken back when the lab’s are chosen again', async () => {
    const lab = await labWithSites(raft, { timing: 'etcd' });
    expect(branchOf(lab).scenario.config).toMatchObject({ heartbeat: 100, followers: 'forward', giveUpAfter: 7000 });
    await submitCluster(lab, { timing: 'lab', roundTrips: { '0-2': '200' } });
    expect(branchOf(lab).scenario.config).toMatchObject({ heartbeat: 300, followers: 'redirect', strictPreVote: true });
  });

  test.each([
    ['100', []],
    [
      '101',
      [
        'electionTimeout is 1000 ms. etcd advises at least ten round trips, which is 1010 ms between Frankfurt and Virginia.',
      ],
    ],
    [
      '2001',
      [
        'electionTimeout allows at most 2000 ms for a reply, but the round trip between Frankfurt and Virginia takes 2001 ms. Raise it.',
      ],
    ],
  ])('of etcd are checked against a round trip of %s ms', async (time, warnings) => {
    const { scenario } = await read(raft, { timing: 'etcd', roundTrips: { '0-2': time } });
    expect(warningsFor(raft, scenario!)).toEqual(warnings);
  });
});

const THREE_AND_TWO = { A: ['a1', 'a2', 'a3'], B: ['b1', 'b2'] };
const TWO_TWO_ONE = { A: ['a1', 'a2'], B: ['b1', 'b2'], C: ['w1'] };

test.each([
  [raft, TWO_TWO_ONE, {}, []],
  [raft, THREE_AND_TWO, {}, ['A']],
  [raft, THREE_AND_TWO, { learners: 'a3' }, ['A', 'B']],
  [raft, THREE_AND_TWO, { voters: 'a1 b1 b2' }, ['B']],
  [zab, TWO_TWO_ONE, { observers: 'w1' }, ['A', 'B']],
  [multiPaxos, TWO_TWO_ONE, { members: 'a1 a2 b1' }, ['A']],
  [paxos, THREE_AND_TWO, { acceptors: 'a1 b1 b2' }, ['B']],
  [paxos, THREE_AND_TWO, { quorums: 'grid' }, undefined],
  [twoPhase, TWO_TWO_ONE, {}, ['A']],
  [twoPhase, TWO_TWO_ONE, { coordinator: 'b2' }, ['B']],
  [ring, TWO_TWO_ONE, {}, []],
  [ring, THREE_AND_TWO, {}, ['A', 'B']],
  [ring, { A: ['a1', 'a2'], B: ['b1'] }, {}, ['A']],
] as const)(
  'the sites that a cluster cannot lose follow from its settings (%#)',
  (plugin, servers, settings, vital) => {
    const { scenario, loadErrors } = assemble(plugin, { servers, roundTrips: 10, settings });
    expect(loadErrors).toEqual([]);
    expect(findSiteLoss(plugin, scenario)?.vital).toEqual(vital);
  },
);
