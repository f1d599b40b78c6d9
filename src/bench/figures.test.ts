import { expect, test } from 'vitest';
import { figure, line, timing } from './figures.ts';

test('a ratio is marked as met or missed, and an absolute speed is not', () => {
  expect(line(figure('audit', 1.2, 'times', 1.5, 'at most'))).toMatch(/^ok /);
  expect(line(figure('audit', 2, 'times', 1.5, 'at most'))).toMatch(/^MISSED /);
  expect(line(timing('kernel', 40_000, 'events/s'))).toBe('info   kernel: 40,000 events/s');
});
