/** A protocol that did not list a correction of its node code would apply it to saved runs too. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { connectionCorrections } from '#model/connection-corrections.ts';
import { NETWORK_CORRECTIONS } from '#model/network-corrections.ts';
import { ROUTING_CORRECTIONS } from '#model/routing-corrections.ts';
import { clientCorrections } from '#protocols/shared/client/node/corrections.ts';
import { attached } from '#protocols/attached/attached.ts';
import { plugins } from '#protocols/index.ts';

const SOURCE = join(import.meta.dirname, '../..');

function importedFiles(entry: string): string[] {
  const files = new Set([entry]);
  for (const file of files)
    for (const [, prefix, path] of readFileSync(file, 'utf8').matchAll(
      /^(?:im|ex)port \{[^}]*\} from '(#|\.\/)(.+)'/gm,
    ))
      files.add(join(prefix === '#' ? SOURCE : dirname(file), path!));
  return [...files];
}

const subjects = plugins.filter(({ family }) => family !== undefined);

test.each(subjects)('$name lists the corrections of its node code and its connections', async ({ name, load }) => {
  const { protocol, rules } = await load();
  const files = importedFiles(join(SOURCE, 'protocols', name, 'node-entry.ts')).filter((file) =>
    /node.corrections\.ts$/.test(file),
  );
  const modules: Record<string, object>[] = await Promise.all(files.map((file) => import(/* @vite-ignore */ file)));
  const declared = modules
    .flatMap((module) => Object.entries(module))
    .flatMap(([exported, table]) => (exported.endsWith('_CORRECTIONS') ? Object.keys(table) : []))
    .concat(Object.keys(clientCorrections(protocol.settings)))
    .concat(protocol.limits?.inbox === undefined ? Object.keys(NETWORK_CORRECTIONS) : [])
    .concat(Object.keys(ROUTING_CORRECTIONS))
    .concat(Object.keys(connectionCorrections(protocol.connections)));
  expect(Object.keys(protocol.corrections ?? {}).toSorted()).toEqual(declared.toSorted());
  for (const [correction, { since, text }] of Object.entries(protocol.corrections ?? {})) {
    expect(since).toBeLessThanOrEqual(NEWEST_FORMAT);
    expect(text).toMatch(/^[A-Z].*\.$/);
    expect([...rules.map(({ id }) => id), ...protocol.settings.map(({ key }) => key)]).not.toContain(correction);
  }
});

test('every subject with connections notices each lost one, except for Redis, which only orders its messages', async () => {
  const loaded = await Promise.all(subjects.map(({ load }) => load()));
  const lacking = loaded
    .map(({ protocol }) => protocol)
    .filter(({ connections, corrections }) => connections && !corrections?.['notice-every-lost-connection']);
  expect(lacking.map(({ name }) => name).toSorted()).toEqual(['redis-lock', 'redlock']);
});

test('attached programs do not get bounded buffers', () => {
  expect(attached.corrections).toBeUndefined();
});
