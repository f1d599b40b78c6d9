import { reportFailure } from './failures.mjs';

// oxlint-disable-next-line import/no-default-export -- Playwright requires it.
export default class FailureReporter {
  /**
   * @param {import('@playwright/test/reporter').TestCase} test
   * @param {import('@playwright/test/reporter').TestResult} result
   */
  onTestEnd(test, { errors }) {
    if (test.outcome() === 'unexpected') reportFailure(test.titlePath().filter(Boolean).join(' > '), errors);
  }
}
