/** Validates the library's input before it is used. */
import type * as v from 'valibot';
import { validated } from '#app/share/checked.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { explain } from '#app/share/strings/strings.ts';
import { nearestName } from '#base/nearest-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { TextError } from '#model/sentence.ts';
import { BadInput } from './bad-input.ts';
import { en } from './strings/en.ts';

/** The library always uses the same language, because programs read its output. */
export const LANGUAGE = FIXED_LANGUAGE;
export const strings = en;

export function badInputOf(loadError: LoadError): BadInput {
  const text = explain(loadError, LANGUAGE);
  if (loadError.kind === 'bad-setting' && loadError.setting.kind === 'choice' && typeof loadError.value === 'string')
    return new BadInput(withSuggestion(text, loadError.value, loadError.setting.options));
  return new BadInput('known' in loadError ? withSuggestion(text, loadError.name, loadError.known) : text);
}

/** Appends a "did you mean" suggestion to an error message about an unknown name, if a known name is similar. */
export function withSuggestion(text: string, name: string, known: readonly string[]): string {
  const meant = nearestName(name, known);
  return meant === null || known.length === 1 ? text : `${text}; ${strings.didYouMean(meant)}`;
}

/** Throws BadInput if `off` names a rule that the plugin does not have. */
export function knownRules({ rules }: ProtocolPlugin, off: readonly string[]): void {
  const known = rules.map(({ id }) => id);
  for (const name of off) if (!known.includes(name)) throw badInputOf({ kind: 'unknown-rule', name, known });
}

/** Throws the first load error, if there is one. */
export function throwFirstLoadError(loadErrors: readonly LoadError[]): void {
  const [loadError] = loadErrors;
  if (loadError !== undefined) throw badInputOf(loadError);
}

/**
 * Validates the options of the function `what`. JavaScript would otherwise ignore unknown options and coerce strings to
 * numbers.
 */
export function checkedOptions<T>(what: string, form: v.GenericSchema<unknown, T>, options: unknown): T {
  const read = validated(form, options, (value) => ({ value }));
  if ('value' in read) return read.value;
  throw new BadInput(`${what}: ${read.detail[LANGUAGE]}`);
}

/** Calls `read` and converts a parse error to BadInput. `where` names the file or option that the text came from. */
export function readText<T>(read: () => T, where?: string): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof TextError)) throw error;
    throw new BadInput(where === undefined ? error.said[LANGUAGE] : `${where}: ${error.said[LANGUAGE]}`);
  }
}
