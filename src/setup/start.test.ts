/**
 * Tests when `npm start` builds, in a temporary project with a fake Vite.
 * @module-tag slow
 */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createProject, start } from '#testing/command-line/fake-project.ts';

/** Runs a script of this folder, and returns the commands that it gave to Vite. */
async function run(folder: string, script: string, env = {}) {
  rmSync(join(folder, 'calls'), { force: true });
  const { ended, read } = start(`node src/setup/${script}`, env, folder);
  await ended;
  return read('calls').match(/(?<=^vite )\w+/gm) ?? [];
}

describe.skipIf(process.platform === 'win32')('npm start (skipped on Windows)', () => {
  test.each(['start.mjs', 'build.mjs'])('reuses the build of %s', async (script) => {
    const folder = createProject();
    expect(await run(folder, script)).toContain('build');
    expect(await run(folder, 'start.mjs')).toEqual(['preview']);
  });

  test.each(['src/new.ts', 'docs/README.md', 'LICENSE', 'dist/build.json'])('builds after %s changes', async (path) => {
    const folder = createProject();
    await run(folder, 'start.mjs');
    writeFileSync(join(folder, path), 'changed');
    expect(await run(folder, 'start.mjs')).toEqual(['build', 'preview']);
  });

  test('builds when the public address changes', async () => {
    const folder = createProject();
    const env = { LAB_PUBLIC_URL: 'https://example.org/lab' };
    await run(folder, 'start.mjs', env);
    expect(await run(folder, 'start.mjs', env)).toEqual(['preview']);
    expect(await run(folder, 'start.mjs')).toEqual(['build', 'preview']);
  });

  test('neither serves nor reuses a failed build', async () => {
    const folder = createProject();
    expect(await run(folder, 'start.mjs', { FAIL: 'vite' })).toEqual(['build']);
    expect(await run(folder, 'start.mjs')).toEqual(['build', 'preview']);
  });

  test('leaves a site that the tests use without building it again', async () => {
    const folder = createProject();
    await run(folder, 'start.mjs');
    expect(await run(folder, 'test.mjs'), 'only the Node programs are built').toEqual(['build']);
    expect(existsSync(join(folder, 'dist/web-page.txt')), 'the quick tier packs no template').toBe(false);
    expect(await run(folder, 'test-slow.mjs')).toEqual([]);
    expect(await run(folder, 'build.mjs --if-changed')).toEqual([]);
  });

  test('leaves a site that is not packaged until it has its template', async () => {
    const folder = createProject();
    await run(folder, 'build.mjs');
    expect(await run(folder, 'build.mjs --if-changed')).toEqual([]);
    rmSync(join(folder, 'dist'), { recursive: true });
    await run(folder, 'start.mjs');
    expect(await run(folder, 'build.mjs --if-changed')).toContain('build');
  });
});

test.skipIf(process.platform === 'win32')(
  'with little memory, the templates are packed after the build has ended',
  { tags: 'slow' },
  async () => {
    const { ended, read } = start('node src/setup/build.mjs', { LAB_MEMORY_MB: '2048' });
    expect([(await ended).code, read('packed')]).toEqual([0, 'templates']);
  },
);
