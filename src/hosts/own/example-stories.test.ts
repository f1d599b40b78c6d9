/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { transcriptOf } from '#app/narration/rounds/transcript.ts';
import { examplePhrases } from '#protocols/own/strings/examples.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { tellOwnRun } from '#testing/own-protocols/own-runs.ts';
import { EXAMPLE_IDS, exampleSource, type ExampleId } from './examples.ts';
import { loadOwnPlugin } from './load.ts';

const placeholdersIn = (text: string): ReadonlySet<string> => new Set(text.match(/\{(?!node\})\w+\}/g));

async function tellExample(id: ExampleId, scenario: number) {
  const plugin = await loadOwnPlugin(await exampleSource(id));
  return tellOwnRun(plugin, plugin.scenarios[scenario]!);
}

describe.each(EXAMPLE_IDS)('the example %s', (id) => {
  test('tells its first scenario as recorded', async () => {
    const { told } = await tellExample(id, 0);
    await expect(transcriptOf(told, 'en')).toMatchFileSnapshot(`testdata/${id}.txt`);
  });

  test.each(LANGUAGES.slice(1))('has a translation of each sentence, and no unused one, in %s', async (language) => {
    const source = await exampleSource(id);
    const plugin = await loadOwnPlugin(source);
    const phrases = new Map(examplePhrases[language].protocols).get(plugin.description.name)!;
    const sentences = [...source.matchAll(/'([^'\n]* [^'\n]*\.)'/g)].map(([, sentence]) => sentence!);
    expect(Object.keys(phrases)).toEqual(
      expect.arrayContaining([...sentences, ...Object.keys(plugin.description.scenarios)]),
    );
    for (const [english, translated] of Object.entries(phrases)) {
      expect(english.split(/\{\d\}/).filter((part) => !source.includes(part))).toEqual([]);
      expect(placeholdersIn(translated)).toEqual(placeholdersIn(english));
    }
    for (const scenario of plugin.scenarios) {
      const { texts } = await tellOwnRun(plugin, scenario, language);
      expect(texts.filter((text) => /[{}]|undefined|\b(?:the|and|is|has)\b/.test(text))).toEqual([]);
    }
  });
});

test('after a view change, PBFT repeats both phases for a request that only one server has executed', async () => {
  const { told, labels } = await tellExample('pbft', 1);
  const names = told.rounds.map(({ name }) => name);
  expect(names.slice(names.indexOf('NewView'))).toEqual(['NewView', 'Prepare', 'Prepared', 'Execute', 'Reply']);
  expect(labels).toContain('view 1');
});

test.each([
  ['chain', ['1 x = 1', '1 x = 1', '1 x = 1']],
  ['pbft', ['0 x = 1 ✓', '0 ∅', '0 x = 1 ✓', '0 x = 1 ✓']],
] as const)('the logs of %s show each replica’s entry with its epoch and mark', async (id, entries) => {
  const { branch, told } = await tellExample(id, id === 'pbft' ? 1 : 0);
  const { to } = told.rounds[2]!;
  const [logs] = branch.plugin.views.en.panels(branch.moments[to]!, branch.checkStates[to]!.observed);
  expect(logs?.type === 'logs' && logs.rows.map(({ cells }) => `${cells[0]?.epoch} ${cells[0]?.label}`)).toEqual(
    entries,
  );
});
