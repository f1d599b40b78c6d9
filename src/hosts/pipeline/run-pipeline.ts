/** Writes files through the storage pipeline, reads them back from the surviving servers, and compares the two. */
import { assert } from '#base/assert.ts';
import { firstDifference, totalLength } from '#chunking/bytes.ts';
import { chunkingOf } from '#chunking/chunker.ts';
import { CHUNK_HASHES } from '#chunking/digests.ts';
import { chunkSizeFor, REDUNDANCY, type PipelineResult, type PipelineSettings } from '#chunking/pipeline.ts';
import { convergentEncryption, createRandomEncryption, deflate, type Bytes, type Codec } from './codecs.ts';
import { chunkPieces, deduplicatePieces, encodePieces, spreadPieces, type Piece, type Written } from './stages.ts';

export interface PipelineJob {
  readonly files: readonly Blob[];
  readonly settings: PipelineSettings;
}

/** Browsers only offer encryption to pages that were loaded over HTTPS or from localhost. */
export type PipelineProblem = { readonly kind: 'no-encryption' } | { readonly kind: 'failed'; readonly detail: string };

interface Finished {
  readonly result: PipelineResult;
  /** The files as they were read back. The list is empty if too few servers are left. */
  readonly restored: readonly Blob[];
}

export type PipelineOutcome = Finished | { readonly problem: PipelineProblem };

/** Never rejects. */
export async function runPipeline({ files, settings }: PipelineJob): Promise<PipelineOutcome> {
  if (settings.encryption !== 'none' && crypto.subtle === undefined) return { problem: { kind: 'no-encryption' } };
  try {
    const originals = await Promise.all(files.map(async (file) => new Uint8Array(await file.arrayBuffer())));
    return await writeAndRead(originals, settings);
  } catch (error) {
    return { problem: { kind: 'failed', detail: String(error) } };
  }
}

async function cipherFor({ encryption }: PipelineSettings): Promise<Codec | null> {
  if (encryption === 'none') return null;
  return encryption === 'convergent' ? convergentEncryption : createRandomEncryption();
}

async function writeAndRead(originals: readonly Bytes[], settings: PipelineSettings): Promise<Finished> {
  const chunking = chunkingOf(settings.chunker, chunkSizeFor(settings, totalLength(originals)));
  const sizeOf = (arrays: readonly Uint8Array[]) => ({ bytes: totalLength(arrays), pieces: arrays.length });
  const outputs: PipelineResult['outputs'][number][] = [{ stage: 'input', ...sizeOf(originals) }];
  const readers: Written['read'][] = [];
  let pieces: readonly Piece[] = originals.map((bytes, file) => ({ file, bytes }));
  let indexed: Pick<PipelineResult, 'chunks' | 'lookups'> | undefined;
  for (const stage of settings.order) {
    let written: Written;
    if (stage === 'chunk') written = chunkPieces(pieces, chunking);
    else if (stage === 'compress')
      written = await encodePieces(pieces, settings.compression === 'none' ? null : deflate);
    else if (stage === 'encrypt') written = await encodePieces(pieces, await cipherFor(settings));
    else {
      const deduplicated = deduplicatePieces(pieces, CHUNK_HASHES[settings.hash], originals.length);
      [written, indexed] = [deduplicated, deduplicated];
    }
    pieces = written.pieces;
    readers.unshift(written.read);
    outputs.push({ stage, ...sizeOf(pieces.map(({ bytes }) => bytes)) });
  }
  assert(indexed !== undefined, 'the pipeline has no index');
  const { parts, read } = spreadPieces(pieces, REDUNDANCY[settings.redundancy]);
  outputs.push({ stage: 'redundancy', ...sizeOf(parts) });

  let restored = read(parts.map((part, server) => (settings.failed.includes(server) ? null : part)));
  if (restored !== null) for (const reader of readers) restored = await reader(restored);
  const differences = restored?.map((bytes, file) => firstDifference(bytes, originals[file]!)) ?? null;
  return {
    result: { outputs, chunks: indexed.chunks, lookups: indexed.lookups, differences },
    restored: restored?.map((bytes) => new Blob([bytes])) ?? [],
  };
}
