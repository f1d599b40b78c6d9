/** Each variant of `explore` still searches what `testdata/search-variants.json` lists. Only the default one may grow. */
import { expect, test } from 'vitest';
import { setupOf } from '#library/explore.ts';
import { plugins } from '#protocols/index.ts';
import { textOf } from './saved.ts';

interface SavedVariant {
  readonly protocol: string;
  readonly variant: string;
  readonly setup: object;
}

const VARIANTS = JSON.parse(textOf('search-variants.json')) as readonly SavedVariant[];

test.each(VARIANTS)('explore $protocol --variant $variant', { tags: 'slow' }, async ({ protocol, variant, setup }) => {
  const plugin = await plugins.find(({ name }) => name === protocol)!.load();
  expect(setupOf(plugin, { variant })).toMatchObject(setup);
});
