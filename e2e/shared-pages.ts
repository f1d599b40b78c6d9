/** Declares a table of cases that share pages, because loading a page often costs more than checking a case. */
import { test, type Lab } from './lab.ts';

/** Small enough for a long table to use both workers, and for a failure to be quick to repeat. */
const CASES_PER_PAGE = 6;
const TIMEOUT_PER_CASE_MS = 30_000;

interface Table<Case> {
  readonly cases: readonly Case[];
  /** Runs once for each page. */
  prepare(lab: Lab): Promise<void>;
  /** Must not depend on the cases before it, which differ between the sample and the full run. */
  check(lab: Lab, one: Case): Promise<void>;
}

export function testOnSharedPages<Case extends { readonly name: string }>(title: string, table: Table<Case>): void {
  for (let first = 0; first < table.cases.length; first += CASES_PER_PAGE) {
    const cases = table.cases.slice(first, first + CASES_PER_PAGE);
    test(`${title}: ${cases.map(({ name }) => name).join(', ')}`, async ({ lab }) => {
      test.setTimeout((cases.length + 1) * TIMEOUT_PER_CASE_MS);
      await table.prepare(lab);
      for (const one of cases) await test.step(one.name, () => table.check(lab, one));
    });
  }
}
