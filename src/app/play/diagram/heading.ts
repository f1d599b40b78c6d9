/** The title and the subtitle of a saved picture, which must make sense without the page around it. */
import type { Branch } from '#app/run/branch.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { joinSentences } from '#base/prose.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import { versionsOf } from '#model/scenario-preset.ts';

/** A scenario's title says what happens, which any change can make untrue. For a changed run, this returns ''. */
export function findScenarioTitle({ plugin, scenario, script }: Branch, language: Language): string {
  const preset = plugin.scenarios.find((one) =>
    versionsOf(one).some((version) => findDifference(plugin.protocol, version, scenario) === null),
  );
  return preset === undefined || script.length > 0 ? '' : (plugin.strings[language].scenarios[preset.id]?.title ?? '');
}

export function nameProtocol({ plugin }: Branch, language: Language, title: string): string {
  const { name } = plugin.strings[language];
  return title === '' ? name : `${name} · ${title}`;
}

/** The headline and the first fact. A checker's verdict is left out, because a presentation may be hiding it. */
export function subtitleOf({ text, facts }: Pick<Conclusion, 'text' | 'facts'>): string {
  const fact = facts.find(({ kind }) => kind !== 'violation' && kind !== 'failure');
  return fact === undefined ? text : joinSentences([text, fact.text]);
}
