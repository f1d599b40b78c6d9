/** @module-tag slow */
import { expect, test } from 'vitest';
import { textNumber } from '#model/setting-value.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

test('every time or large number that a description quotes is accepted', async () => {
  const refused = (await Promise.all(plugins.map(({ load }) => load()))).flatMap(({ protocol, strings }) =>
    protocol.settings.flatMap((setting) => {
      if (setting.kind !== 'number') return [];
      const pattern = setting.unit === 'ms' ? /\b\d+ (?:ms|s|h|min)(?=utes\b|\b)/g : /(?<![.\d])\d{3,}(?!\.?\d)/g;
      const quoted = strings.en.settings[setting.key]!.text.match(pattern) ?? [];
      return quoted
        .filter((text) => textNumber(text, setting.unit) > setting.max)
        .map((text) => `${protocol.name} ${setting.key}=${text}`);
    }),
  );
  expect(refused).toEqual([]);
});

test.each([
  ['etcd-lock', 'ttl'],
  ['consul-lock', 'ttl'],
  ['redis-lock', 'ttl'],
  ['redlock', 'ttl'],
  ['row-lock', 'lease'],
  ['chubby', 'sessionLease'],
])('%s accepts ten minutes for %s and for work', async (protocol, key) => {
  const line = `run ${protocol} --set ${key}=10min --set work=10min --until 1ms --json`;
  expect(await commandLine(line, { plugins })).toMatchObject({ code: 0, err: '' });
});

test('the audit of a random test waits for the longest lock-delay', async () => {
  const { code } = await commandLine('fuzz chubby --set lockDelay=60s --from 2 --seeds 1', { plugins });
  expect(code).toBe(0);
});
