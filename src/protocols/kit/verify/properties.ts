/**
 * How properties are written down: a table of questions under their names, from which everything else is derived.
 *
 *     const { always } = lawMakers<State, Message, Durable, Observed>();
 *     export const LAWS = { ElectionSafety: always('Raft §3.4', (moment) => …terms of the violation, or null…) };
 *     export type LawTerms = LawTermsOf<typeof LAWS>;
 */
import type { Property } from '#model/property.ts';
import type { Params } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';

type Of = NonNullable<Property['of']>;
type Check<S, M, D, G, T> = (moment: Moment<S, M, D>, was: World<S, M, D>, observed: G) => T | null;

/** A property whose name stands before it in its table. `T`: the terms of its violation. */
export interface PropertyEntry<S, M, D, G, T> extends Omit<Property<S, M, D, G>, 'name' | 'check'> {
  readonly check: Check<S, M, D, G, T>;
}

type AppliesTo<S, M, D, G> = NonNullable<PropertyEntry<S, M, D, G, Params>['appliesTo']>;

/** `of`: the moments of which it is asked, see `Property`; all of them if it is not said. */
export interface PropertyMaker<S, M, D, G> {
  <const T extends Params>(source: string, check: Check<S, M, D, G, T>): PropertyEntry<S, M, D, G, T>;
  <const T extends Params>(source: string, of: Of, check: Check<S, M, D, G, T>): PropertyEntry<S, M, D, G, T>;
}

/**
 * `always`: must hold at every moment; `timed`: the same, and says something of time; `converges`: the same, and checks the
 * promise that copies become equal; `sometimes`: should be seen in a run that is meant to show something.
 */
export function propertyMakers<S, M, D, G>() {
  const written = (nature: Pick<Property, 'kind' | 'timed' | 'promise'>) =>
    ((source: string, ...rest: readonly unknown[]) => ({
      ...nature,
      source,
      of: rest.length === 1 ? 'moments' : rest[0],
      check: rest.at(-1),
    })) as PropertyMaker<S, M, D, G>;
  return {
    always: written({ kind: 'always' }),
    timed: written({ kind: 'always', timed: true }),
    converges: written({ kind: 'always', timed: true, promise: 'convergent' }),
    sometimes: written({ kind: 'sometimes' }),
    /** A property that has something to check only in such moments. */
    where: <T>(
      appliesTo: AppliesTo<S, M, D, G>,
      property: PropertyEntry<S, M, D, G, T>,
    ): PropertyEntry<S, M, D, G, T> => ({
      ...property,
      appliesTo,
    }),
  };
}

/** The properties in the order of their table. */
export function propertiesFromTable<S, M, D, G, N extends string>(table: {
  readonly [name in N]: PropertyEntry<S, M, D, G, Params>;
}): readonly (Property<S, M, D, G> & { readonly name: N })[] {
  return Object.entries<PropertyEntry<S, M, D, G, Params>>(table).map(([name, property]) => ({
    name: name as N,
    ...property,
  }));
}

/** The terms of each property's violation by its name: what the words may say. */
export type PropertyParamsOf<L extends object> = {
  readonly [N in keyof L]: L[N] extends PropertyEntry<never, never, never, never, infer T> ? T : never;
};

/** The first answer that says something: most properties ask the same of several things. */
export function firstViolation<I, const T>(items: Iterable<I>, ask: (item: I) => T | null): T | null {
  for (const item of items) {
    const answer = ask(item);
    if (answer !== null) return answer;
  }
  return null;
}

const NONE: readonly never[] = [];

/** The terms of every claim of that name in a moment, in order. A loop, for properties run at every moment. */
export function claims<T extends Params = Params>({ effects }: Pick<Moment, 'effects'>, claim: string): readonly T[] {
  let found: T[] | null = null;
  for (const effect of effects) {
    if (effect.type === 'fact' && effect.fact.type === 'claims' && effect.fact.claim === claim)
      (found ??= []).push(effect.fact.with as T);
  }
  return found ?? NONE;
}

/** The epoch in which a server began to lead in this moment; null: none did. */
export function begunEpoch({ effects }: Pick<Moment, 'effects'>): number | null {
  for (const effect of effects) if (effect.type === 'fact' && effect.fact.type === 'leads') return effect.fact.epoch;
  return null;
}
