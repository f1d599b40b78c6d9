/** Tests how commands read damaged links, and the address of those that they print. */
import { describe, expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { DAMAGE, wrap } from '#testing/generators/damaged-links.ts';
import { readList } from './commands/grade/list.ts';

const SITE = 'https://lab.example/lab/';
const linkOf = async (args: readonly string[], surroundings = {}): Promise<string> =>
  JSON.parse((await commandLine([...args, '--json'], { plugins, ...surroundings })).out).link;
const fragment = (await linkOf(['run', 'zab', '--scenario', 'surviving-proposal'])).replace(/\d+$/, '20');

describe.each(Object.entries(DAMAGE))('a link with %s', (_, damage) => {
  test('replays at the same moment, as an argument and from a file', { tags: 'slow' }, async () => {
    const text = damage(SITE + fragment);
    expect(await linkOf(['replay', text])).toBe(fragment);
    expect(await linkOf(['replay', 'mail.txt'], { files: { 'mail.txt': text } })).toBe(fragment);
  });

  test('is read from a list of hand-ins, and leaves the next row alone', () => {
    const link = `${fragment.slice(1)}&challenge=two-leaders&open=none`;
    const text = damage(`${SITE}#${link}`);
    const list = readList(`${text}\nstudent-2\n${SITE}#${link}\n`);
    expect(list).toMatchObject([
      { line: 1, link },
      { name: 'student-2', link },
    ]);
  });
});

test('rows after a wrapped link keep their line numbers and names', () => {
  const wrapped = wrap(SITE + fragment, 60, '\n');
  const link = fragment.slice(1);
  expect(readList(`name,link\nA,"${wrapped}"\n1002,${SITE}${fragment}\n`)).toEqual([
    { line: 2, name: 'A', link },
    { line: 2 + wrapped.split('\n').length, name: '1002', link },
  ]);
  expect(readList(`${SITE}${fragment} 1001\n学生乙：${SITE}${fragment}。`)).toEqual([
    { line: 1, name: '1001', link },
    { line: 2, name: '学生乙', link },
  ]);
});

test.each(['replay', 'check', 'trace', 'grade'])(
  '%s names a part that it cannot read',
  { tags: 'slow' },
  async (name) => {
    expect((await commandLine([name, `${fragment}x`], { plugins })).err).toContain('t=20x');
  },
);

test('store reads a damaged link to a load test', { tags: 'slow' }, async () => {
  const link = await linkOf(['store', '--for', '1s'], { publicUrl: SITE });
  expect(SITE + (await linkOf(['store', `(${wrap(link.replaceAll('&', '&amp;'), 70, '\n')})?`]))).toBe(link);
});

test('LAB_PUBLIC_URL completes links in text and JSON, and a bad value is refused', async () => {
  const publicUrl = 'https://lab.example/lab';
  expect(await linkOf(['replay', fragment], { publicUrl })).toBe(SITE + fragment);
  expect((await commandLine(['replay', fragment], { plugins, publicUrl })).out).toContain(` ${SITE}${fragment}\n`);
  expect(await commandLine(['replay', fragment], { plugins, publicUrl: 'lab.example' })).toMatchObject({
    code: 2,
    err: expect.stringContaining('LAB_PUBLIC_URL must be'),
  });
});
