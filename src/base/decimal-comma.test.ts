import { expect, test } from 'vitest';
import { withDecimalPoint, withoutThousands } from './decimal-comma.ts';

test('withDecimalPoint replaces a decimal comma', () => {
  expect(['0,5', ',5', '12,25 %', '0,125'].map(withDecimalPoint)).toEqual(['0.5', '.5', '12.25 %', '0.125']);
});

test('withDecimalPoint leaves thousands and lists alone', () => {
  const texts = ['1,000', '60,000ms', '1,000.5', '1,2,3', '1, 2', '0.5', ','];
  expect(texts.map(withDecimalPoint)).toEqual(texts);
});

test('withoutThousands removes only commas that separate thousands', () => {
  const texts = ['1,000', '12,345,678', '1,5', '0,125', '1,2,3'];
  expect(texts.map(withoutThousands)).toEqual(['1000', '12345678', '1,5', '0,125', '1,2,3']);
});
