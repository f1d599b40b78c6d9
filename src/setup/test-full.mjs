// `npm run test:full` runs both tiers with every case of the lists that the other commands sample. Given files or
// folders, it runs only their tests.
import { findTestFiles } from './test-files.mjs';
import { browserUnitTests, buildIfStale, endToEndTests, setUp, staticChecks, unitTests } from './stages.mjs';
import { Summary } from './summary.mjs';

/** @param {string[]} paths @returns {import('./test-files.mjs').TestFiles | null} null for all tests */
function selectFiles(paths) {
  if (paths.length === 0) return null;
  try {
    if (process.env['LAB_SHARD']) throw new Error('LAB_SHARD divides the whole suite. Unset it, or give no path.');
    return findTestFiles(paths, process.env['INIT_CWD'] ?? process.cwd());
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    return process.exit(2);
  }
}

const files = selectFiles(process.argv.slice(2));
/** @param {keyof import('./test-files.mjs').TestFiles} kind */
const includes = (kind) => files === null || files[kind].length > 0;

process.env['LAB_CASES'] = 'all';
const summary = new Summary();
if (await summary.stage('set-up', setUp)) {
  const built = includes('endToEnd') && (await summary.stage('build', buildIfStale));
  if (files === null) await staticChecks(summary);
  if (includes('unit')) await summary.stage('unit tests', () => unitTests('both', files?.unit));
  if (includes('browser')) await summary.stage('browser unit tests', () => browserUnitTests(files?.browser));
  if (built) await summary.stage('end-to-end tests', () => endToEndTests('both', files?.endToEnd));
}
summary.finish();
