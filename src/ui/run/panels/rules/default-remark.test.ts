import { expect, test } from 'vitest';
import '#testing/languages/languages.ts';
import { CHINESE } from '#translations/zh-Hans/zh-text.ts';
import { defaultRemark } from './default-remark.ts';

const strings = { values: { 'read-index': 'ReadIndex' } };

test.each([
  [true, ' (default on)', '（默认开启）'],
  [false, ' (default off)', '（默认关闭）'],
  [150, ' (default 150)', '（默认 150）'],
  ['read-index', ' (default ReadIndex)', '（默认 ReadIndex）'],
  ['', ' (empty by default)', '（默认为空）'],
])('a default of %j is named in the reader’s language', (value, english, chinese) => {
  expect(defaultRemark(value, strings, 'en')).toBe(english);
  expect(defaultRemark(value, strings, CHINESE)).toBe(chinese);
});
