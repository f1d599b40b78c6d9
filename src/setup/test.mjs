// `npm test`: sets up everything it needs, then the gates, the build, the unit tests and the browser tests.
// Runs on after a failure, so that one run tells everything; the last line is always `N passed, N failed`.
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBrowser } from './browser.mjs';
import { build } from './build.mjs';
import { ensureDependencies, root } from './dependencies.mjs';
import { gates } from './gates.mjs';
import { tool, toolInBackground } from './tool.mjs';

const reports = join(root, 'node_modules/.cache/reports');
const tally = { passed: 0, failed: 0 };
/** @type {string[]} */
const failures = [];

try {
  ensureDependencies();
  process.env['CHROMIUM_PATH'] = ensureBrowser();
  await run();
} catch (error) {
  gate(error instanceof Error ? error.message : String(error), false);
}
if (failures.length > 0) console.log(`\nFAILED: ${failures.join('; ')}`);
process.exitCode = tally.failed === 0 ? 0 : 1;
console.log(`${tally.passed} passed, ${tally.failed} failed`);

async function run() {
  rmSync(reports, { recursive: true, force: true });
  mkdirSync(reports, { recursive: true });
  // The unit tests in Chromium run one after the other and wait for frames: the gates and the build use what they leave.
  const [, [failed, built]] = await Promise.all([unitTests('browser', 'unit tests in Chromium'), gatesAndBuild()]);
  for (const name of failed) gate(name, false);
  await unitTests('unit', 'unit tests');
  gate('build', built);
  if (!built) return;
  const playwrightReport = join(reports, 'playwright.json');
  const playwright = await tool('playwright', ['test'], { PLAYWRIGHT_JSON_OUTPUT_FILE: playwrightReport });
  suite('browser tests', playwright, playwrightReport, ({ stats }) => [stats.expected, stats.unexpected + stats.flaky]);
}

/** @returns {Promise<[failed: string[], built: boolean]>} */
async function gatesAndBuild() {
  return [await gates(toolInBackground), await build(toolInBackground)];
}

/** @param {string} project of `vitest.config.ts` @param {string} name */
async function unitTests(project, name) {
  const report = join(reports, `vitest-${project}.json`);
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  const code = await tool('vitest', ['run', '--project', project, ...reporters]);
  suite(name, code, report, ({ numPassedTests, numFailedTests }) => [numPassedTests, numFailedTests]);
}

/** A step that is not made of tests counts only when it fails. @param {string} name @param {boolean} passed */
function gate(name, passed) {
  if (passed) return;
  failures.push(name);
  tally.failed += 1;
}

/**
 * Adds a runner's own count. A runner that fails without a failed test (a file that does not load) is one failure.
 * @param {string} name
 * @param {number | null} code
 * @param {string} report
 * @param {(report: any) => [passed: number, failed: number]} count
 */
function suite(name, code, report, count) {
  let [passed, failed] = [0, 0];
  try {
    [passed, failed] = count(JSON.parse(readFileSync(report, 'utf8')));
  } catch {
    console.error(`${name} left no report`);
  }
  tally.passed += passed;
  tally.failed += failed;
  if (failed > 0) failures.push(`${failed} of the ${name}`);
  else gate(name, code === 0 && passed > 0);
}
