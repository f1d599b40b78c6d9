import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  countWords,
  firstSentence,
  joinClauses,
  joinPhrases,
  joinSentences,
  spaceAfter,
  withFullStop,
  withLabel,
  withoutFullStop,
  withRemark,
} from './prose.ts';

test('English texts are joined with spaces and half-width punctuation', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'N', ' ', '.', '”', ')', '→', '…') });
  await fc.assert(
    fc.property(fc.array(text), text, text, (texts, one, other) => {
      expect([joinSentences, joinPhrases, joinClauses].map((join) => join(texts))).toEqual(
        [' ', ', ', '; '].map((separator) => texts.join(separator)),
      );
      expect([withLabel(one, other), withRemark(one, other), withFullStop(one), countWords(one)]).toEqual([
        `${one}: ${other}`,
        `${one} (${other})`,
        `${one}.`,
        one.split(' ').length,
      ]);
    }),
  );
});

test('Chinese texts are joined with full-width punctuation and no spaces', () => {
  expect(joinSentences(['n1 超时。', '', 'n2 回答“是。”', 'Not translated.', '谁当选？'])).toBe(
    'n1 超时。n2 回答“是。”Not translated. 谁当选？',
  );
  expect(['提示：', 'Hint:', '打开此链接时出现问题'].map(spaceAfter)).toEqual(['', ' ', ' ']);
  expect(joinPhrases(['n3', 'Leader', '任期 2'])).toBe('n3，Leader，任期 2');
  expect(joinClauses(['n1 崩溃', 'n2 重启'])).toBe('n1 崩溃；n2 重启');
  expect(withLabel('延迟', '5 ms')).toBe('延迟：5 ms');
  expect(withRemark('Leader', '已暂停')).toBe('Leader（已暂停）');
  expect(withFullStop('条目来自任期 2')).toBe('条目来自任期 2。');
  expect(['已提交。', 'Committed.'].map(withoutFullStop)).toEqual(['已提交', 'Committed']);
});

test.each([
  ['It waits 1.5 s. n1 votes. Then it wins.', 'It waits 1.5 s. n1 votes.'],
  ['No full stop', 'No full stop'],
  ['它等待 1.5 s。n1 投票。', '它等待 1.5 s。'],
  ['它问“谁当选？”没有回复。', '它问“谁当选？”'],
])('the first sentence of %j', (text, first) => {
  expect(firstSentence(text)).toBe(first);
});

test('a Chinese sentence counts about as many words as its English original', () => {
  expect(countWords('n1 has votes from a majority, so it becomes the leader.')).toBe(11);
  expect(countWords('n1 获得了多数节点的投票，因此成为 Leader。')).toBe(11);
});
