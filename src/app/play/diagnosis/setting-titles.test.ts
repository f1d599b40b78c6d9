/** Checks that the page's messages refer to settings by the titles of its forms, and the command line's by their keys. */
import { readdirSync, readFileSync } from 'node:fs';
import { normalizePath, parseSync, Visitor, type ESTree } from 'vite';
import { expect, test } from 'vitest';
import { reasonSentence } from '#app/narration/rounds/common-lines.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { momentOf } from '#app/state.ts';
import { startProblem } from '#app/share/start-problem.ts';
import { assemble } from '#app/share/scenario.ts';
import { explain } from '#app/share/strings/strings.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain, Setting } from '#model/protocol.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { sentenceIn } from '#model/sentence.ts';
import { settingTitles } from '#model/setting-titles.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import store from '#protocols/store/index.ts';
import { listValues } from '#testing/controls/controls.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { describeLimitedSettings, describeUnusedSettings } from './overridden-settings.ts';
import { diagnosisStrings } from './strings/en.ts';
import { findUnworkableSettings } from './unworkable-settings.ts';

/** This is what a user types into the field for a balancer's server options. */
const TYPED_EXAMPLE = 's3 maxFails=3';

function sentencesAfter(plugin: ProtocolPlugin, key: string, value: Plain, language: Language): readonly string[] {
  const names = settingTitles(plugin, language);
  const base = openingScenario(plugin).scenario;
  const { scenario, loadErrors } = assemble(plugin, { ...base, plan: [], settings: { ...base.config, [key]: value } });
  if (loadErrors.length > 0) return loadErrors.map((error) => explain(error, language, plugin));
  const refusal = startProblem({ plugin, scenario });
  if (refusal !== null) return [sentenceIn(refusal, language, names)];
  return [
    ...findUnworkableSettings(plugin, scenario).map((one) => diagnosisStrings[language].unworkable(one, names)),
    ...describeLimitedSettings(plugin, scenario, language, names),
    ...describeUnusedSettings(plugin, scenario, language, undefined, names),
  ];
}

function valuesOf(setting: Setting): readonly Plain[] {
  if (setting.kind === 'number') return [setting.min, setting.max, setting.max + 1];
  return [...listValues(setting, setting.value), ...(setting.kind === 'text' ? ['n99', 'n1 n1'] : [])];
}

test('a setting without effect is explained in the words of the form', () => {
  expect(sentencesAfter(paxos, 'phase1', 1, 'en')).toEqual([
    '“Phase 1 quorum” has no effect with “Quorums: majority”. Set “Quorums: custom” to use it.',
  ]);
});

sweep(plugins)('no refusal or warning of $name shows a setting’s key', async ({ load }) => {
  const plugin = await load();
  const { settings } = plugin.protocol;
  // A key that is an ordinary word gives itself away only by its punctuation. A product's options keep their real names.
  const patterns = settings.map(({ key }) => (/^[a-z]+$/.test(key) ? `\\b${key}=|'${key}'` : `\\b${key}\\b`));
  const shownKey = new RegExp(patterns.join('|'));
  for (const language of LANGUAGES) {
    const titles = Object.values(plugin.strings[language].settings).map(({ title }) => title);
    const said = settings.flatMap((setting) =>
      valuesOf(setting).flatMap((value) => sentencesAfter(plugin, setting.key, value, language)),
    );
    const withoutTitles = (text: string) =>
      [...titles, TYPED_EXAMPLE].reduce((rest, title) => rest.replaceAll(title, ''), text);
    expect(said.length).toBeGreaterThan(0);
    expect(said.filter((text) => shownKey.test(withoutTitles(text)))).toEqual([]);
  }
});

test.each([
  ['1s request monitor rebalance', 'sharding=directory', 'Sharding: '],
  ['1s request s1a transfer', 'set copies', '“Copies”'],
  ['1s crash zone:z9', 'setting zones', '“Zones”'],
])('the error in %j has a key on the command line, and a title on the page', (line, key, title) => {
  const [error] = assemble(store, { settings: { copies: 1 }, plan: [line] }).loadErrors;
  expect(explain(error!, 'en')).toContain(key);
  expect(explain(error!, 'en', store)).toContain(title);
});

test.each(LANGUAGES)(
  'a node that rejects a command gives the setting’s title in %s',
  { tags: 'slow' },
  async (language) => {
    const { scenario } = assemble(store, {});
    const lab = await idleLab(store, scenario, 100);
    await lab.choose(parse('request monitor add-shards 3'));
    const { effects, node } = momentOf(lab.store.getState());
    const note = effects.find((effect) => effect.type === 'note')!;
    const text = reasonSentence(await loadVoice(store, scenario, language), note.note, node!, note.with);
    expect(text).toContain(store.strings[language].settings['spareShards']!.title);
    expect(text).not.toContain('spareShards');
  },
);

const TABLE_FILES = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((file) => `src/${normalizePath(file)}`)
  .filter((path) => /\/(?:strings|translations)\/.*(?<!\.test)\.ts$/.test(path));

/** The fixed parts of all sentences in the folder's string tables. Only the manual shows `differences`. */
function textsIn(folder: string): readonly string[] {
  const texts: string[] = [];
  for (const file of TABLE_FILES.filter((path) => path.includes(folder))) {
    let skippedUntil = 0;
    const add = (start: number, text: unknown): void => {
      if (start >= skippedUntil && typeof text === 'string' && /[ \p{Script=Han}]/u.test(text))
        texts.push(text.replace(SERVER_OPTIONS, ''));
    };
    const skipDifferences = (name: ESTree.Node, end: number): void => {
      if (name.type === 'Identifier' && name.name.startsWith('differences')) skippedUntil = end;
    };
    new Visitor({
      Property: ({ key, end }) => skipDifferences(key, end),
      VariableDeclarator: ({ id, end }) => skipDifferences(id, end),
      Literal: ({ start, value }) => add(start, value),
      TemplateElement: ({ start, value }) => add(start, value.cooked),
    }).visit(parseSync(file, readFileSync(file, 'utf8')).program);
  }
  return texts;
}

/** These keys are also words that the user types into a field for a balancer's server options. */
const SERVER_OPTIONS = /(?:s3 |name=web1 |“)(?:maxFails|maxConnections|failTimeout|check)=/g;

test('no string table spells out a setting’s key, unless the title does', { tags: 'slow' }, async () => {
  const shared = ['/protocols/shared/', '/balancing/', '/app/', '/ui/'].flatMap(textsIn);
  const found = new Set<string>();
  for (const { name, load } of plugins) {
    const { protocol, strings } = await load();
    const keys = protocol.settings
      .map(({ key }) => key)
      .filter((key) => !strings.en.settings[key]!.title.includes(key));
    // A key that is an ordinary word gives itself away only by its context.
    const patterns = keys.map((key) =>
      /^[a-z]+$/.test(key) ? `(?:\\bsetting |设置项? |把 )${key}\\b|\\bset ${key}(?:=| to )` : `\\b${key}\\b`,
    );
    const shownKey = new RegExp(patterns.join('|'));
    const own = textsIn(`/protocols/${name}/`);
    expect(own.length, name).toBeGreaterThan(0);
    for (const text of [...own, ...shared]) if (shownKey.test(text)) found.add(text);
  }
  expect([...found]).toEqual([]);
});
