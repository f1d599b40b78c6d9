/** The entries of one protocol: its scenarios, rules, properties and settings. */
import { addressOfLoadTest, loadPageOf } from '#app/tool-pages/load/load-address.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import type { Lab } from '#app/lab.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { offeredSettings } from '#model/presets.ts';
import type { Language } from '#model/language.ts';
import { isSamePlugin, type ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { SubjectDescription } from '#model/subject.ts';
import { loadRouteStrings } from '#ui/pages/load/strings/route.ts';
import { storeRouteStrings } from '#ui/pages/store/strings/route.ts';
import type { Item } from '#app/screen/drawers.ts';
import { createEntry, type Entry } from './entry.ts';

/**
 * Shows a rule, a property or a setting in the details, among the others of its protocol. If the item belongs to
 * another protocol, that protocol's first scenario is opened.
 */
async function showItem(lab: Lab, plugin: ProtocolPlugin, item: Item): Promise<void> {
  const [first] = plugin.scenarios;
  const { plugin: current, hasRun } = lab.store.getState();
  if (!isSamePlugin(current, plugin) || !hasRun) await lab.open(plugin, first!.scenario, first!.id);
  lab.closePage();
  comparisonOf(lab).getState()?.activate(0);
  lab.screen.drawers.setState({
    tab: item.kind === 'law' ? 'laws' : item.kind === 'rule' ? 'rules' : 'settings',
    item,
  });
}

/** The weight of stories, of the scenarios that the subject's page features, and of those that only show a missing rule. */
const STORY = 1.4;
const FEATURED = 1.15;
const RULE_OFF = 0.9;
/** An experiment comes just after the guided scenario on the same topic. */
const EXPERIMENT = 0.8;

function weightOf({ isStory, scenario }: ScenarioPreset, isFeatured: boolean): number {
  if (isStory) return STORY;
  if (isFeatured) return FEATURED;
  return scenario.off.length > 0 ? RULE_OFF : 1;
}

export function protocolEntries(
  plugin: ProtocolPlugin,
  language: Language,
  subject?: SubjectDescription,
): readonly Entry[] {
  const { protocol, scenarios, rules } = plugin;
  const strings = plugin.strings[language];
  const featured = [scenarios[0]!.id, subject?.picture, ...(subject?.guarantees ?? []), ...(subject?.limits ?? [])];
  const context = subject?.strings[language].aliases.join(' ') ?? '';
  const listed = scenarios.filter(({ unlisted }) => !unlisted);
  return [
    ...listed.map((preset) => {
      const { title, watch } = strings.scenarios[preset.id] ?? { title: preset.id, watch: '' };
      return createEntry(language, 'scenario', `${protocol.name}/${preset.id}`, {
        title,
        description: watch,
        keywords: [preset.id],
        place: strings.name,
        subject: protocol.name,
        context,
        weight: weightOf(preset, featured.includes(preset.id)),
        opens: (lab) => void beginScenario(lab, plugin, preset),
      });
    }),
    ...experimentEntries(plugin, language),
    ...rules.map(({ id }) => itemEntry(plugin, language, 'rule', id, strings.rules[id])),
    ...propertyEntries(plugin, language),
    ...offeredSettings(protocol.settings).map(({ key }) =>
      itemEntry(plugin, language, 'setting', key, strings.settings[key]),
    ),
  ];
}

function experimentEntries({ protocol, measurable }: ProtocolPlugin, language: Language): readonly Entry[] {
  const page = loadPageOf(protocol.name);
  return (measurable?.experiments ?? []).map(({ id }) => {
    const { title, watch } = measurable!.titles[language][id]!;
    return createEntry(language, 'tool', `${page}/${id}`, {
      title,
      description: watch,
      place: (page === 'load' ? loadRouteStrings : storeRouteStrings)[language].title,
      subject: protocol.name,
      weight: EXPERIMENT,
      opens: addressOfLoadTest(protocol.name, `experiment=${id}`),
    });
  });
}

export function propertyEntries(plugin: ProtocolPlugin, language: Language): readonly Entry[] {
  const { properties } = plugin.strings[language];
  return plugin.properties.map(({ name }) => itemEntry(plugin, language, 'property', name, properties[name]));
}

function itemEntry(
  plugin: ProtocolPlugin,
  language: Language,
  kind: 'rule' | 'property' | 'setting',
  id: string,
  texts: { readonly title: string; readonly text: string } | undefined,
): Entry {
  return createEntry(language, kind, `${plugin.protocol.name}/${id}`, {
    title: texts?.title ?? id,
    description: texts?.text ?? '',
    keywords: [id],
    place: plugin.strings[language].name,
    subject: plugin.protocol.name,
    opens: (lab) => void showItem(lab, plugin, { kind: kind === 'property' ? 'law' : kind, id }),
  });
}
