/** Describes the outcome of a run, for the page, the command line and the library. */
import { propertyTitle, violationText } from '#app/plugins/property-strings.ts';
import { joinSentences } from '#base/prose.ts';
import { PROMISES } from '#checks/properties.ts';
import { DURABILITY, worstResult, worstState, type PropertyResult } from '#checks/property-states.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Exemption, PropertyState } from '#model/property.ts';
import { outcomeStrings } from './strings/en.ts';

export interface RunOutcome {
  /** The worst state of any property. */
  readonly state: PropertyState;
  /** What happened: 'c1 and c2 both held x. Redis does not guarantee a single holder after a failover.' */
  readonly text: string;
  /** The result that `text` is about; null if nothing failed or is undecided. */
  readonly worst: PropertyResult | null;
  readonly results: readonly PropertyResult[];
}

export function describeOutcome(
  plugin: ProtocolPlugin,
  language: Language,
  results: readonly PropertyResult[],
): RunOutcome {
  const worst = worstResult(plugin.properties, results);
  const text =
    worst === null
      ? outcomeStrings[language].holding(results.filter(({ state }) => state === 'holds').length)
      : headline(plugin, language, worst);
  return { state: worstState(results), text, worst, results };
}

function headline(plugin: ProtocolPlugin, language: Language, result: PropertyResult): string {
  const strings = outcomeStrings[language];
  const { name, state } = result;
  const title = propertyTitle(plugin, language, name);
  if (state === 'not-checked') return strings.undecided(title);
  if (state === 'violated') {
    const violation = strings.violated(title, failureText(plugin, language, result)!);
    const reason = reasonText(plugin, language, result);
    return reason === null ? violation : joinSentences([violation, reason]);
  }
  const what = failureStrings(plugin, language, name)?.what ?? strings.failed(title);
  const said = typeof what === 'string' ? what : what(result.failure?.params ?? {});
  return joinSentences([said, notGuaranteedText(plugin, language, name, result.exemption!, true)]);
}

/** A failure as a round tells it, with the nodes involved. How sure the lab is of the fault is left to the Checks drawer. */
export function narrateFailure(plugin: ProtocolPlugin, language: Language, result: PropertyResult): string {
  const { name, exemption } = result;
  if (exemption === null) return headline(plugin, language, result);
  const { presumed: _, ...fault } = exemption;
  if (name === PROMISES.linearizable || typeof failureStrings(plugin, language, name)?.what === 'function')
    return headline(plugin, language, { ...result, exemption: fault });
  return joinSentences([failureText(plugin, language, result)!, notGuaranteedText(plugin, language, name, fault)]);
}

function failureStrings(plugin: ProtocolPlugin, language: Language, name: string) {
  return plugin.strings[language].failures?.[name] ?? outcomeStrings[language].failures[name];
}

/** What went wrong, with the nodes and values involved; null if the property has not failed. */
export function failureText(plugin: ProtocolPlugin, language: Language, { failure }: PropertyResult): string | null {
  if (failure === null) return null;
  if (failure.property === DURABILITY) return outcomeStrings[language].lostWrite(String(failure.params['op']));
  const { property, params, expiredAt } = failure;
  const text = violationText(plugin, language, property, params);
  return expiredAt === undefined ? text : joinSentences([outcomeStrings[language].expired(expiredAt), text]);
}

/** Why a property is not guaranteed, not applicable or not checked, or the fault that its violation may depend on; else null. */
export function reasonText(
  plugin: ProtocolPlugin,
  language: Language,
  { name, state, failure, exemption, unchecked }: PropertyResult,
): string | null {
  const strings = outcomeStrings[language];
  if (unchecked !== null) {
    if (exemption !== null) return strings.unmetPremise(conditionText(plugin, language, exemption));
    const hasDeadline = plugin.properties.find((property) => property.name === name)?.meetsDeadline !== undefined;
    return unchecked === 'no-case' && hasDeadline ? strings.awaited : strings.unchecked[unchecked];
  }
  const suspect = failure?.suspect;
  if (suspect !== undefined)
    return strings.suspected(conditionText(plugin, language, suspect), ruleTitles(plugin, language, suspect));
  if (exemption === null) return null;
  if (state === 'not-applicable') return strings.notApplicable(conditionText(plugin, language, exemption));
  return notGuaranteedText(plugin, language, name, exemption);
}

/** 'Redis does not guarantee a single holder after a failover.' `isAfterHeadline`: see `ProtocolStrings.failures`. */
export function notGuaranteedText(
  plugin: ProtocolPlugin,
  language: Language,
  property: string,
  exemption: Exemption,
  isAfterHeadline = false,
): string {
  const strings = outcomeStrings[language];
  const own = plugin.strings[language];
  const system = own.system ?? own.name;
  if (exemption.kind === 'sequential' || exemption.kind === 'convergent') return strings.only[exemption.kind](system);
  const { guarantee = null, short = guarantee } = failureStrings(plugin, language, property) ?? {};
  const rules = ruleTitles(plugin, language, exemption);
  return joinSentences([
    strings.notGuaranteed(system, isAfterHeadline ? short : guarantee, conditionText(plugin, language, exemption)),
    ...(exemption.presumed === true ? [strings.presumed] : []),
    ...(rules.length > 0 ? [strings.alsoOff(rules)] : []),
  ]);
}

function ruleTitles(plugin: ProtocolPlugin, language: Language, { rules = [] }: Exemption): readonly string[] {
  return rules.map((id) => plugin.strings[language].rules[id]?.title ?? id);
}

/** The fault or setting as the end of a sentence: 'after a failover'. */
export function conditionText(
  plugin: ProtocolPlugin,
  language: Language,
  { kind, node }: Pick<Exemption, 'kind' | 'node'>,
): string {
  const { conditions } = outcomeStrings[language];
  return (plugin.strings[language].conditions?.[kind] ?? conditions[kind] ?? conditions['settings']!)(node);
}
