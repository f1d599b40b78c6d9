import { expect, test } from 'vitest';
import { filterWords } from './filter-words.ts';

test.each([
  ['  Vote once, n1 ', ['vote', 'once,', 'n1']],
  ['Raft投票', ['raft', '投票']],
  ['任期3的Ｌｅａｄｅｒ？', ['任期', '3', '的', 'leader']],
  ['read\u3000４、ｐ７', ['read', '4', 'p7']],
  ['', []],
])('the words of “%s”', (query, words) => {
  expect(filterWords(query)).toEqual(words);
});
