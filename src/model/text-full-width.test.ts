/** Plan lines as a Chinese input method types them. */
import { expect, test } from 'vitest';
import { parsePlan, printPlan } from './text.ts';

test.each([
  ['２s　partition n1，n2｜n3、n4', '2000ms partition n1,n2 | n3,n4'],
  ['1。5s crash n１， n2', '1500ms crash n1,n2'],
  ['1s cut n1》n2', '1000ms cut n1>n2'],
  ['1s crash leader：s1', '1000ms crash leader:s1'],
  ['1s loss １０％', '1000ms loss 10%'],
  ['1s request c1＞n2 put x １２，三', '1000ms request c1>n2 put x １２，三'],
  ['1s request c1 put 键 ；', '1000ms request c1 put 键 ；'],
])('"%s" is read as "%s"', (typed, plan) => {
  expect(printPlan(parsePlan(typed))).toBe(plan);
});

test('a full-width “off” is not taken for “on”', () => {
  expect(() => parsePlan('1s reorder ｏｆｆ')).toThrow('reorder off');
});
