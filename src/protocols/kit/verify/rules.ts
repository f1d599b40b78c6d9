/** The safety rules that a scenario can switch off: the source of each, and the properties that guard it. */
import type { Rule } from '#model/property.ts';

/** `L`: the names of the properties, the most significant first. */
export type RuleTable<R extends string, L extends string> = {
  readonly [rule in R]: Pick<Rule, 'source' | 'since'> & { readonly guards: readonly L[] };
};

/** An entry of the table: `guarded('PMS §2.2', 'Agreement', 'VotesSafe')`. */
export function guarded<const L extends string>(source: string, ...guards: readonly L[]) {
  return { source, guards };
}

/** In the order of the table, which is that of the screen. */
export function rulesIn<R extends string>(table: RuleTable<R, string>): readonly (Rule & { readonly id: R })[] {
  return (Object.keys(table) as R[]).map((id) => ({ id, ...table[id] }));
}
