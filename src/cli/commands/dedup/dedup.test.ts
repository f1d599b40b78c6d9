import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { sampleBytes } from '#chunking/samples.ts';
import { lab } from '#cli/lab.ts';
import type { DedupOmission, DedupResult } from '#library/dedup-types.ts';

const IS_LINUX = process.platform === 'linux';

let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dedup-'))));
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

function create(files: Record<string, string | Uint8Array>): void {
  for (const [name, data] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), data);
  }
}

async function call(...args: string[]) {
  const [out, err, progress]: [string[], string[], (string | null)[]] = [[], [], []];
  const code = await lab(['dedup', ...args], {
    plugins: [],
    folder,
    write: (text) => void out.push(text),
    log: (line) => void err.push(line.replace('consensus-lab dedup: ', '')),
    progress: (line) => void progress.push(line),
    read: () => expect.unreachable('whole files are never read'),
    save: () => expect.unreachable('nothing is saved'),
  });
  return { code, out: out.join(''), err, progress };
}

async function callJson(...args: string[]) {
  const { out, ...rest } = await call('--json', ...args);
  const document = JSON.parse(out) as DedupResult & { readonly skipped: readonly DedupOmission[] };
  return { ...rest, document, names: document.files.map(({ name }) => name) };
}

test('--json lists the files in the order given, with totals', async () => {
  create({ b: 'aaaabbbbcc', a: 'bbbbddddaaaa', empty: '' });
  const { code, err, document } = await callJson('b', 'empty', 'a', 'b', '--chunker', 'fixed:4');
  expect([code, err]).toEqual([0, []]);
  expect(document).toEqual({
    chunker: 'fixed:4',
    files: [
      { name: 'b', bytes: 10, chunks: 3, newChunks: 3, newBytes: 10 },
      { name: 'empty', bytes: 0, chunks: 0, newChunks: 0, newBytes: 0 },
      { name: 'a', bytes: 12, chunks: 3, newChunks: 1, newBytes: 4 },
      { name: 'b', bytes: 10, chunks: 3, newChunks: 0, newBytes: 0 },
    ],
    totals: { files: 4, bytes: 32, chunks: 9, newChunks: 4, newBytes: 14 },
    unreadable: [],
    subtotals: [
      { name: 'b', files: 1, bytes: 10, chunks: 3, newChunks: 3, newBytes: 10 },
      { name: 'empty', files: 1, bytes: 0, chunks: 0, newChunks: 0, newBytes: 0 },
      { name: 'a', files: 1, bytes: 12, chunks: 3, newChunks: 1, newBytes: 4 },
      { name: 'b', files: 1, bytes: 10, chunks: 3, newChunks: 0, newBytes: 0 },
    ],
    hardLinks: [],
    skipped: [],
  });
});

test('the table shows that an inserted byte costs one chunk', async () => {
  const bytes = sampleBytes(3_000_000);
  create({ v1: bytes, v2: Buffer.concat([bytes.subarray(0, 100), Buffer.from('X'), bytes.subarray(100)]) });
  expect((await call('v1', 'v2')).out).toMatchInlineSnapshot(`
    "    bytes  chunks  new chunks  new bytes  file
    3,000,000     299         299  3,000,000  v1
    3,000,001     299           1     10,165  v2
    6,000,001     598         300  3,010,165  total

    With cdc:8192, a store would keep 3 MB of the 6 MB in 2 files before compression, saving 49.8%.
    "
  `);
});

test('each argument has a subtotal, which shows what it adds', async () => {
  create({ 'old/a': 'aaaabbbb', 'old/b': 'cccc', 'new/a': 'aaaadddd', 'new/b': 'cccc' });
  expect((await call('old/', 'gone', 'new', '--chunker', 'fixed:4')).out.split('\n').slice(5, 9)).toEqual([
    '   12       3           3         12  subtotal of old/',
    '    0       0           0          0  subtotal of gone',
    '   12       3           1          4  subtotal of new',
    '   24       6           4         16  total',
  ]);
});

test('a file with hard links is counted once, while a copy counts as a saving', async () => {
  create({ 'monday/a': 'aaaabbbb', 'tuesday/copy': 'aaaabbbb' });
  for (const name of ['monday/b', 'tuesday/a']) linkSync(join(folder, 'monday/a'), join(folder, name));
  const { code, err, document } = await callJson('monday/', 'tuesday/');
  expect([code, err]).toEqual([0, []]);
  expect(document).toMatchObject({
    totals: { files: 2, bytes: 16, newBytes: 8 },
    hardLinks: ['monday/b', 'tuesday/a'].map((name) => ({ name, sameAs: 'monday/a', bytes: 8 })),
  });
  expect((await call('monday')).out).toContain(
    '8 B of the 8 B in 1 file before compression, saving 0%.\nThis leaves out 1 link (8 B)',
  );
});

test('folders are read in order of name, including hidden files, and nothing in them changes', async () => {
  create({ 'd/z': '1', 'd/sub/b': '2', 'd/.hidden': '3', 'd/a': '1' });
  const snapshot = () =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => [
      name,
      statSync(join(folder, name)).ctimeMs,
    ]);
  const before = snapshot();
  expect((await callJson('d/')).names).toEqual(['d/.hidden', 'd/a', 'd/sub/b', 'd/z']);
  expect((await callJson(join(folder, 'd', 'sub'))).names).toEqual([join(folder, 'd', 'sub', 'b')]);
  expect(snapshot()).toEqual(before);
});

test('an empty folder has no files', async () => {
  const { code, out } = await call('.');
  expect([code, out]).toEqual([0, expect.stringContaining('There is no data in 0 files.')]);
});

test('a missing file is named, the others are counted, and the exit code is 2', async () => {
  create({ a: 'one', b: 'two' });
  const { code, err, names, document } = await callJson('a', 'gone', '', 'b');
  expect([code, err, names]).toEqual([2, ['gone: no such file', ': no such file'], ['a', 'b']]);
  expect(document.unreadable[0]).toEqual({ name: 'gone', reason: 'no such file' });
  expect((await call('gone')).out).toBe('');
});

test.skipIf(!IS_LINUX || process.getuid!() === 0)('forbidden files and folders are named (not as root)', async () => {
  create({ 'd/a': 'one', 'd/z': 'two' });
  chmodSync(join(folder, 'd/a'), 0);
  mkdirSync(join(folder, 'd/closed'), 0);
  const { code, err, names } = await callJson('d');
  chmodSync(join(folder, 'd/closed'), 0o700);
  expect([code, err, names]).toEqual([2, ['d/a: permission denied', 'd/closed: permission denied'], ['d/z']]);
});

test.skipIf(!IS_LINUX)(
  'links and pipes in a folder are skipped and named, but a link that is an argument is followed (Linux only)',
  async () => {
    create({ 'd/file': 'one', 'other/file': 'two' });
    for (const [name, target] of Object.entries({ 'd/dangling': 'gone', 'd/loop': '.', link: 'other' }))
      symlinkSync(target, join(folder, name));
    execFileSync('mkfifo', [join(folder, 'd/pipe')]);
    const { code, err, names, document } = await callJson('d', 'link');
    expect([code, names]).toEqual([0, ['d/file', 'link/file']]);
    expect(document.skipped.map(({ name }) => name)).toEqual(['d/dangling', 'd/loop', 'd/pipe']);
    expect(err.slice(1)).toEqual(['d/loop: skipped (symbolic link)', 'd/pipe: skipped (named pipe)']);
    symlinkSync('d/file', join(folder, 'latest'));
    expect((await callJson('latest', 'd/file')).document).toMatchObject({
      totals: { files: 1, bytes: 3 },
      hardLinks: [{ name: 'd/file', sameAs: 'latest' }],
    });
    expect((await callJson('link/')).names).toEqual(['link/file']);
  },
);

test.skipIf(!IS_LINUX)('odd file names are read, and cannot disturb a terminal (Linux only)', async () => {
  const odd = ['-dash', '__proto__', 'a\nb\t"c"', 'e\u001b[2J\u009b', '日本 語'];
  create(Object.fromEntries(odd.map((name) => [name, name])));
  writeFileSync(Buffer.concat([Buffer.from(`${folder}/`), Buffer.of(0xff)]), 'not UTF-8');
  expect((await callJson('.')).names).toEqual([...odd, '\ufffd'].map((name) => `./${name}`));
  expect((await callJson('--', '-dash')).names).toEqual(['-dash']);
  const { code, out } = await call('.');
  expect([code, out.split('\n').length]).toEqual([0, 11]);
  expect(out).toContain('./a\\nb\\t"c"\n');
  expect(out).toContain('./e\\u001b[2J\\u009b\n');
});

test('progress shows the share that has been read, and is removed at the end', async () => {
  create({ a: new Uint8Array(2 ** 21) });
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
  expect((await call('a')).progress).toEqual([
    'Listing files: 1',
    'File 1 of 1: 1 MB of 2.1 MB (50%)',
    'File 1 of 1: 2.1 MB of 2.1 MB (100%)',
    null,
  ]);
});

test.each([
  [[], /^give at least one file or folder/],
  [['gone', '--chunker', 'fixed:x'], /^unknown chunker 'fixed:x'/],
])('the arguments %j are refused', async (args, message) => {
  expect(await call(...args)).toMatchObject({ code: 2, out: '', err: [expect.stringMatching(message)] });
});
