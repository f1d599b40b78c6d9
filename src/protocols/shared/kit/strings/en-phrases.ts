/** Parts of sentences that many string tables share. */
import { joinList } from '#base/english.ts';

/** `n1, n2 and n3`. */
export function list(items: readonly (string | number)[], none = 'nobody'): string {
  return items.length === 0 ? none : joinList(items);
}

/** Picks the verb form: plural for two or more items, otherwise singular. */
export const isOrAre = (items: readonly unknown[]) => (items.length > 1 ? 'are' : 'is');
export const hasOrHave = (items: readonly unknown[]) => (items.length > 1 ? 'have' : 'has');
