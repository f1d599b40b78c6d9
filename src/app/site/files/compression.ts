/** Recognises compressed files by their content, and unpacks gzip in the page. `cli/unpack.ts` does that in Node. */
import { appStrings } from '#app/strings/en.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { admitFile, LARGEST_FILE } from './file-text.ts';

const SIGNATURES: readonly (readonly [format: string, offset: number, bytes: string])[] = [
  ['gzip', 0, '\x1f\x8b'],
  ['zip', 0, 'PK\x03\x04'],
  ['bzip2', 4, '1AY&SY'],
  ['xz', 0, '\xfd7zXZ\0'],
  ['zstd', 0, '\x28\xb5\x2f\xfd'],
  ['lz4', 0, '\x04\x22\x4d\x18'],
  ['7z', 0, '7z\xbc\xaf\x27\x1c'],
  ['rar', 0, 'Rar!\x1a\x07'],
  ['tar', 257, 'ustar\0'],
  ['tar', 257, 'ustar  \0'],
];

/** A compressed file or an archive that the lab cannot unpack. */
export class UnpackError extends TextError {
  constructor(say: (problems: (typeof appStrings.en)['problems']) => string) {
    super(sentence((language) => say(appStrings[language].problems)));
  }
}

export function packedFormatOf(bytes: Uint8Array): string | undefined {
  return SIGNATURES.find(([, offset, signature]) =>
    signature.split('').every((character, at) => bytes[offset + at] === character.charCodeAt(0)),
  )?.[0];
}

/** Returns the bytes, or throws an UnpackError if they are compressed or an archive. */
export function requireUnpacked(bytes: Uint8Array): Uint8Array {
  const format = packedFormatOf(bytes);
  if (format !== undefined) throw new UnpackError(({ packed }) => packed(format));
  return bytes;
}

/** Reads a file, and unpacks it if it is gzipped. Rejects with a TextError as soon as it exceeds `largest` bytes. */
export async function readUnpacked(file: Blob, largest = LARGEST_FILE): Promise<Uint8Array> {
  admitFile(file.size, largest);
  const bytes = new Uint8Array(await file.arrayBuffer());
  return requireUnpacked(packedFormatOf(bytes) === 'gzip' ? await gunzip(bytes, largest) : bytes);
}

/** A browser unpacks each piece of input at once, and a piece can grow a thousandfold. */
const PIECE_BYTES = 16_384;

async function gunzip(bytes: Uint8Array<ArrayBuffer>, largest: number): Promise<Uint8Array> {
  let offset = 0;
  const pieces = new ReadableStream<Uint8Array<ArrayBuffer>>({
    pull: (stream) =>
      offset < bytes.length ? stream.enqueue(bytes.subarray(offset, (offset += PIECE_BYTES))) : stream.close(),
  });
  const reader = pieces.pipeThrough(new DecompressionStream('gzip')).getReader();
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  for (let size = 0; size <= largest;) {
    const { done, value } = await reader.read().catch(() => {
      throw new UnpackError(({ badGzip }) => badGzip);
    });
    if (done) return new Uint8Array(await new Blob(chunks).arrayBuffer());
    chunks.push(value);
    size += value.length;
  }
  reader.cancel().catch(() => undefined);
  throw new UnpackError(({ tooLargeUnpacked }) => tooLargeUnpacked(largest / 1_000_000));
}
