import { expect, test } from 'vitest';
import { entriesOf } from '#base/persistent-map.ts';
import type { Scenario } from '#model/trace.ts';
import { claimsNamed, machineOf, measureStore, notesNamed, playStore, repliesIn } from '#testing/subjects/store-run.ts';
import type { StoreMoment } from '#testing/subjects/store-run.ts';
import { storeScenario } from './scenarios/scenarios.ts';

const FILES = { deduplication: true, shards: 2, rate: 80, keys: 10, distinctChunks: 20 };
const withFiles = (config: Scenario['config'], plan = '') => storeScenario({ ...FILES, ...config }, plan);

/** The references that the stored files need, and those that the chunks have. */
function referencesIn(moments: readonly StoreMoment[], shards: number) {
  const machines = Array.from({ length: shards }, (_, shard) => machineOf(moments, `s${shard + 1}a`));
  const files = machines.flatMap(({ items }) => entriesOf(items));
  const chunks = machines.flatMap((machine) => entriesOf(machine.chunks));
  const needed = files.flatMap(([, file]) => [...new Set(file.chunks)].map((key) => `${key} ${file.value}`));
  const counted = chunks.flatMap(([key, { holders }]) => holders.map((holder) => `${key} ${holder}`));
  return { needed: needed.sort(), counted: counted.sort() };
}

test.each(['hash', 'range', 'directory'])(
  'with %s sharding, reference counts stay exact through a crash and a move',
  { tags: 'slow' },
  (sharding) => {
    const plan = `700ms crash leader:s1
    1100ms restart crashed:s1
    1300ms request monitor add-shards 1
    1600ms request c1 load off`;
    const moments = playStore(withFiles({ sharding }, plan), 2_300);
    const { needed, counted } = referencesIn(moments, 3);
    expect(needed.length).toBeGreaterThan(20);
    expect(counted).toEqual(needed);
    expect(machineOf(moments, 's3a').chunks.size).toBeGreaterThan(0);
    expect(new Set(repliesIn(moments).map(({ outcome }) => outcome))).toEqual(new Set(['ok']));
  },
);

test('equal chunks are stored once, and the gauges show it', () => {
  const plan = '500ms request c1 post /a\n600ms request c1 post /b';
  const run = measureStore(withFiles({ shards: 1, routers: 1, rate: 0, distinctChunks: 1 }, plan), 800);
  expect(run.nodes['r1']).toMatchObject({ chunksPut: 6, duplicateChunks: 5 });
  expect(run.buckets.at(-1)!.gauges['s1a']).toMatchObject({ keys: 2, chunksStored: 1 });
});

test('a read whose file is replaced while it fetches the chunks reads the new file', () => {
  const plan = `400ms request c1 get /y
    400ms request c1 get /y
    500ms request c1 post /x
    600ms request c1 get /x
    605ms pause r2
    620ms request c1 post /x
    750ms resume r2`;
  const moments = playStore(withFiles({ shards: 1, routers: 2, rate: 0, distinctChunks: 1_000 }, plan), 900);
  expect(repliesIn(moments).at(-1)).toMatchObject({ op: 'get', outcome: 'ok', item: { value: 'c1.5' } });
  expect(claimsNamed(moments, 'chunk-missing')).toEqual([]);
});

test('without count-references, replacing a file damages others', { tags: 'slow' }, () => {
  const moments = playStore({ ...withFiles({}), off: ['count-references'] }, 1_200);
  expect(claimsNamed(moments, 'chunk-missing').length).toBeGreaterThan(0);
});

test('a restore that reaches the shards at different times leaves every file complete', { tags: 'slow' }, () => {
  const plan = `800ms request monitor backup
    1000ms slow monitor>leader:s2 150ms
    1200ms request monitor restore
    1450ms request c1 load off`;
  const moments = playStore(withFiles({ keys: 30, rate: 150 }, plan), 1_800);
  const { needed, counted } = referencesIn(moments, 2);
  expect(notesNamed(moments, 'ends-restore')).toHaveLength(1);
  expect(counted).toEqual(expect.arrayContaining(needed));
  expect(claimsNamed(moments, 'chunk-missing')).toEqual([]);
});
