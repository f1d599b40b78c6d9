/** The bytes of a file, generated from a short description, and their chunks and parts. Bytes travel as hexadecimal text. */
import { cachedPerObject } from '#base/maps.ts';
import { concatenate, fromHex, toHex } from '#chunking/bytes.ts';
import { chunkingOf, splitIntoChunks } from '#chunking/chunker.ts';
import { CHUNK_HASHES } from '#chunking/digests.ts';
import { encodeParts } from '#chunking/reed-solomon.ts';
import { MD5_COLLISION, sampleBytes } from '#chunking/samples.ts';
import { crc32 } from '#placement/hashes/checksums.ts';
import { utf8 } from '#placement/hashes/utf8.ts';
import type { Layout } from './settings.ts';

export type Content =
  /** Pseudo-random bytes. `insert` is the offset of one extra byte. */
  | { readonly kind: 'sample'; readonly seed: number; readonly size: number; readonly insert: number | null }
  | { readonly kind: 'zeros'; readonly size: number }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'md5-a' | 'md5-b' };

export const SAMPLE_SIZE_BYTES = 2_000;
const INSERTED_BYTE = Uint8Array.of(0x21);

export function contentBytes(content: Content): Uint8Array {
  switch (content.kind) {
    case 'sample': {
      const { seed, size, insert } = content;
      const bytes = sampleBytes(size, seed);
      return insert === null ? bytes : concatenate([bytes.subarray(0, insert), INSERTED_BYTE, bytes.subarray(insert)]);
    }
    case 'zeros':
      return new Uint8Array(content.size);
    case 'text':
      return utf8(content.text);
    default:
      return utf8(MD5_COLLISION[content.kind === 'md5-a' ? 0 : 1]);
  }
}

export interface EncodedChunk {
  readonly hash: string;
  readonly size: number;
  /** The data parts, then the parity parts. */
  readonly parts: readonly string[];
}

const encodedFiles = cachedPerObject((_layout: Layout) => new Map<string, readonly EncodedChunk[]>());
const MAX_CACHED_FILES = 200;

/** Splits, hashes and encodes a file. The result is cached, because the checkers ask for it after every change. */
export function encodeFile(content: Content, layout: Layout): readonly EncodedChunk[] {
  const [cache, key] = [encodedFiles(layout), JSON.stringify(content)];
  if (!cache.has(key)) {
    if (cache.size >= MAX_CACHED_FILES) cache.clear();
    const chunks = splitIntoChunks(contentBytes(content), chunkingOf(layout.chunker, layout.chunkSize));
    const encoded = chunks.map((chunk) => ({
      hash: hashOf(chunk, layout),
      size: chunk.length,
      parts: encodeParts(layout.code, chunk).map(toHex),
    }));
    cache.set(key, encoded);
  }
  return cache.get(key)!;
}

export const hashOf = (chunk: Uint8Array, { hash }: Layout): string => toHex(CHUNK_HASHES[hash].digest(chunk));

export const checksumOf = (data: string): number => crc32(fromHex(data));

export const byteCount = (pieces: readonly { readonly data: string | null }[]): number =>
  pieces.reduce((sum, { data }) => sum + (data?.length ?? 0) / 2, 0);

/** The first characters of a hash, which name a chunk on screen and in the `corrupt` command. */
export const shortHash = (hash: string): string => hash.slice(0, 4);

const MAX_SHOWN_BYTES = 80;

/** The result of a read: a short ASCII text as it is, and anything else as its size and the start of its SHA-256. */
export function summarise(bytes: Uint8Array): string {
  const isText = bytes.length > 0 && bytes.length <= MAX_SHOWN_BYTES && bytes.every((byte) => byte >= 32 && byte < 127);
  if (isText) return String.fromCharCode(...bytes);
  return `${bytes.length} B, SHA-256 ${toHex(CHUNK_HASHES.sha256.digest(bytes)).slice(0, 8)}`;
}
