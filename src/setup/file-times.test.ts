import { expect, test } from 'vitest';
import { formatSlowestFiles, readPlaywrightTimes } from './file-times.mjs';

test('the time of a spec file includes its describe blocks', () => {
  const suite = (duration: number) => ({ file: 'a.spec.ts', specs: [{ tests: [{ results: [{ duration }] }] }] });
  const suites = [{ ...suite(1), suites: [{ ...suite(20), suites: [suite(300)] }] }];
  expect(readPlaywrightTimes({ suites })).toEqual([{ file: 'e2e/a.spec.ts', ms: 321 }]);
});

test('the ten most expensive files are listed, slowest first', () => {
  const times = Array.from({ length: 12 }, (_, index) => ({ file: `file-${index}`, ms: index * 1500 }));
  const lines = formatSlowestFiles(times).map((line) => line.trim());
  expect([lines.length, lines[0], lines.at(-1)]).toEqual([10, '16.5 s  file-11', '3.0 s  file-2']);
});
