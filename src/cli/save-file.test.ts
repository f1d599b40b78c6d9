import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createFile, identifyFile, replaceFile, requireWritable } from './save-file.ts';

function createFolder(): (name?: string) => string {
  const folder = fs.mkdtempSync(join(tmpdir(), 'lab-save-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  return (name = '') => join(folder, name);
}

const read = (path: string) => fs.readFileSync(path, 'utf8');

describe.skipIf(process.platform === 'win32')('output files (skipped on Windows)', () => {
  test.each([3, 255])('a replaced file keeps its mode, and its reader sees all of it (name of %i bytes)', (length) => {
    const name = 'r'.repeat(length);
    const at = createFolder();
    fs.writeFileSync(at(name), 'old', { mode: 0o600 });
    const reader = fs.openSync(at(name), 'r');
    onTestFinished(() => fs.closeSync(reader));
    replaceFile(at(name), 'new');
    expect([read(at(name)), fs.readFileSync(reader, 'utf8')]).toEqual(['new', 'old']);
    expect(fs.statSync(at(name)).mode & 0o777).toBe(0o600);
    expect(fs.readdirSync(at())).toEqual([name]);
  });

  test('a new file may have the longest name that the file system allows', () => {
    const at = createFolder();
    createFile(at('r'.repeat(255)), 'new');
    expect(fs.readdirSync(at()).map((name) => read(at(name)))).toEqual(['new']);
    expect(() => replaceFile(at('r'.repeat(256)), 'new')).toThrow('ENAMETOOLONG');
  });

  test('a symbolic link stays a link, whether or not its target exists', () => {
    const at = createFolder();
    fs.symlinkSync('run', at('link'));
    for (const text of ['first', 'second']) {
      replaceFile(at('link'), text);
      expect([fs.readlinkSync(at('link')), read(at('run'))]).toEqual(['run', text]);
    }
  });

  test('a new file never replaces another', () => {
    const at = createFolder();
    createFile(at('run'), 'first');
    expect(() => createFile(at('run'), 'second')).toThrow('EEXIST');
    expect(read(at('run'))).toBe('first');
  });

  test('every path to a file has the same identity', () => {
    const at = createFolder();
    fs.symlinkSync('run', at('soft'));
    expect(identifyFile(at('soft'))).toBe(identifyFile(at('run')));
    fs.writeFileSync(at('run'), '');
    fs.writeFileSync(at('other'), '');
    fs.linkSync(at('run'), at('hard'));
    expect(new Set(['run', 'soft', 'hard'].map((name) => identifyFile(at(name)))).size).toBe(1);
    expect(identifyFile(at('other'))).not.toBe(identifyFile(at('run')));
    expect(identifyFile('/dev/null')).toBeNull();
  });

  test.each([
    ['', 'EISDIR'],
    ['nowhere/run', 'ENOENT'],
    ['loop', 'ELOOP'],
  ])('the path "%s" is refused with %s', (name, code) => {
    const at = createFolder();
    fs.symlinkSync('loop', at('loop'));
    expect(() => requireWritable(at(name))).toThrow(expect.objectContaining({ code }));
  });
});
