import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { draftPlugins, plugins } from '#protocols/index.ts';
import { explained, glossaryOf } from './glossary.ts';

const sources = [...plugins, ...draftPlugins()];

test.each(sources)('$name defines each term once, including its word for an epoch', async ({ load }) => {
  const plugin = await load();
  for (const language of LANGUAGES) {
    const glossary = await glossaryOf(plugin, language);
    const forms = glossary.protocol.flatMap((entry) => entry.forms.map((form) => form.toLowerCase()));
    expect(forms.filter((form, index) => forms.indexOf(form) !== index)).toEqual([]);
    const { epoch } = plugin.strings[language];
    expect(explained(glossary, epoch) ?? '', `define '${epoch}' in the protocol’s strings/glossary.ts`).toMatch(
      /.{20}/,
    );
  }
});

test('label lookup ignores case and a group prefix', async () => {
  const glossary = {
    protocol: [{ forms: ['log', 'logs'], text: 'a list' }],
    lab: [{ forms: ['Law'], text: 'a promise' }],
  };
  expect(['Logs', 'g2 log', 'law', 'logs of g2', 'lo'].map((label) => explained(glossary, label))).toEqual([
    'a list',
    'a list',
    'a promise',
    null,
    null,
  ]);
});

test('labels have no definitions if the glossary fails to load', async () => {
  const plugin = {
    ...(await plugins[0]!.load()),
    glossary: () => Promise.reject(new Error('offline')),
  } as ProtocolPlugin;
  expect(await glossaryOf(plugin, 'en')).toEqual({ protocol: [], lab: [] });
});
