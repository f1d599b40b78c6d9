/**
 * Up to format 14, the words after a complete action were ignored, a role always meant its first node, and `write`, `read`
 * and `propose` always used the first client. Stored links and recordings keep that reading.
 */
import { printPlan } from '#model/text.ts';
import type { Planned } from '#model/trace.ts';
import type { LoadError } from './strings/load-error.ts';

export const FIRST_STRICT_FORMAT = 15;

interface Reading {
  readonly plan: readonly Planned[];
  readonly loadErrors: readonly LoadError[];
}

/** Returns a text that means today what `text` meant then. That is `text` itself if both agree, or if it never ran. */
export function readOldPlan(text: string, old: Reading, now: Reading): string {
  const isRefused = ({ loadErrors }: Reading): boolean => loadErrors.some(({ kind }) => kind === 'bad-plan');
  const isSame = !isRefused(now) && printPlan(now.plan) === printPlan(old.plan);
  return isSame || isRefused(old) ? text : printPlan(old.plan);
}
