// Reads from a test runner's JSON report how long the tests of each file took.
import { relative } from 'node:path';
import { root } from './dependencies.mjs';

/** @typedef {{ file: string, ms: number }} FileTime */
/**
 * A file or a `describe` block in Playwright's report.
 * @typedef {object} Suite
 * @property {string} file
 * @property {{ tests: { results: { duration: number }[] }[] }[]} specs
 * @property {Suite[]} [suites]
 */

const MAX_FILES = 10;

/** @param {number[]} numbers */
const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

/** @param {import('./tiers.mjs').Report} report @returns {FileTime[]} */
export function readVitestTimes({ testResults }) {
  return testResults.map(({ name, assertionResults }) => ({
    file: relative(root, name),
    ms: sum(assertionResults.map(({ duration }) => duration ?? 0)),
  }));
}

/** @param {{ suites: Suite[] }} report @returns {FileTime[]} */
export function readPlaywrightTimes({ suites }) {
  return suites.map((suite) => ({ file: `e2e/${suite.file}`, ms: sum(listDurations(suite)) }));
}

/** @param {Suite} suite @returns {number[]} */
function listDurations({ specs, suites = [] }) {
  const results = specs.flatMap(({ tests }) => tests).flatMap((test) => test.results);
  return [...results.map(({ duration }) => duration), ...suites.flatMap(listDurations)];
}

/** @param {FileTime[]} times @returns {string[]} one line for each of the most expensive files */
export function formatSlowestFiles(times) {
  return times
    .toSorted((a, b) => b.ms - a.ms)
    .slice(0, MAX_FILES)
    .map(({ file, ms }) => `${(ms / 1000).toFixed(1).padStart(11)} s  ${file}`);
}
