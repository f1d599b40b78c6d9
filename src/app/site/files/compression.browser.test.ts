/** A browser's own streams unpack gzip as Node's do. `cli/unpack.test.ts` has the other cases. */
import { expect, test } from 'vitest';
import { readUnpacked } from './compression.ts';
import { textOfFile } from './file-text.ts';

test('a gzipped file is unpacked, unless it is truncated or too large', async () => {
  const text = Array.from({ length: 200_000 }, (_, line) => line).join('\n');
  const file = await new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))).blob();
  expect(textOfFile(await readUnpacked(file))).toBe(text);
  await expect(readUnpacked(file.slice(0, -4))).rejects.toThrow('truncated or damaged');
  await expect(readUnpacked(file, 1_000_000)).rejects.toThrow('the unpacked file is larger than 1 MB');
});
