import { expect, test } from 'vitest';
import { canonical } from '#base/fingerprint.ts';
import { parseJson, printJson } from './json.ts';

test('integers of 64 bits stay distinct, and are written as they were read', () => {
  const texts = ['9007199254740992', '9007199254740993', '18446744073709551615', '-9223372036854775808'];
  expect(new Set(texts.map((text) => canonical(parseJson(text)))).size).toBe(texts.length);
  const body = `{"ids":[${texts.join()}],"small":9007199254740991}`;
  expect(printJson(parseJson(body))).toBe(body);
});

test('digits in strings, fractions and exponents are left alone', () => {
  const text = String.raw`["12345678901234567890","\"12345678901234567890",0.12345678901234567,12345678901234567e3]`;
  expect(parseJson(text)).toEqual(JSON.parse(text));
  const quoted = JSON.stringify('{"$integer":"1"}');
  expect(printJson(parseJson(quoted))).toBe(quoted);
});

test('what is no JSON, or is nested without end, is refused', () => {
  const nested = (depth: number) => '['.repeat(depth) + ']'.repeat(depth);
  expect(() => parseJson('{"id":12345678901234567890')).toThrow(SyntaxError);
  expect(() => parseJson(nested(5_000))).toThrow(SyntaxError);
  expect(printJson(parseJson(nested(200)))).toBe(nested(200));
});
