/** What has gone wrong in a run so far. */
import { resultsAt } from '#app/narration/verdicts/outcome-at.ts';
import type { Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import type { OpId } from '#model/protocol.ts';

export interface Failures {
  readonly violated: readonly string[];
  /** Properties that failed without being guaranteed. */
  readonly excused: readonly string[];
  readonly operations: readonly OpId[];
}

export function failuresOf(branch: Branch): Failures {
  const seq = branch.moments.length - 1;
  const failed = resultsAt(branch, seq).filter(({ failure }) => failure !== null);
  return {
    violated: failed.filter(({ state }) => state === 'violated').map(({ name }) => name),
    excused: failed.filter(({ state }) => state !== 'violated').map(({ name }) => name),
    operations: items(branch.histories[seq]!.operations).flatMap(({ op, returned }) =>
      returned === null || returned.outcome === 'ok' ? [] : [op],
    ),
  };
}

export function hasFailures(branch: Branch): boolean {
  return Object.values(failuresOf(branch)).flat().length > 0;
}
