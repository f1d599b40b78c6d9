/** Says which values of settings were read as the nearest ones that the lab has. */
import type { Plain, Protocol } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import { nearestValue, unquote } from '#model/setting-value.ts';
import { tableSentence } from './strings/en-table.ts';

export function describeNearestValues(
  { settings }: Protocol,
  given: { readonly [key: string]: Plain } = {},
): readonly Sentence[] {
  return Object.entries(given).flatMap(([name, value]) => {
    const setting = settings.find(({ key, also }) => key === name || also?.includes(name));
    const nearest = setting && nearestValue(setting, value);
    return nearest === undefined ? [] : [tableSentence(['nearestValue', name, unquote(value), String(nearest)])];
  });
}
