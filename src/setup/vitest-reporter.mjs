import { reportFailure } from './failures.mjs';

// oxlint-disable-next-line import/no-default-export -- Vitest requires it.
export default class FailureReporter {
  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    const result = test.result();
    if (result.state === 'failed') reportFailure(`${test.module.relativeModuleId} > ${test.fullName}`, result.errors);
  }

  /** Reports errors in imports and hooks, which belong to no test. @param {import('vitest/node').TestModule} file */
  onTestModuleEnd(file) {
    const errors = [file, ...file.children.allSuites()].flatMap((suite) => suite.errors());
    if (errors.length > 0) reportFailure(file.relativeModuleId, errors);
  }
}
