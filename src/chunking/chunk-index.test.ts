import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { BloomFilter } from './bloom-filter.ts';
import { ChunkIndex } from './chunk-index.ts';

const DIGESTS = Array.from({ length: 25_000 }, (_, i) => createHash('sha256').update(String(i)).digest());

test('the index numbers digests in order of first appearance, across pages and growth', () => {
  const index = new ChunkIndex(32);
  const digests = DIGESTS.slice(0, 3_000);
  expect([...digests, ...digests].map((digest) => index.add(digest))).toEqual([...digests.keys(), ...digests.keys()]);
  expect([index.size, index.find(digests[2_500]!), index.find(DIGESTS[3_000]!)]).toEqual([3_000, 2_500, -1]);
});

test('the index distinguishes digests that differ only in the last byte', () => {
  const index = new ChunkIndex(16);
  const digests = Array.from({ length: 200 }, (_, last) => new Uint8Array(16).fill(0xff).fill(last, 15));
  expect(digests.map((digest) => index.add(digest))).toEqual([...digests.keys()]);
});

test('truncating the index removes exactly the newest entries', () => {
  const index = new ChunkIndex(32);
  const digests = DIGESTS.slice(0, 3_000);
  for (const digest of digests) index.add(digest);
  index.truncate(700);
  expect(digests.map((digest) => index.find(digest))).toEqual(digests.map((_, at) => (at < 700 ? at : -1)));
  expect([index.add(DIGESTS[9_000]!), index.find(DIGESTS[9_000]!)]).toEqual([700, 700]);
});

test.each([
  [8, 0.022],
  [10, 0.0082],
])(
  'a Bloom filter with %i bits per key misses no key, and has about %f false positives',
  { tags: 'slow' },
  (bitsPerKey, expected) => {
    const [added, others] = [DIGESTS.slice(0, 5_000), DIGESTS.slice(5_000)];
    const filter = new BloomFilter(added.length, bitsPerKey);
    for (const digest of added) filter.add(digest);
    expect(added.every((digest) => filter.mightContain(digest))).toBe(true);
    const rate = others.filter((digest) => filter.mightContain(digest)).length / others.length;
    expect(Math.abs(rate / expected - 1)).toBeLessThan(0.25);
  },
);
