import { existsSync, readdirSync } from 'node:fs';
import { expect, expectTypeOf, test } from 'vitest';
import { sweep } from '#testing/vitest/sweep.ts';
import { attachedSource, draftPlugins, plugins } from './index.ts';
import type { ReleasedName } from './registry.ts';

const sources = [...plugins, ...draftPlugins(), attachedSource];

test('every folder with a plugin is registered exactly once', () => {
  const folders = readdirSync(import.meta.dirname).filter((name) =>
    existsSync(`${import.meta.dirname}/${name}/index.ts`),
  );
  expect(sources.map(({ name }) => name).toSorted()).toEqual(folders.toSorted());
});

test('a draft is not released', () => {
  expect(draftPlugins().map(({ name }) => name)).toContain('skeleton');
  expect(plugins.map(({ name }) => name)).not.toContain('skeleton');
  expectTypeOf<'raft'>().toExtend<ReleasedName>();
  expectTypeOf<'skeleton'>().not.toExtend<ReleasedName>();
});

sweep(sources)('the page and the workers load the same protocol for $name', async ({ name, load }) => {
  const { protocol } = await load();
  const entry = await import(/* @vite-ignore */ `${import.meta.dirname}/${name}/node-entry.ts`);
  expect(protocol.name).toBe(name);
  expect(entry.default).toBe(protocol);
});
