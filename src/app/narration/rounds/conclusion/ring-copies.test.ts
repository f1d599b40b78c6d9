/**
 * Compares what the ring's conclusion and grid say about copies with the servers' disks.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import type { Branch } from '#app/run/branch.ts';
import { toObject } from '#base/key-table.ts';
import type { RingPanel } from '#model/panels/panels.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import ring from '#protocols/ring/index.ts';
import type { ServerDurable } from '#protocols/ring/node/state.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { loadConclusions } from './conclude.ts';

const STORY = presetOf(ring, 'clockwise-write').scenario;
const JOIN = '500ms request c1>n6 join n6';
const LEAVE = '500ms request c1>n5 leave n5';
const REMOVE = '450ms crash n5 / 500ms request c1>n1 remove n5';
const ONE_COPY = { copies: 1, readQuorum: 1, writeQuorum: 1 };

function playOn(lines: string, config: Scenario['config'] = {}, until = 6_000): Branch {
  const plan = [...STORY.plan, ...parsePlan(lines.replaceAll(' / ', '\n'))];
  return playedBranch(ring, 'clockwise-write', { plan, config: { ...STORY.config, ...config }, until });
}

async function conclude(branch: Branch): Promise<string> {
  const conclusions = await loadConclusions(await loadVoice(ring, branch.scenario, 'en'));
  const { conclusion } = conclusions.at(branch, branch.moments.length - 1, { name: '', text: '' });
  return [conclusion, ...conclusion.facts].map(({ text }) => text).join(' ');
}

const gridOf = (branch: Branch, seq = branch.moments.length - 1) =>
  (panelsOf(branch, seq, 'en')[0] as RingPanel).servers!;

function cellsIn(branch: Branch, state: string): readonly string[] {
  return gridOf(branch)
    .columns.flatMap(({ key, cells }) =>
      Object.keys(cells).flatMap((node) => (cells[node]!.state === state ? `${key}@${node}` : [])),
    )
    .toSorted();
}

/** The copies on the disks of the running servers. */
function copiesAt({ moments }: Branch, time: number): readonly string[] {
  const { nodes } = moments.findLast(({ world }) => world.now <= time)!.world;
  return STORY.servers
    .filter((node) => nodes[node]!.status === 'up')
    .flatMap((node) =>
      Object.keys(toObject((nodes[node]!.durable as ServerDurable | null)?.store)).map((key) => `${key}@${node}`),
    )
    .toSorted();
}

test.each([
  [
    JOIN,
    {},
    'n6 joined and took over 5 of 21 keys. Hash mod N would move 18. n6 also stores copies of 7 other keys, so 12 of 63 copies moved. Every key has its 3 copies.',
  ],
  [`${JOIN} / 700ms request c1>n7 join n7 / 900ms request c1>n8 join n8`, {}, 'n8 joined and took over 2 of 21 keys.'],
  [
    `${JOIN} / 700ms request c1>n1 put y 2`,
    {},
    'y = 2 is on all 3 replicas: n3, n4 and n6. n6 joined and took over 5 of 21 keys.',
  ],
  [`${JOIN} / 700ms partition n6 | n1,n2,n3,n4,n5,n7,n8`, {}, 'n6 is cut off, with copies of 12 of 21 keys.'],
  [`${JOIN} / 700ms crash n6`, {}, 'n6 is down, so 12 of 21 keys have only 2 live copies.'],
  [
    LEAVE,
    {},
    'n5 left, and n1 took over 3 of 21 keys. Hash mod N would move 14. n5 handed its 14 copies to n1, n2 and n3.',
  ],
  [REMOVE, {}, 'n5 was removed, and repair rebuilt its 14 copies on n1, n2 and n3. 3 of 21 keys changed owner.'],
  [
    REMOVE,
    { syncEvery: 0 },
    'n5 was removed, so 14 of 21 keys have only 2 copies. Background repair is off in this run.',
  ],
  [REMOVE, ONE_COPY, 'n5 was removed, so 3 of 21 keys have no live copy. Repair needs a live copy to start from.'],
  [
    '450ms crash n3 / 450ms crash n4 / 500ms request c1>n1 remove n3',
    {},
    'n3 was removed, and repair rebuilt 12 of its 15 copies on n1 and n5.',
  ],
  [`${JOIN} / 700ms request c1>n1 put x 2`, {}, 'x = 2 is on all 3 replicas: n3, n4 and n6.'],
  ['500ms request c1>n1 remove n5', {}, 'n5 was removed, and its 14 copies are now on n1, n2 and n3.'],
  [
    '500ms crash n5',
    {},
    'n5 is down, so 14 of 21 keys have only 2 live copies. No key moves, because n5 is still on the ring.',
  ],
  ['500ms crash n2 / 600ms restart n2 empty', {}, 'n2 lost its disk, and recovered 10 keys through background repair.'],
  ['500ms crash n2 / 600ms restart n2 empty', ONE_COPY, '4 of 21 keys are lost, with no copy on any disk.'],
  [`${JOIN} / 700ms crash n2 / 800ms restart n2 empty`, {}, 'n2 lost its disk, and recovered 10 keys'],
  [
    '450ms crash n2 / 500ms request c1>n5 leave n5',
    {},
    'To finish leaving, n5 must hand keys to n2, which it cannot reach.',
  ],
  [
    '400ms request c1 traffic 150ms from 30 / 800ms crash n4 / 2000ms request c1 traffic off',
    {},
    'n4 is down, so 18 of 26 keys have only 2 live copies. Other servers keep the missed writes to 3 keys as hints.',
  ],
  [
    '450ms crash n4 / 500ms request c1>n1 put x 2 / 700ms restart n4',
    {},
    'n4 caught up on 1 key through hinted handoff. Every key has its 3 copies. x = 2 is on all 3 replicas: n3, n4 and n5.',
  ],
])('the conclusion of %s with %j counts the copies', async (lines, config, start) => {
  expect((await conclude(playOn(lines, config))).slice(0, start.length)).toBe(start);
});

test('a write that is stored only as hints can still be repaired', async () => {
  const text = await conclude(
    playOn('450ms partition n1,n2 | n3,n4,n5,n6,n7,n8 / 500ms request c1>n1 put x 2', {}, 2_000),
  );
  expect(text).toContain('x = 2 is on none of its replicas.');
  for (const hint of ['for n3', 'of x for n4', 'of x for n5']) expect(text).toContain(`keeps a hint ${hint}.`);
  expect(text).toContain('n1 and n2 are cut off.');
  expect(text).not.toMatch(/lost|no live copy|cannot/);
});

test('a value whose replicas have all crashed is only on their disks', async () => {
  const text = await conclude(playOn('500ms crash n3,n4,n5', {}, 900));
  expect(text).toContain('x = 1 is still on the disks of n3, n4 and n5.');
});

const PLACEMENTS = [{}, { copies: 2 }, { positions: '', tokens: 4 }];

test.each([JOIN, LEAVE, REMOVE].flatMap((lines) => PLACEMENTS.map((config) => [lines, config] as const)))(
  'after %s with %j, the copies that moved are those that changed disks',
  async (lines, config) => {
    const branch = playOn(lines, config);
    const [before, after] = [copiesAt(branch, 400), copiesAt(branch, Infinity)];
    const added = after.filter((copy) => !before.includes(copy));
    expect(cellsIn(branch, 'moved')).toEqual(added);
    expect(cellsIn(branch, 'dropped')).toEqual(before.filter((copy) => !after.includes(copy)));
    expect(await conclude(branch)).toContain(
      lines === JOIN ? `${added.length} of ${after.length} copies moved` : `its ${added.length} copies`,
    );
  },
);

test.each([...PLACEMENTS, ONE_COPY])('with %j, the live copies are those on running servers', (config) => {
  const branch = playOn('500ms crash n3 / 500ms pause n4', config, 600);
  const copies = copiesAt(branch, Infinity);
  const { columns } = gridOf(branch);
  expect(columns).toHaveLength(21);
  for (const { key, live } of columns) expect(copies.filter((copy) => copy.startsWith(`${key}@`))).toHaveLength(live);
});

test.each([
  ['stale', '450ms crash n5 / 500ms request c1>n1 put x 2', {}, ['x@n5']],
  ['stale', '450ms crash n5 / 500ms request c1>n1 put x 2', { conflicts: 'last-writer-wins' }, ['x@n5']],
  ['hint', '450ms crash n5 / 500ms request c1>n1 put x 2', {}, ['x@n1']],
  ['conflict', '500ms request c1>n4 put x 2 blind', {}, ['x@n3', 'x@n4', 'x@n5']],
  ['lost', '500ms crash n3 / 600ms restart n3 empty', ONE_COPY, ['x@n3']],
  ['missing', REMOVE, ONE_COPY, ['dog@n1', 'wasp@n1', 'wolf@n1']],
])('the grid shows the state %s after %s with %j', (state, lines, config, cells) => {
  expect(cellsIn(playOn(lines, config, 900), state)).toEqual(cells);
});

test.each([
  '',
  ...[700, 715, 730].flatMap((at) => [`${at}ms request c2>n6 join n6`, `${at}ms request c2>n3 leave n3`]),
])('traffic without a fault never shows a flaw, with the change “%s”', (change) => {
  const branch = playOn(
    `400ms client c2 at n1 / 500ms request c1 traffic 70ms / ${change}`,
    {},
    change === '' ? 2_500 : 1_000,
  );
  const flawed = branch.moments.flatMap((_, seq) =>
    gridOf(branch, seq).columns.flatMap(({ key, health, cells }) =>
      health !== 'full' || Object.values(cells).some(({ state }) => ['hint', 'stale', 'missing'].includes(state))
        ? `${key} at ${seq}`
        : [],
    ),
  );
  expect(gridOf(branch).columns.length).toBeGreaterThan(22);
  expect(flawed).toEqual([]);
});
