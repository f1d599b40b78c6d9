/**
 * The switches that exist only for old runs are hidden, unless a run has the old value.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { formSettings } from '#model/presets.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const LOADED = await Promise.all(plugins.map(({ load }) => load()));
const HIDDEN = /distinctCopies|retryExtensions|rotateServers|simplified=|strictFsync|strictRejoin|unquoteNames/;

test('the command line does not offer them, but accepts them', async () => {
  const { out } = await commandLine('settings', { plugins });
  expect(out).toContain('readQuorum=');
  expect(out).not.toMatch(HIDDEN);
  const { err } = await commandLine('run ring --set nothing=1', { plugins });
  expect(err).toContain('readQuorum');
  expect(err).not.toMatch(HIDDEN);
  expect((await commandLine('run ring --set distinctCopies=false --events 3', { plugins })).code).toBe(0);
});

test('a form shows one only if it has the old value', () => {
  const keys = LOADED.flatMap((plugin) => formSettings(plugin, {}).map(({ setting }) => `${setting.key}=`));
  expect(keys.filter((key) => HIDDEN.test(key))).toEqual([]);
  const ring = LOADED.find(({ protocol }) => protocol.name === 'ring')!;
  expect(formSettings(ring, { distinctCopies: false }).map(({ setting }) => setting.key)).toContain('distinctCopies');
});
