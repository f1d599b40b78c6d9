import { afterEach, expect, test, vi } from 'vitest';
import { DEFAULT_SETTINGS, settingsOf } from '#app/tool-pages/pipeline/experiments.ts';
import { firstDifference } from '#chunking/bytes.ts';
import { chunkSizeFor, PIPELINE_LIMITS, type PipelineSettings, type StageName } from '#chunking/pipeline.ts';
import { MD5_COLLISION, sampleBytes, sampleLog } from '#chunking/samples.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { runPipeline } from './run-pipeline.ts';

const LOG = sampleLog(600);
const VERSIONS = [LOG, `${LOG.slice(0, 100)}X${LOG.slice(100)}`];

afterEach(() => void vi.unstubAllGlobals());

async function run(change: Partial<PipelineSettings>, files: readonly BlobPart[] = VERSIONS) {
  const settings = { ...DEFAULT_SETTINGS, ...change };
  const outcome = await runPipeline({ files: files.map((file) => new Blob([file])), settings });
  if ('problem' in outcome) throw new Error(JSON.stringify(outcome.problem));
  const { outputs, chunks } = outcome.result;
  return {
    ...outcome.result,
    bytes: Object.fromEntries(outputs.map(({ stage, bytes }) => [stage, bytes])) as Record<string, number>,
    newChunks: chunks.map((list) => list.filter(({ isNew }) => isNew).length),
  };
}

function permutations(stages: readonly StageName[]): StageName[][] {
  if (stages.length === 0) return [[]];
  return stages.flatMap((first, at) => permutations(stages.toSpliced(at, 1)).map((rest) => [first, ...rest]));
}

sweep(permutations(DEFAULT_SETTINGS.order).map((order) => ({ order })))(
  'files are read back unchanged after three failures, in the order $order',
  async ({ order }) => {
    const files = [sampleLog(100), '', sampleBytes(3_000), sampleLog(100), new Uint8Array(20_000), ''];
    for (const encryption of ['random', 'convergent'] as const)
      expect((await run({ order, encryption, failed: [0, 4, 8] }, files)).differences).toEqual(files.map(() => null));
  },
);

test('an inserted byte costs one chunk, and each stage changes the size as expected', async () => {
  const { bytes, chunks, newChunks, lookups } = await run({});
  const stored = chunks.flat().filter(({ isNew }) => isNew);
  expect(newChunks).toEqual([chunks[0]!.length, 1]);
  expect([bytes['input'], bytes['chunk']]).toEqual([2 * LOG.length + 1, 2 * LOG.length + 1]);
  expect(bytes['deduplicate']).toBe(LOG.length + stored.at(-1)!.bytes);
  expect(bytes['compress']).toBeLessThan(bytes['deduplicate']! / 2);
  expect(bytes['encrypt']).toBe(bytes['compress']! + 28 * stored.length);
  expect(bytes['redundancy']).toBe(9 * Math.ceil(bytes['encrypt']! / 6));
  expect([lookups.total, lookups.avoided + lookups.falsePositives]).toEqual([chunks.flat().length, stored.length]);
});

test('with fixed-size chunks, an inserted byte changes every later chunk', async () => {
  const { chunks, newChunks } = await run(settingsOf('fixed'));
  expect(newChunks[1]).toBe(chunks[1]!.length);
});

test('encrypting first defeats deduplication and compression', async () => {
  const { bytes } = await run(settingsOf('encrypt-first'));
  expect(bytes['deduplicate']).toBeGreaterThan(bytes['input']! + 50);
  expect(bytes['compress']).toBeGreaterThan(bytes['deduplicate']!);
});

test('encrypted chunks are deduplicated only if the encryption is convergent', { tags: 'slow' }, async () => {
  expect((await run(settingsOf('convergent'))).newChunks[1]).toBe(1);
  const { chunks, newChunks } = await run({ ...settingsOf('convergent'), encryption: 'random' });
  expect(newChunks[1]).toBe(chunks[1]!.length);
});

test('the comparison catches the file that an MD5 collision loses', async () => {
  expect((await run(settingsOf('collision'), MD5_COLLISION)).differences).toEqual([null, 21]);
  expect((await run({}, MD5_COLLISION)).differences).toEqual([null, null]);
});

test('the comparison catches a file that is too short or too long', () => {
  const [short, long] = [Uint8Array.of(1), Uint8Array.of(1, 0)];
  expect([firstDifference(short, long), firstDifference(long, short)]).toEqual([1, 1]);
});

test.each([
  ['copies', 2],
  ['rs-4-2', 2],
  ['rs-6-3', 3],
] as const)('%s survives %i failures, but not one more', async (redundancy, count) => {
  const failed = [...Array(count).keys()];
  expect((await run({ redundancy, failed }, ['text'])).differences).toEqual([null]);
  expect((await run({ redundancy, failed: [...failed, count] }, ['text'])).differences).toBeNull();
});

test('large inputs get larger chunks', () => {
  const sizes = [0, 3_000_000, PIPELINE_LIMITS.bytes].map((bytes) => chunkSizeFor(DEFAULT_SETTINGS, bytes));
  expect(sizes).toEqual([1_024, 4_096, 16_384]);
});

test('without the browser’s encryption, the problem is reported and the other stages still work', async () => {
  vi.stubGlobal('crypto', {});
  await expect(run({})).rejects.toThrow('no-encryption');
  const { bytes, differences } = await run({ encryption: 'none', compression: 'none', redundancy: 'copies' });
  expect([bytes['redundancy'], differences]).toEqual([3 * bytes['deduplicate']!, [null, null]]);
});
