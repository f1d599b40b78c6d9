/** Which properties a search tries, and the words for what it found broken: a plugin's own property, or one that all share. */
import { appStrings } from '#app/strings/strings.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Property } from '#model/property.ts';
import type { Language } from '#model/language.ts';
import type { Params } from '#model/protocol.ts';
import type { SearchRequest } from './job.ts';

export function propertyTitle(plugin: ProtocolPlugin, language: Language, property: string): string {
  return plugin.strings[language].properties[property]?.title ?? common(language)[property]?.title ?? property;
}

/** In an exhaustive search time stands still, and nobody asks what takes how long. */
export function isTried({ timed }: Property, kind: SearchRequest['kind']): boolean {
  return kind === 'fuzz' || timed !== true;
}

/** What went wrong, as a sentence. */
export function violationText(plugin: ProtocolPlugin, language: Language, property: string, params: Params): string {
  return (
    plugin.strings[language].properties[property]?.violation(params) ??
    common(language)[property]?.violation ??
    JSON.stringify(params)
  );
}

function common(language: Language): {
  readonly [property: string]: { readonly title: string; readonly violation: string } | undefined;
} {
  return appStrings[language].commonProperties;
}
