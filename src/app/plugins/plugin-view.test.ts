import { expect, test } from 'vitest';
import { inEachLanguage } from '#model/language.ts';
import type { View } from '#model/view.ts';
import { RESET } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import { viewOf } from './plugin-view.ts';

const plugin = await plugins[0]!.load();

/** A plugin that knows its own messages only, and objects to all others. */
const strict = {
  ...plugin,
  views: inEachLanguage(
    () =>
      ({
        ...plugin.views.en,
        message: (message: unknown) => {
          if (message !== 'mine') throw new Error('not mine');
          return { type: 'Mine' };
        },
      }) as unknown as View,
  ),
};

test('the loss of a connection is told in words of the lab, and no plugin is asked', () => {
  expect(() => strict.views.en.message(RESET)).toThrow('not mine');
  const { type, label, answer, epoch } = viewOf(strict, 'en').message(RESET);
  expect([type, label, answer, epoch]).toEqual(['connection lost', 'connection lost', null, null]);
});
test('of its own messages the plugin says what it likes', () => {
  expect(viewOf(strict, 'en').message('mine').type).toBe('Mine');
});
test('the same view whenever it is asked for', () => {
  expect(viewOf(strict, 'en')).toBe(viewOf(strict, 'en'));
  expect(viewOf(strict, 'en')).not.toBe(viewOf(plugin, 'en'));
  expect(viewOf(plugin, 'en').legend).toBe(plugin.views.en.legend);
});
