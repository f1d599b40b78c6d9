/** Changes each setting of each subject, and checks that the page's refusals and warnings use the titles of its forms. */
import { expect, test } from 'vitest';
import { startProblem } from '#app/share/start-problem.ts';
import { assemble } from '#app/share/scenario.ts';
import { explain } from '#app/share/strings/strings.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain, Setting } from '#model/protocol.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { sentenceIn } from '#model/sentence.ts';
import { settingTitles } from '#model/setting-titles.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import { listValues } from '#testing/controls/controls.ts';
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
  if (loadErrors.length > 0) return loadErrors.map((error) => explain(error, language, names));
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
