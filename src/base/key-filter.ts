import type { KeyTable } from './key-table.ts';
import { differingKeys } from './key-table-diff.ts';

/**
 * Finds the keys of some tables that pass a test. It remembers its last result, and tests only the keys whose values have
 * changed since then. Any tables may follow any others, but the test must depend only on the key and its values in them.
 */
export class KeyFilter {
  private tables: readonly KeyTable<unknown>[] = [];
  private readonly passed = new Set<string>();

  /** The keys are in no particular order, and the next call changes the set. A key that is in no table must fail. */
  filter(tables: readonly KeyTable<unknown>[], test: (key: string) => boolean): ReadonlySet<string> {
    for (let index = 0; index < Math.max(tables.length, this.tables.length); index++)
      for (const key of differingKeys(this.tables[index], tables[index])) {
        if (test(key)) this.passed.add(key);
        else this.passed.delete(key);
      }
    this.tables = tables;
    return this.passed;
  }
}
