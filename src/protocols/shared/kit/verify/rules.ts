/**
 * Helpers for declaring the rules that a scenario can switch off, each with its source and the properties that detect
 * its absence.
 */
import type { Rule } from '#model/property.ts';

/** `L` is the property names. `guards` lists the most significant property first. */
export type RuleTable<R extends string, L extends string> = {
  readonly [rule in R]: Pick<Rule, 'source' | 'since' | 'isEssential'> & {
    readonly guards: readonly L[];
    readonly risks?: readonly L[];
  };
};

/** An entry of the table: `guarded('PMS §2.2', 'Agreement', 'VotesSafe')`. */
export function guarded<const L extends string>(source: string, ...guards: readonly L[]) {
  return { source, guards };
}

/** Lists the rules in table order, which is also their order on screen. */
export function rulesIn<R extends string>(table: RuleTable<R, string>): readonly (Rule & { readonly id: R })[] {
  return (Object.keys(table) as R[]).map((id) => ({ id, ...table[id] }));
}
