/**
 * Chooses the cases of an expensive list that run in CI, for Vitest and Playwright alike. The choice depends only on
 * names, so it is the same for every commit and machine. With LAB_CASES=all, as in `npm run test:full`, all cases run.
 */
import { hashOfText } from '#base/prng.ts';

export interface Sampling<Case> {
  /** About one in this many cases runs. */
  readonly oneIn: number;
  /** Needed unless a case is a string or a number, has an `id` or a `name`, or is a row that begins with its name. */
  readonly name?: (one: Case) => string;
  /** The groups to which a case belongs, such as its subject and its kind of fault. Each keeps at least one case. */
  readonly groups?: (one: Case) => readonly string[];
  /** Selects cases that always run, such as those of a fixed bug. */
  readonly always?: (one: Case) => boolean;
}

/** `list` names the list, so that two tests of the same scenarios sample different ones. */
export function sample<Case>(list: string, cases: readonly Case[], sampling: Sampling<Case>): readonly Case[] {
  return runsAllCases() ? cases : chooseCases(list, cases, sampling);
}

/** For cases that are not declared as one list. Unlike `sample`, it does not guarantee that any of them runs. */
export function isInSample(list: string, name: string, oneIn: number): boolean {
  return runsAllCases() || rankOf(list, name) < 1 / oneIn;
}

function rankOf(list: string, name: string): number {
  return hashOfText(`${list}: ${name}`) / 2 ** 32;
}

export function runsAllCases(): boolean {
  const setting: unknown = typeof process === 'undefined' ? import.meta.env['LAB_CASES'] : process.env['LAB_CASES'];
  if (setting && setting !== 'all') throw new Error(`LAB_CASES must be 'all' or unset, but it is '${String(setting)}'`);
  return setting === 'all';
}

/**
 * A case runs if the hash of its name is low enough, or is the lowest in the list or in one of its groups. A new case
 * therefore never brings in another one, and displaces one only if that ran merely to represent their group.
 */
function chooseCases<Case>(
  list: string,
  cases: readonly Case[],
  { oneIn, name = defaultName, groups, always }: Sampling<Case>,
): readonly Case[] {
  const ranked = cases.map((one) => ({
    one,
    rank: rankOf(list, name(one)),
    memberOf: [list, ...(groups?.(one) ?? [])],
  }));
  const lowest = new Map<string, number>();
  for (const { rank, memberOf } of ranked)
    for (const group of memberOf) lowest.set(group, Math.min(rank, lowest.get(group) ?? 1));
  return ranked
    .filter(({ one, rank, memberOf }) => {
      const represents = memberOf.some((group) => lowest.get(group) === rank);
      return rank < 1 / oneIn || represents || always?.(one) === true;
    })
    .map(({ one }) => one);
}

const isLabel = (value: unknown): value is string | number => typeof value === 'string' || typeof value === 'number';

function defaultName(one: unknown): string {
  const { name, id } = Object(one) as { readonly name?: unknown; readonly id?: unknown };
  const labels = (Array.isArray(one) ? one.slice(0, 1) : [one, name, id]).filter(isLabel);
  if (labels.length === 0) throw new Error('These cases have no names. Give `sample` the option `name`.');
  return labels.join(' ');
}

/** Samples the combinations of two lists of names, and keeps every name of both lists. */
export function samplePairs<A extends string | number, B extends string | number>(
  list: string,
  firsts: readonly A[],
  seconds: readonly B[],
  oneIn: number,
): (first: A, second: B) => boolean {
  const pairs = firsts.flatMap((first) => seconds.map((second) => [first, second] as const));
  const chosen = sample(list, pairs, { oneIn, name: (pair) => pair.join(' '), groups: (pair) => pair.map(String) });
  return (first, second) => chosen.some(([a, b]) => a === first && b === second);
}
