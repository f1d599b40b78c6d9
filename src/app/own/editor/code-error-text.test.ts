import { expect, test } from 'vitest';
import { codeErrorStrings } from '#hosts/own/strings/en-code-errors.ts';
import type { Language } from '#model/language.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { translateCodeError } from './code-error-text.ts';

type Text = string | ((...params: never[]) => string);

const render = (text: Text): string => (typeof text === 'string' ? text : text(...(['p1', 'p2'] as never[])));

/** Every message, with the same parameters in each language. */
function messagesIn(language: Language): readonly string[] {
  const { mistakes, descriptions, fields, at, withLine } = codeErrorStrings[language];
  return [
    ...Object.values<Text>(mistakes).map((text) => withLine(render(text), 12)),
    ...Object.values<Text>(descriptions).map(render),
    ...Object.values<Text>(fields).map((text) => at("scenarios['A crash'].plan", render(text))),
  ];
}

test.each(LANGUAGES)('every message about a user’s code is recognised, with its parameters, in %s', (language) => {
  expect(messagesIn('en').map((message) => translateCodeError(message, language))).toEqual(messagesIn(language));
});

test('the lab’s messages appear in Chinese, and the user’s own stay as they are', () => {
  const messages = ['There is no server n9 (line 7)', 'the log entry is missing', 'my vote must be an object', 'a bug'];
  expect(messages.map((message) => translateCodeError(message, 'zh-Hans' as Language))).toEqual([
    '没有节点 n9（第 7 行）',
    ...messages.slice(1),
  ]);
});
