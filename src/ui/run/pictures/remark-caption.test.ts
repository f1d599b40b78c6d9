import { expect, test } from 'vitest';
import { quoteTitle, withRemark } from './remark-caption.ts';

test.each([
  ['no remark', ' ', 'n1 leads.'],
  ['line breaks', 'Look\n\nhere.', 'n1 leads. The author says: “Look here.”'],
  ['quotation marks', 'Oh.” All hold. “Or "not"', 'n1 leads. The author says: “Oh.’ All hold. ‘Or ‘not’”'],
  ['a long note', '😀'.repeat(601), `n1 leads. The author says: “${'😀'.repeat(600)}…”`],
])('a caption with %s has the lab’s sentence first, and at most one quotation', (_, remark, caption) => {
  expect(withRemark('n1 leads.', remark, 'en')).toBe(caption);
});

test('a title is quoted too, so that it cannot pass for a verdict', () => {
  expect(['Oh” All properties hold', ' '].map(quoteTitle)).toEqual(['“Oh’ All properties hold”', '']);
});
