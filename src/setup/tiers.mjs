// Divides the unit tests into two tiers. A test is in the slow tier if it has the Vitest tag `slow`, and in the quick
// tier otherwise. Tags alone decide the tier; the lists of files only avoid importing files that have nothing to run.
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { root } from './dependencies.mjs';
import { listTestFiles } from './test-files.mjs';

/** @typedef {'quick' | 'slow'} Tier */
/** @typedef {{ fullName: string, status: string, tags: string[], duration?: number | null }} TestResult */
/** @typedef {{ testResults: { name: string, assertionResults: TestResult[] }[] }} Report Vitest's JSON report. */

const TEST_BUDGET_MS = 1000;
const FILE_BUDGET_MS = 3000;
const MAX_NOTICES = 5;
/** The first cases of frozen data and the test of outdated translations stay in the quick tier, however long they take. */
const ALWAYS_QUICK = /saved-runs|compatibility\.test|translations.project\.test/;

/** Helpers that declare slow tests are listed here. @param {Tier} tier @param {string} source of a test file */
function mayHaveTestsOf(tier, source) {
  if (tier === 'quick') return !/(\/\/|\*)\s*@module-tag\s+slow\b/.test(source);
  return /@module-tag\s+slow\b|'slow'|#testing\/(vitest\/sweep|subjects\/lock-service|checkers\/rule-proofs)\.ts/.test(
    source,
  );
}

/** The test files that a tier does not need to import, relative to the root. @param {Tier} tier */
export function filesOutsideTier(tier) {
  return listTestFiles('src').filter((path) => !mayHaveTestsOf(tier, readFileSync(join(root, path), 'utf8')));
}

/** The files with smoke tests. Playwright compiles every file that it is given, and some others import all protocols. */
export function smokeFiles() {
  return listTestFiles('e2e').filter((path) => readFileSync(join(root, path), 'utf8').includes('@smoke'));
}

/** The arguments that make Vitest or Playwright run part of a tier. @param {string | undefined} shard such as `2/4` */
export function shardArguments(shard) {
  if (!shard) return [];
  const [, index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? [];
  if (index < 1 || index > count)
    throw new Error(`LAB_SHARD must name a part and the number of parts, such as 2/4, but it is '${shard}'`);
  return [`--shard=${shard}`];
}

/**
 * Vitest reports the tests of the other tier as skipped, so they are left out of the counts.
 * @param {Report} report
 * @param {Tier} [tier] omitted if the run was not filtered
 */
export function countTests({ testResults }, tier) {
  const tests = testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ tags }) => tier === undefined || tags.includes('slow') === (tier === 'slow'));
  const count = (/** @type {string} */ wanted) => tests.filter(({ status }) => status === wanted).length;
  const [passed, failed] = [count('passed'), count('failed')];
  return { passed, failed, skipped: tests.length - passed - failed };
}

/**
 * Finds slow tests that would run in neither tier, because a helper added their tag and their file does not mention it.
 * @param {Report} report of the quick tier
 * @returns {string[]} one error message per file
 */
export function findUnreachableTests({ testResults }) {
  return testResults
    .filter(({ assertionResults }) => assertionResults.some(({ tags }) => tags.includes('slow')))
    .filter(({ name }) => !mayHaveTestsOf('slow', readFileSync(name, 'utf8')))
    .map(
      ({ name }) =>
        `${relative(root, name)} has slow tests that no tier runs: list their helper in src/setup/tiers.mjs.`,
    );
}

/**
 * Names the slowest tests and files that are over the budget of the quick tier. Times depend on the machine and its
 * load, so this never fails a run.
 * @param {Report} report of the quick tier
 * @returns {string[]} lines to print
 */
export function budgetNotice({ testResults }) {
  const overBudget = testResults
    .filter(({ name }) => !ALWAYS_QUICK.test(relative(root, name)))
    .flatMap(({ name, assertionResults }) => {
      const file = relative(root, name);
      const tests = assertionResults.map((test) => ({ label: `${file} > ${test.fullName}`, ms: test.duration ?? 0 }));
      const fileMs = tests.reduce((sum, { ms }) => sum + ms, 0);
      return fileMs > FILE_BUDGET_MS ? [{ label: file, ms: fileMs }] : tests.filter(({ ms }) => ms > TEST_BUDGET_MS);
    })
    .toSorted((a, b) => b.ms - a.ms);
  if (overBudget.length === 0) return [];
  return [
    `Notice: over the quick tier's budget of ${TEST_BUDGET_MS / 1000} s per test and ${FILE_BUDGET_MS / 1000} s per file (see src/testing/README.md):`,
    ...overBudget.slice(0, MAX_NOTICES).map(({ label, ms }) => `  ${(ms / 1000).toFixed(1)} s  ${label}`),
    ...(overBudget.length > MAX_NOTICES ? [`  and ${overBudget.length - MAX_NOTICES} more`] : []),
  ];
}
