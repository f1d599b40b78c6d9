import { expect, test } from 'vitest';
import { vectors, VECTORS_ABSENT } from '#testing/real-systems/vectors.ts';
import { concatenate } from './bytes.ts';
import { chunkingOf, type Chunking } from './chunker.ts';
import { Deduplicator } from './deduplicator.ts';
import { CHUNK_HASHES, type ChunkHash } from './digests.ts';
import { sampleBytes } from './samples.ts';

function countFiles(files: readonly Uint8Array[], chunking: Chunking, hash: ChunkHash = CHUNK_HASHES.sha256) {
  const deduplicator = new Deduplicator(chunking, hash);
  return files.map((file) => {
    deduplicator.push(file);
    return deduplicator.endFile();
  });
}

test.each([
  [100, 65],
  [30_000, 36],
])('a byte inserted at %i changes one content-defined chunk, but %i fixed-size ones', (at, fixed) => {
  const original = sampleBytes(65_536);
  const files = [original, concatenate([original.subarray(0, at), Uint8Array.of(88), original.subarray(at)])];
  expect(countFiles(files, { kind: 'cdc', min: 256, average: 1_024, max: 4_096 })[1]!.newChunks).toBe(1);
  expect(countFiles(files, chunkingOf('fixed', 1_024))[1]!.newChunks).toBe(fixed);
});

test('a chunk that repeats within a file is new only once', () => {
  expect(countFiles([new Uint8Array(1_050)], chunkingOf('fixed', 100))).toEqual([
    { bytes: 1_050, chunks: 11, newChunks: 2, newBytes: 150 },
  ]);
});

test.skipIf(VECTORS_ABSENT)('MD5 mistakes a colliding block for a duplicate, unlike SHA-256 (needs ../shared)', () => {
  const blocks = vectors('hash_basics_and_md5_collision')
    .filter(([name]) => name!.startsWith('md5 collision block'))
    .map(([, hex]) => Buffer.from(hex!, 'hex'));
  const newChunks = (hash: ChunkHash) => countFiles(blocks, chunkingOf('fixed', 128), hash).map((c) => c.newChunks);
  expect(newChunks(CHUNK_HASHES.md5)).toEqual([1, 0]);
  expect(newChunks(CHUNK_HASHES.sha256)).toEqual([1, 1]);
});
