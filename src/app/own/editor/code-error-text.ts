/**
 * Translates the lab's own messages about a user's code. A server's error is part of the run, and a run must be the same
 * in every language, so these messages are created in English and recognised here.
 */
import { codeErrorStrings } from '#hosts/own/strings/en-code-errors.ts';
import type { Language } from '#model/language.ts';
import { splitCodeError } from '#model/own-name.ts';

type Text = string | ((...params: never[]) => string);
type Texts = { readonly [key: string]: Text };

/** The path of a field and what is wrong with it, as in `scenarios['A crash'].plan is missing`. */
const AT_FIELD = /^((?:[\w.]|\['.*?'\])+) (.+)$/;

/** Any other message, such as one from JavaScript or from the user's own `throw`, is returned as it is. */
export function translateCodeError(message: string, language: Language): string {
  const [english, strings] = [codeErrorStrings.en, codeErrorStrings[language]];
  const { reason, line, column } = splitCodeError(message);
  if (line !== null) {
    const text = translateCodeError(reason, language);
    return column === null ? strings.withLine(text, line) : strings.withColumn(text, line, column);
  }
  const [, path = '', rest = ''] = AT_FIELD.exec(message) ?? [];
  const problem = translate(rest, english.fields, strings.fields);
  if (problem !== null) return strings.at(path, problem);
  return (
    translate(message, english.descriptions, strings.descriptions) ??
    translate(message, english.mistakes, strings.mistakes) ??
    message
  );
}

function translate(message: string, english: Texts, translated: Texts): string | null {
  for (const [key, text] of Object.entries(english)) {
    const params = patternOf(text).exec(message)?.slice(1);
    if (params !== undefined) return render(translated[key]!, params);
  }
  return null;
}

function render(text: Text, params: readonly string[]): string {
  return typeof text === 'string' ? text : text(...(params as never[]));
}

/** Matches the text with any parameters. One at the start is a path, so that it does not match a user's own sentence. */
function patternOf(text: Text): RegExp {
  const sample = render(text, typeof text === 'string' ? [] : Array.from({ length: text.length }, () => '\0'));
  const escaped = sample.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  const source = escaped.split('\0').join('(.+?)');
  return new RegExp(`^${source.replace(/^\(\.\+\?\)/, '(\\S+)')}$`);
}
