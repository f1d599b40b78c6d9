// The output of a test run: one line per stage, the full output of a stage that fails, and the totals as the last line.
import { formatSlowestFiles } from './file-times.mjs';

/** @typedef {{ passed: number, failed: number, skipped: number }} Counts */
/**
 * @typedef {object} Outcome
 * @property {boolean} ok
 * @property {string} stdout Printed only if the stage fails.
 * @property {string} stderr Always printed, so that warnings are not hidden.
 * @property {boolean} [skipped] The stage could not run, and counts as one skipped test. The note gives the reason.
 * @property {Counts} [counts] Present if the stage runs tests.
 * @property {import('./file-times.mjs').FileTime[]} [times] The most expensive files are listed below the stage's line.
 * @property {string} [note] Appended to the stage's line.
 */

/** @param {Counts} counts */
const formatCounts = ({ passed, failed, skipped }) => `${passed} passed, ${failed} failed, ${skipped} skipped`;

export class Summary {
  /** @type {Counts} */
  #totals = { passed: 0, failed: 0, skipped: 0 };
  /** @type {string[]} */
  #failedStages = [];
  /** @type {string[]} */
  #skippedStages = [];

  /**
   * Runs a stage and resolves to whether it passed. A stage that fails without a failed test counts as one failure.
   * @param {string} name
   * @param {() => Promise<Outcome>} run
   */
  async stage(name, run) {
    const startMs = performance.now();
    /** @type {Outcome} */
    let outcome;
    try {
      outcome = await run();
    } catch (error) {
      outcome = { ok: false, stdout: '', stderr: String(error) };
    }
    const { stdout, stderr, counts, note, skipped } = outcome;
    const ok = outcome.ok && (counts === undefined || (counts.failed === 0 && counts.passed > 0));
    const seconds = `${Math.round((performance.now() - startMs) / 1000)} s`;
    const status = skipped ? 'skip' : ok ? 'ok  ' : 'FAIL';
    const columns = [status, name.padEnd(20), seconds.padStart(5), counts && formatCounts(counts), note];
    console.log(columns.filter(Boolean).join('  '));
    for (const line of formatSlowestFiles(outcome.times ?? [])) console.log(line);
    for (const text of ok ? [stderr] : [stdout, stderr]) if (text.trim() !== '') console.log(text.trimEnd());
    this.#totals.passed += counts?.passed ?? 0;
    this.#totals.skipped += counts?.skipped ?? 0;
    if (skipped) {
      this.#totals.skipped += 1;
      this.#skippedStages.push(name);
    }
    if (!ok) {
      this.#totals.failed += Math.max(1, counts?.failed ?? 0);
      this.#failedStages.push(name);
    }
    return ok;
  }

  /** Prints the totals and sets the exit code. */
  finish() {
    if (this.#skippedStages.length > 0) console.log(`\nNOT RUN: ${this.#skippedStages.join('; ')}`);
    if (this.#failedStages.length > 0) console.log(`\nFAILED: ${this.#failedStages.join('; ')}`);
    console.log(formatCounts(this.#totals));
    process.exitCode = this.#failedStages.length === 0 ? 0 : 1;
  }
}
