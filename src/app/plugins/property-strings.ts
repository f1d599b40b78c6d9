/** The titles and violation messages of plugin-specific and shared properties. */
import { appStrings } from '#app/strings/en.ts';
import { AUDIT, type AuditFailure } from '#checks/audit-requests.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import type { Params } from '#model/protocol.ts';

export function propertyTitle(plugin: ProtocolPlugin, language: Language, property: string): string {
  if (isAudit(plugin, language, property)) return appStrings[language].audit.title;
  return plugin.strings[language].properties[property]?.title ?? common(language)[property]?.title ?? property;
}

/** What went wrong, as a sentence. */
export function violationText(plugin: ProtocolPlugin, language: Language, property: string, params: Params): string {
  if (isAudit(plugin, language, property)) return appStrings[language].audit.violation(params as AuditFailure);
  return (
    plugin.strings[language].properties[property]?.violation(params) ??
    common(language)[property]?.violation ??
    JSON.stringify(params)
  );
}

/** A user's protocol may have a property of the same name. */
function isAudit({ strings }: ProtocolPlugin, language: Language, property: string): boolean {
  return property === AUDIT && strings[language].properties[AUDIT] === undefined;
}

function common(language: Language): {
  readonly [property: string]: { readonly title: string; readonly violation: string } | undefined;
} {
  return appStrings[language].commonProperties;
}
