/** Reads a typed or pasted list of server names. */
import { PLAN_LIMITS } from '#placement/lab/plan.ts';

export type NamesProblem = { readonly kind: 'tooMany' } | { readonly kind: 'twice' | 'tooLong'; readonly name: string };

export function readServerNames(text: string): {
  readonly names: readonly string[];
  readonly problem: NamesProblem | null;
} {
  const names = text.split(/[\s,;，；、]+/).filter((name) => name !== '');
  return { names, problem: findProblem(names) };
}

function findProblem(names: readonly string[]): NamesProblem | null {
  if (names.length > PLAN_LIMITS.members) return { kind: 'tooMany' };
  const long = names.find(({ length }) => length > PLAN_LIMITS.name);
  if (long !== undefined) return { kind: 'tooLong', name: long };
  const repeated = names.find((name, index) => names.indexOf(name) < index);
  return repeated === undefined ? null : { kind: 'twice', name: repeated };
}
