/** Lists the user's own keys with their owners under each scheme. */
import { keysOf } from '#placement/lab/keys.ts';
import { MARK } from '#placement/lab/marks.ts';
import { rosterOf, type Plan } from '#placement/lab/plan.ts';
import type { PlacementStats } from '#placement/lab/stats.ts';

export interface KeyOwners {
  readonly name: string;
  /** One per scheme. `before` is null unless the latest change moved the key. */
  readonly owners: readonly { readonly before: string | null; readonly now: string }[];
}

const NO_OWNER = '–';

/** The keys that the first scheme moved come first, followed by those that only the second one moved. */
export function listKeyOwners(plan: Plan, schemes: readonly PlacementStats[]): readonly KeyOwners[] {
  const roster = rosterOf(plan);
  const keys = keysOf(plan.keys).names.map((name, key) => ({
    name,
    owners: schemes.map(({ owners, before, marks }) => ({
      before: marks?.[key] === MARK.moved ? (roster[before![key]!] ?? NO_OWNER) : null,
      now: roster[owners[key]!] ?? NO_OWNER,
    })),
  }));
  const rankOf = ({ owners }: KeyOwners): number => {
    const first = owners.findIndex(({ before }) => before !== null);
    return first < 0 ? owners.length : first;
  };
  return keys.toSorted((a, b) => rankOf(a) - rankOf(b));
}
