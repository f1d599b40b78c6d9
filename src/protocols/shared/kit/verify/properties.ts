/**
 * Helpers for declaring properties as a table of named checks, from which everything else is derived. For example,
 * `const { always } = propertyMakers<State, Message, Durable, Observed>()` gives the entry `ElectionSafety:
 * always('Raft §3.4', (moment) => …violation parameters, or null…)`, and `PropertyParamsOf<typeof PROPERTIES>` gives
 * the parameter types.
 */
import { assert } from '#base/assert.ts';
import type { Property, ReplacedDisk } from '#model/property.ts';
import type { Params } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';

type Of = NonNullable<Property['of']>;
type Check<S, M, D, G, T> = (moment: Moment<S, M, D>, was: World<S, M, D>, observed: G) => T | null;

/** A property without its name, which is its key in the table. `T` is the type of its violation's parameters. */
export interface PropertyEntry<S, M, D, G, T> extends Omit<Property<S, M, D, G>, 'name' | 'check'> {
  readonly check: Check<S, M, D, G, T>;
}

type AppliesTo<S, M, D, G> = NonNullable<PropertyEntry<S, M, D, G, Params>['appliesTo']>;

/** `of` selects the events on which the property is checked (see `Property`). The default is all events. */
export interface PropertyMaker<S, M, D, G> {
  <const T extends Params>(source: string, check: Check<S, M, D, G, T>): PropertyEntry<S, M, D, G, T>;
  <const T extends Params>(source: string, of: Of, check: Check<S, M, D, G, T>): PropertyEntry<S, M, D, G, T>;
}

/**
 * `always` properties must hold after every event. `timed` ones must too, and depend on time. `converges` ones must
 * too, and check the guarantee that replicas converge. `sometimes` properties are goals that a useful run should reach.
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
    /** Marks a property as having something to check only in events that match `appliesTo`. */
    where: <T>(
      appliesTo: AppliesTo<S, M, D, G>,
      property: PropertyEntry<S, M, D, G, T>,
    ): PropertyEntry<S, M, D, G, T> => ({
      ...property,
      appliesTo,
    }),
    /** Says which replaced disks a failure does not depend on (see `Property.isBystander`). */
    withBystanders: <const T extends Params>(
      property: PropertyEntry<S, M, D, G, T>,
      isBystander: (disk: ReplacedDisk, params: T, observed: G, moment: Moment<S, M, D>) => boolean,
    ): PropertyEntry<S, M, D, G, T> => ({ ...property, isBystander }),
  };
}

/** Says when each property has had a real case, unless its entry does. A function is short for `{ appliesTo }`. */
export type Cases<S, M, D, G, N extends string = string> = { readonly [name in N]?: Case<S, M, D, G> };
type Case<S, M, D, G> =
  | AppliesTo<S, M, D, G>
  | Pick<Property<S, M, D, G>, 'appliesTo' | 'meetsDeadline' | 'unmetPremise'>;

/** The properties in the order of their table. */
export function propertiesFromTable<S, M, D, G, N extends string>(
  table: { readonly [name in N]: PropertyEntry<S, M, D, G, Params> },
  cases: NoInfer<Cases<S, M, D, G, N>> = {},
): readonly (Property<S, M, D, G> & { readonly name: N })[] {
  for (const name in cases) assert(name in table, `${name} has a case but is not a property`);
  return (Object.keys(table) as N[]).map((name) => {
    const entry: PropertyEntry<S, M, D, G, Params> = table[name];
    const own: Case<S, M, D, G> | undefined = cases[name];
    return { name, ...entry, ...(typeof own === 'function' ? { appliesTo: own } : own) };
  });
}

/** Maps each property name to the parameters of its violation, which its text can use. */
export type PropertyParamsOf<L extends object> = {
  readonly [N in keyof L]: L[N] extends PropertyEntry<never, never, never, never, infer T> ? T : never;
};

/** Returns the first non-null result of checking each item. */
export function firstViolation<I, const T>(items: Iterable<I>, ask: (item: I) => T | null): T | null {
  for (const item of items) {
    const answer = ask(item);
    if (answer !== null) return answer;
  }
  return null;
}

const NONE: readonly never[] = [];

/**
 * Returns the parameters of every claim with the given name in an event, in order. It uses a plain loop because it runs
 * on every event.
 */
export function claims<T extends Params = Params>({ effects }: Pick<Moment, 'effects'>, claim: string): readonly T[] {
  let found: T[] | null = null;
  for (const effect of effects) {
    if (effect.type === 'fact' && effect.fact.type === 'claims' && effect.fact.claim === claim)
      (found ??= []).push(effect.fact.with as T);
  }
  return found ?? NONE;
}

/** Whether the acting node sent a message of one of these types. */
export function hasSent<M extends { readonly type: string }>(
  { effects }: Pick<Moment<unknown, M>, 'effects'>,
  ...types: readonly M['type'][]
): boolean {
  return effects.some((effect) => effect.type === 'send' && types.includes(effect.message.type));
}

/** Returns the epoch in which a server became the leader in this event, or null if none did. */
export function begunEpoch({ effects }: Pick<Moment, 'effects'>): number | null {
  for (const effect of effects) if (effect.type === 'fact' && effect.fact.type === 'leads') return effect.fact.epoch;
  return null;
}
