/** @module-tag slow */
import { expect, test } from 'vitest';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { plugins } from '#protocols/index.ts';
import { scenarioIdOf } from './scenario-id.ts';

test.each(plugins.map(({ name }) => name))('a link to a scenario of %s has that scenario’s name', async (name) => {
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const found: (string | null)[] = [];
  for (const { scenario } of plugin.scenarios) {
    const trace = { version: 1 as const, scenario, script: [], length: 0 };
    const { fragment } = await encodeLink(plugin, { trace, position: 0, checksum: null });
    const opened = await decodeLink(plugins, fragment);
    found.push(scenarioIdOf(plugin, opened.shared!.trace.scenario));
  }
  expect(found).toEqual(plugin.scenarios.map(({ id }) => id));
});
