/**
 * Tests which code `npm run lab` runs, in a temporary project whose build and sources only print their names.
 * @module-tag slow
 */
import { existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createProject, start } from '#testing/command-line/fake-project.ts';

async function builtProject(script = 'build.mjs') {
  const folder = createProject();
  writeFileSync(join(folder, 'src/setup/run-program.mjs'), 'console.log(...process.argv.slice(2))');
  await start(`node src/setup/${script}`, {}, folder).ended;
  mkdirSync(join(folder, 'lib/cli'));
  writeFileSync(join(folder, 'lib/cli/main.js'), 'console.log("built", ...process.argv.slice(2))');
  return folder;
}

const run = async (folder: string) => (await start('node src/setup/lab.mjs run raft', {}, folder).ended).lastLine;

describe.skipIf(process.platform === 'win32')('npm run lab (skipped on Windows)', () => {
  test('uses the build, even after a test has changed', async () => {
    const folder = await builtProject();
    writeFileSync(join(folder, 'src/new.test.ts'), '');
    expect(await run(folder)).toBe('built run raft');
  });

  test('uses the build of npm test, and packs the templates only to save a page', async () => {
    const folder = await builtProject('test.mjs');
    expect(await run(folder)).toBe('built run raft');
    expect(existsSync(join(folder, 'dist/web-page.txt'))).toBe(false);
    await start('node src/setup/lab.mjs run raft --html run.html', {}, folder).ended;
    expect(existsSync(join(folder, 'dist/web-page.txt'))).toBe(true);
  });

  test('ignores the lock and swap files of editors', async () => {
    const folder = await builtProject();
    for (const path of ['src/protocols/.#index.ts', 'docs/.#README.md', 'public/.#icon'])
      symlinkSync('missing', join(folder, path));
    writeFileSync(join(folder, 'docs/.README.md.swp'), '');
    expect(await run(folder)).toBe('built run raft');
  });

  test.each(['src/protocols/index.ts', 'src/new.json', 'package-lock.json'])(
    'uses the sources after a change to %s',
    async (path) => {
      const folder = await builtProject();
      writeFileSync(join(folder, path), 'changed');
      expect(await run(folder)).toBe('src/cli/main.ts run raft');
    },
  );

  test.each(['src/protocols/index.ts', 'lib'])('uses the sources after %s is deleted', async (path) => {
    const folder = await builtProject();
    rmSync(join(folder, path), { recursive: true });
    expect(await run(folder)).toBe('src/cli/main.ts run raft');
  });
});
