import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { vectors, VECTORS_ABSENT } from '#testing/real-systems/vectors.ts';
import { concatenate } from './bytes.ts';
import { Chunker, chunkingOf, splitIntoChunks, type Chunking } from './chunker.ts';
import type { CdcSizes } from './fastcdc.ts';
import { sampleBytes, sampleLog } from './samples.ts';

const GEAR = Array.from({ length: 256 }, (_, byte) =>
  createHash('md5').update(Buffer.alloc(64, byte)).digest().readBigUInt64BE(),
);
const MASKS: Record<number, bigint> = {
  7: 0x18035100n,
  8: 0x1800035300n,
  9: 0x19000353000n,
  10: 0x590003530000n,
  11: 0xd90003530000n,
  12: 0xd90103530000n,
  13: 0xd90303530000n,
  14: 0xd90313530000n,
  15: 0xd90f03530000n,
  16: 0xd90303537000n,
  17: 0xd90703537000n,
};

/** FastCDC in its plainest form: one byte per step, with the whole 64-bit hash. */
function referenceChunks(bytes: Uint8Array, { min, average, max }: CdcSizes): { length: number; hash: bigint }[] {
  const even = (value: number) => value - (value % 2);
  const chunks = [];
  for (let start = 0; start < bytes.length; start += chunks.at(-1)!.length) {
    let length = Math.min(max, bytes.length - start);
    let hash = 0n;
    const end = length <= min ? 0 : even(length);
    for (let at = even(min); at < end; at += 1) {
      hash = BigInt.asUintN(64, 2n * hash + GEAR[bytes[start + at]!]!);
      if ((hash & MASKS[Math.log2(average) + (at < average ? 1 : -1)]!) === 0n) {
        length = at;
        break;
      }
    }
    chunks.push({ length, hash });
  }
  return chunks;
}

const cdc = (min: number, average: number, max: number) => ({ kind: 'cdc', min, average, max }) as const;
const lengthsOf = (bytes: Uint8Array, chunking: Chunking) => splitIntoChunks(bytes, chunking).map((c) => c.length);
const referenceLengths = (bytes: Uint8Array, sizes: CdcSizes) => referenceChunks(bytes, sizes).map((c) => c.length);

describe('FastCDC', () => {
  test.skipIf(VECTORS_ABSENT)('matches the published vector for zeros (needs ../shared)', () => {
    const [input, min, average, max, lengths, hash] = vectors('fastcdc')[0]!;
    const zeros = new Uint8Array(parseInt(input!));
    const sizes = cdc(Number(min), Number(average), Number(max));
    const [count, length] = lengths!.split(' x ').map(Number);
    expect(lengthsOf(zeros, sizes)).toEqual(Array(count).fill(length));
    expect(referenceChunks(zeros, sizes)).toEqual(Array(count).fill({ length, hash: BigInt(hash!.split(' ')[0]!) }));
  });

  test('cuts the sample bytes at known places', () => {
    const lengths = lengthsOf(sampleBytes(65_536), cdc(256, 1_024, 4_096));
    expect(lengths).toHaveLength(55);
    expect(lengths.slice(0, 8)).toEqual([3005, 317, 872, 1026, 726, 2027, 1208, 983]);
    expect(lengthsOf(sampleBytes(4_096), cdc(64, 256, 1_024))).toEqual([256, 364, 480, 558, 369, 899, 870, 273, 27]);
  });

  test.each([8, 9, 10, 11, 12, 13, 14, 15, 16])('matches the reference for an average of 2^%i bytes', (bits) => {
    const sizes = cdc(2 ** bits / 4, 2 ** bits, 2 ** bits * 8);
    const bytes = sampleBytes(Math.max(30_001, 6 * sizes.average), bits);
    expect(lengthsOf(bytes, sizes)).toEqual(referenceLengths(bytes, sizes));
  });

  test('matches the reference for text, odd limits and every length of the last chunk', () => {
    const text = Buffer.from(sampleLog(300));
    for (const sizes of [cdc(65, 256, 1_023), cdc(256, 256, 256), cdc(64, 512, 513)])
      expect(lengthsOf(text, sizes)).toEqual(referenceLengths(text, sizes));
    const sizes = cdc(64, 256, 1_024);
    for (let length = 0; length < 640; length += 1)
      expect(lengthsOf(sampleBytes(length), sizes)).toEqual(referenceLengths(sampleBytes(length), sizes));
  });
});

test('fixed-size chunks are full except for the last, and empty data has none', () => {
  expect([0, 8, 9].map((length) => lengthsOf(sampleBytes(length), chunkingOf('fixed', 4)))).toEqual([
    [],
    [4, 4],
    [4, 4, 1],
  ]);
});

test.each([chunkingOf('cdc', 256), chunkingOf('fixed', 700)])(
  'a $kind chunker emits the same chunks however the input is split, and can be reused',
  async (chunking) => {
    const bytes = concatenate([sampleBytes(6_000), new Uint8Array(5_000), sampleBytes(3_001, 2)]);
    const hex = (chunk: Uint8Array) => Buffer.from(chunk).toString('hex');
    const expected = splitIntoChunks(bytes, chunking).map(hex);
    const chunker = new Chunker(chunking);
    const sizes = fc.array(fc.oneof(fc.constantFrom(1, 700, 2_047, 2_048), fc.integer({ min: 1, max: 5_000 })), {
      minLength: 1,
    });
    await fc.assert(
      fc.property(sizes, (steps) => {
        const chunks: string[] = [];
        const collect = (chunk: Uint8Array) => void chunks.push(hex(chunk));
        for (let at = 0, step = 0; at < bytes.length; step += 1) {
          const piece = Buffer.from(bytes.subarray(at, (at += steps[step % steps.length]!)));
          chunker.push(piece, collect);
          chunker.push(new Uint8Array(), collect);
          piece.fill(0xff); // A reader reuses its buffer.
        }
        chunker.end(collect);
        expect(chunks).toEqual(expected);
      }),
      { numRuns: 40 },
    );
  },
);
