/** Unpacks gzipped input for the command line, which reads files synchronously. */
import { gunzipSync } from 'node:zlib';
import { packedFormatOf, requireUnpacked, UnpackError } from '#app/site/files/compression.ts';
import { LARGEST_FILE } from '#app/site/files/file-text.ts';

/** Returns other bytes as they are. Throws a TextError as soon as the result exceeds `largest` bytes. */
export function unpack(bytes: Uint8Array, largest = LARGEST_FILE): Uint8Array {
  return requireUnpacked(packedFormatOf(bytes) === 'gzip' ? gunzip(bytes, largest) : bytes);
}

function gunzip(bytes: Uint8Array, largest: number): Uint8Array {
  try {
    return gunzipSync(bytes, { maxOutputLength: largest });
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE';
    throw new UnpackError(({ tooLargeUnpacked, badGzip }) =>
      isTooLarge ? tooLargeUnpacked(largest / 1_000_000) : badGzip,
    );
  }
}
