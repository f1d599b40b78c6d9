/** Each scenario shows what its texts say, and its cure works. */
import { expect, test } from 'vitest';
import { varied } from '#app/learn/guide/variation.ts';
import { MD5_COLLISION } from '#chunking/samples.ts';
import type { ChunksPanel } from '#model/panels/chunks-panel.ts';
import { printPlan } from '#model/text.ts';
import plugin from '#protocols/file-store/index.ts';
import { contentBytes, summarise } from '#protocols/file-store/node/content.ts';
import type { FileStoreRule } from '#protocols/file-store/node/notes.ts';
import { runFiles } from '#testing/subjects/file-store-run.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { fileStoreGuides } from './guides.ts';

const V1 = summarise(contentBytes({ kind: 'sample', seed: 1, size: 2_000, insert: null }));

/** Runs a scenario, or the variation that its guide's task offers, and describes the final picture. */
function play(id: string, isVaried = false) {
  const { scenario, until, violates } = presetOf(plugin, id);
  const { plan, config, off } = isVaried ? varied(scenario, fileStoreGuides.en[id]!.tasks[0]!.solution) : scenario;
  const run = runFiles(until, printPlan(plan), { config, off: off as FileStoreRule[] });
  if (!isVaried && violates !== null) expect(run.failures[violates]).toBe('violated');
  if (!isVaried && violates === null) expect(Object.values(run.failures)).not.toContain('violated');
  const panel = plugin.views.en.panels(run.moments.at(-1)!, run.observed)[0] as ChunksPanel;
  const servers = panel.racks.flatMap((rack) => rack.servers);
  return {
    ...run,
    ...run.observed.activity,
    panel,
    statuses: panel.files.map(({ status }) => status.text),
    holders: (state: string) =>
      servers.flatMap(({ node, copies }) => (copies.some((copy) => copy.state === state) ? [node] : [])),
  };
}

test('upload-and-read: five chunks have one copy in each rack', () => {
  const { results, failures, panel, statuses, bytesUploaded } = play('upload-and-read');
  expect([results, failures, statuses, bytesUploaded]).toEqual([['ok', V1], {}, ['survives 2 more failures'], 6_000]);
  const labels = panel.files[0]!.chunks.map(({ label }) => label).toSorted();
  expect(labels).toHaveLength(5);
  for (const { servers } of panel.racks)
    expect(servers.flatMap(({ copies }) => copies.map(({ label }) => label)).toSorted()).toEqual(labels);
});

test('inserted-byte: all eight fixed chunks are sent again, but only one content-defined chunk', () => {
  expect(play('inserted-byte').uploads[1]).toMatchObject({ newChunks: 8, bytesSent: 6_003 });
  const { uploads, panel } = play('inserted-byte', true);
  expect(uploads[1]).toMatchObject({ newChunks: 1, bytesSent: 771 });
  expect(panel.files[1]!.chunks.map(({ state }) => state)).toEqual(['stored', 'shared', 'shared', 'shared', 'shared']);
});

test('md5-collision: the second text is lost, unless the hash is SHA-256', () => {
  const { results, failures, statuses, holders } = play('md5-collision');
  expect([results, statuses[1], holders('corrupt')]).toEqual([['ok', 'ok', MD5_COLLISION[0]], 'lost', []]);
  expect(failures).toMatchObject({ FilesSurvive: 'md5-collision', ReadsReturnWrittenBytes: 'md5-collision' });
  expect(play('md5-collision', true)).toMatchObject({
    results: ['ok', 'ok', MD5_COLLISION[1]],
    statuses: { 1: statuses[0] },
  });
});

test('garbage-collection: an acknowledged upload is lost, unless it reserves its chunks', () => {
  const { results, statuses, holders } = play('garbage-collection');
  expect([results, statuses, holders('stored')]).toEqual([['ok', 'ok', 'ok', 'unreadable'], ['lost'], []]);
  const cured = play('garbage-collection', true);
  expect([cured.results.at(-1), cured.failures]).toEqual([V1, {}]);
});

test('rack-failure: the file is read and repaired, but only with rack awareness', () => {
  const { results, failures, statuses, repair } = play('rack-failure');
  expect([results[1], failures, statuses, repair.copies]).toEqual([V1, {}, ['survives 2 more failures'], 5]);
  const naive = play('rack-failure', true);
  expect([naive.results[1], naive.statuses, naive.failures['FilesAvailable']]).toEqual([
    'unreadable',
    ['unreadable'],
    'violated',
  ]);
  expect(naive.panel.files[0]!.chunks.filter(({ state }) => state === 'missing')).toHaveLength(2);
});

test('erasure-coding: the file survives three losses, and a fourth only after a repair', { tags: 'slow' }, () => {
  const { results, failures, statuses, holders, bytesUploaded, panel } = play('erasure-coding');
  expect([results, statuses, bytesUploaded]).toEqual([['ok', V1, 'unreadable'], ['lost'], 3_006]);
  expect([failures['FilesSurvive'], holders('missing')]).toEqual(['too-many-failures', ['s1', 's3', 's5', 's8']]);
  const servers = panel.racks.flatMap((rack) => rack.servers);
  expect([0, 4, 7].map((at) => [...new Set(servers[at]!.copies.map(({ part }) => part))].join())).toEqual([
    '1',
    '5',
    '6',
  ]);
  const cured = play('erasure-coding', true);
  expect([cured.results, cured.failures]).toEqual([['ok', V1, V1], {}]);
});

test('repair-traffic: a lost byte costs six bytes with 6+3, and one with copies', () => {
  const { repair, failures } = play('repair-traffic');
  expect([repair, failures]).toEqual([{ copies: 4, bytesRebuilt: 241, bytesSent: 1_446 }, {}]);
  const copied = play('repair-traffic', true).repair;
  expect(copied.bytesSent / copied.bytesRebuilt).toBe(1);
});

test('silent-corruption: a repair copies the damage, unless checksums are verified', () => {
  const { results, holders } = play('silent-corruption');
  expect([results[1], holders('corrupt')]).toEqual(['200 euros', ['s1', 's4']]);
  const cured = play('silent-corruption', true);
  expect([cured.results[1], cured.holders('stored'), cured.failures]).toEqual(['100 euros', ['s1', 's4', 's5'], {}]);
  expect(cured.notes('checksum-mismatch')).toMatchObject([{ isScrub: true }]);
});

test('leader-crash: the new leader commits the upload, and no chunk is sent twice', () => {
  const { results, failures, bytesUploaded, panel } = play('leader-crash');
  expect([results, failures, bytesUploaded]).toEqual([['ok'], {}, 6_000]);
  expect(panel.metadata.map(({ tone }) => tone)).toEqual(['down', 'leading', 'following']);
});
