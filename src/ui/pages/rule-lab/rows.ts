/** What a row of the Rules page shows. */
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { scenarioToWatch } from '#app/tool-pages/rule-lab/rule-scenario.ts';
import type { KnownViolation } from '#app/tool-pages/rule-lab/violation.ts';
import { filterWords, foldForFilter } from '#base/filter-words.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import type { RuleId } from '#model/protocol.ts';

export interface Row {
  readonly protocol: string;
  readonly id: RuleId;
  readonly title: string;
  readonly text: string;
  readonly source: string;
  /** The titles of the properties that are violated without the rule, most significant first. */
  readonly guards: readonly string[];
  readonly violation: KnownViolation | null;
  /** The title of the scenario that *Watch it fail* opens instead of the stored run, if any. */
  readonly scenario: string | null;
  /** The title of the property that the opened run violates, or else of the most significant one that the rule protects. */
  readonly violated: string;
}

/** Returns one row per rule, in the plugin's order. */
export function rowsOf(
  plugin: ProtocolPlugin,
  language: Language,
  violations: readonly KnownViolation[],
): readonly Row[] {
  const { name } = plugin.protocol;
  const strings = plugin.strings[language];
  return plugin.rules.map(({ id, source, guards }) => {
    const violation = violations.find((one) => one.protocol === name && one.rule === id) ?? null;
    const preset = scenarioToWatch(plugin, id);
    const said = strings.rules[id];
    return {
      protocol: name,
      id,
      source,
      violation,
      scenario: preset && (strings.scenarios[preset.id]?.title ?? preset.id),
      title: said?.title ?? id,
      text: said?.text ?? '',
      guards: guards.map((property) => propertyTitle(plugin, language, property)),
      violated: propertyTitle(plugin, language, preset?.violates ?? violation?.property ?? guards[0] ?? ''),
    };
  });
}

/** Returns true if every word occurs somewhere in the row. */
export function matches({ protocol, id, title, text, source, guards, violated }: Row, sought: string): boolean {
  const all = foldForFilter([protocol, id, title, text, source, ...guards, violated].join('\n'));
  return filterWords(sought).every((word) => all.includes(word));
}
