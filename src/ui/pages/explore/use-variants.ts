import { joinPhrases, withLabel } from '#base/prose.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { variantSetup } from '#model/search-setups.ts';
import { valueText } from '#ui/shared/format/value-text.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { exploreStrings } from './strings/en.ts';

/** A protocol's other searches. Each is labelled with the settings that set it apart, or else with its bounds. */
export function useVariants(plugin: ProtocolPlugin): readonly (readonly [name: string, label: string])[] {
  const strings = useStrings(exploreStrings);
  const own = useLabState(({ language }) => plugin.strings[language]);
  return (plugin.search.variants ?? []).map(({ name, config }) => {
    const settings = Object.entries(config).map(([key, value]) =>
      withLabel(own.settings[key]!.title, valueText(own, String(value))),
    );
    if (settings.length > 0) return [name, joinPhrases(settings)];
    const { scenario, bounds } = variantSetup(plugin.search, name);
    return [name, strings.within(scenario.servers.length, bounds, own.searchEpoch ?? own.epoch)];
  });
}
