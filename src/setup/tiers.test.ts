import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from './dependencies.mjs';
import {
  budgetNotice,
  countTests,
  filesOutsideTier,
  findUnreachableTests,
  shardArguments,
  type TestResult,
} from './tiers.mjs';

const QUICK_FILE = 'src/base/names.test.ts';
const SLOW_FILE = 'src/setup/runner.test.ts';

function report(path: string, ...tests: Partial<TestResult>[]) {
  const assertionResults = tests.map((fields) => ({ fullName: 'a test', status: 'passed', tags: [], ...fields }));
  return { testResults: [{ name: join(root, path), assertionResults }] };
}

test('tests of the other tier do not count as skipped', () => {
  const results = report(
    QUICK_FILE,
    {},
    { status: 'failed' },
    { status: 'skipped' },
    { status: 'skipped', tags: ['slow'] },
  );
  expect(countTests(results, 'quick')).toEqual({ passed: 1, failed: 1, skipped: 1 });
  expect(countTests(results, 'slow')).toEqual({ passed: 0, failed: 0, skipped: 1 });
  expect(countTests(results)).toEqual({ passed: 1, failed: 1, skipped: 2 });
});

test('every test file is imported by at least one tier', () => {
  const [notQuick, notSlow] = [filesOutsideTier('quick'), filesOutsideTier('slow')];
  expect(notQuick).toContain(SLOW_FILE);
  expect(notSlow).toContain(QUICK_FILE);
  expect(notQuick.filter((path) => notSlow.includes(path))).toEqual([]);
});

test('a slow test in a file that the slow tier does not import is reported', () => {
  expect(findUnreachableTests(report(QUICK_FILE, { tags: ['slow'] }))).toEqual([expect.stringContaining('names.test')]);
  expect(findUnreachableTests(report(SLOW_FILE, { tags: ['slow'] }))).toEqual([]);
});

test.each(['2', '0/4', '5/4', 'a/b', '1/4/2'])('the shard %s is refused', (shard) => {
  expect(() => shardArguments(shard)).toThrow('such as 2/4');
});

test('the notice names tests and files that are over budget', () => {
  const withinBudget = { duration: 900 };
  expect(budgetNotice(report(QUICK_FILE, withinBudget))).toEqual([]);
  expect(budgetNotice(report(QUICK_FILE, { duration: 1500 }))[1]).toMatch(/1\.5 s .*names\.test\.ts > a test$/);
  expect(budgetNotice(report(QUICK_FILE, ...Array(4).fill(withinBudget)))[1]).toMatch(/3\.6 s .*names\.test\.ts$/);
  expect(budgetNotice(report('src/cli/compatibility.test.ts', { duration: 9000 }))).toEqual([]);
});
