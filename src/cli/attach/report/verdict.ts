/** What came of a run of attached programs. */
import type { Branch } from '#app/branch.ts';

export interface RunVerdict {
  /** undecided: nothing was answered, or a limit was reached first. */
  readonly state: 'pass' | 'fail' | 'undecided';
  /** What broke first, and in which event. */
  readonly broken: { readonly law: string; readonly seq: number } | null;
  /** For people: the verdict, the operation that is wrong, where a lost value went, the figures. */
  readonly lines: readonly string[];
  /** The same for `--json`. */
  readonly document: object;
}

export async function verdictOf(branch: Branch): Promise<RunVerdict> {
  const [broken = null] = branch.judgements.at(-1)!.broken;
  const state = broken === null ? 'pass' : 'fail';
  return { state, broken, lines: [state], document: { state } };
}

/** For the moment in which something has just broken: the lines that say what. */
export function violationLines(branch: Branch, seq: number): readonly string[] {
  return branch.judgements[seq]!.broken.filter((broken) => broken.seq === seq).map(({ law }) => `FAIL ${law}`);
}
