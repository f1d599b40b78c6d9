/** The command line and the page unpack gzip in the same way, and name what they cannot unpack. */
import { spawnSync } from 'node:child_process';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { readUnpacked } from '#app/site/files/compression.ts';
import { textOfFile } from '#app/site/files/file-text.ts';
import { collectLogs } from '#app/site/files/log-files.ts';
import { serial } from '#testing/histories/histories.ts';
import { LAB } from '#testing/command-line/lab-program.ts';
import { textOf } from './file-text.ts';
import { unpack } from './unpack.ts';

const LOG = '2024-05-01 12:00:01 INFO started\n';
const TRUNCATED = gzipSync(LOG).subarray(0, 20);
const XZ = Buffer.from('fd377a585a000004', 'hex');

describe.each([
  ['the command line', async (bytes: Uint8Array) => unpack(bytes, 1_000_000)],
  ['the page', (bytes: Uint8Array) => readUnpacked(new Blob([new Uint8Array(bytes)]), 1_000_000)],
])('%s', (_, read) => {
  test('reads plain and gzipped text', async () => {
    const text = Array.from({ length: 20_000 }, (_, line) => line).join('\n');
    for (const bytes of [Buffer.from(text), gzipSync(text)]) expect(textOfFile(await read(bytes))).toBe(text);
  });

  test('stops at the size limit, before it reaches the damaged end', async () => {
    expect((await read(gzipSync(Buffer.alloc(1_000_000)))).length).toBe(1_000_000);
    await expect(read(gzipSync(Buffer.alloc(3_000_000)).subarray(0, -9))).rejects.toThrow(
      'unpacked file is larger than 1 MB',
    );
  });

  test.each([
    ['a truncated file', TRUNCATED, 'truncated or damaged'],
    ['a wrong checksum', Buffer.concat([gzipSync(LOG).subarray(0, -8), Buffer.alloc(8)]), 'truncated or damaged'],
    ['xz', XZ, 'packed with xz; unpack it first'],
    ['zip', Buffer.from('504b03041400', 'hex'), 'packed with zip'],
    ['zstd', Buffer.from('28b52ffd0458', 'hex'), 'packed with zstd'],
    ['bzip2', Buffer.from('BZh91AY&SY'), 'packed with bzip2'],
    ['tar.gz', gzipSync(`${'n1.log'.padEnd(257, '\0')}ustar\0`), 'packed with tar'],
  ])('refuses %s', async (_name, bytes, message) => {
    await expect(read(bytes)).rejects.toThrow(message);
  });
});

function collectFolder(files: { readonly [path: string]: Uint8Array }) {
  const reader = { read: (path: string) => textOfFile(unpack(files[path]!)) };
  return collectLogs(Object.keys(files).map((path) => ({ path, isInFolder: true, text: () => textOf(reader, path) })));
}

test('a folder’s gzipped logs are read once, and those that cannot be unpacked are listed', async () => {
  const readable = { 'n1.log': Buffer.from(LOG), 'n1.log.gz': gzipSync(LOG), 'n2.log.gz': gzipSync(LOG) };
  expect(await collectFolder({ ...readable, 'n3.log.gz': TRUNCATED, 'n4.log.xz': XZ })).toEqual({
    files: ['n1.log', 'n2.log.gz'].map((path) => ({ path, text: LOG })),
    notes: [
      { kind: 'skipped-files', paths: ['n1.log.gz'] },
      { kind: 'packed-files', paths: ['n3.log.gz', 'n4.log.xz'] },
    ],
  });
  await expect(collectFolder({ 'n4.log.xz': XZ })).rejects.toThrow('n4.log.xz: the file is packed with xz');
});

test('check reads concatenated gzip files from standard input', { tags: 'slow' }, () => {
  const input = Buffer.concat([gzipSync(serial('write 1')), gzipSync(serial('read nil -> 2'))]);
  const { status, stdout } = spawnSync(process.execPath, [...LAB, 'check', '-', '--json'], { input, encoding: 'utf8' });
  expect([status, JSON.parse(stdout)]).toMatchObject([1, { verdict: false, operations: 2 }]);
});
