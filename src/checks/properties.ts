/** Every property, checked at every moment: a fold, so that any moment of any branch can be checked from the one before it. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Property } from '#model/property.ts';
import type { Guarantee } from '#model/spec.ts';
import type { Params } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';

/** Where a property was first violated (or, for a `sometimes` property, first seen), with the terms that the string table puts into words. */
export interface Verdict {
  readonly property: string;
  readonly seq: number;
  readonly params: Params;
}

/** What stands where a property does: a promise to clients (`ProtocolPlugin.guarantee`) is broken. What else is promised is a property. */
export const PROMISES = { linearizable: 'linearizability', sequential: 'sequential-consistency' } as const satisfies {
  readonly [promise in Exclude<Guarantee, 'convergent'>]: string;
};

/** Promises that are checked by what clients saw. */
export type HistoryPromise = keyof typeof PROMISES;

/** What is known once a moment has been checked. Shared with the moment before it where nothing changed. */
export interface CheckState {
  readonly observed: unknown;
  readonly violated: readonly Verdict[];
  readonly sighted: readonly Verdict[];
  readonly asked: Asked;
}

/** The properties that are still asked: neither broken nor, if they need only be seen once, seen. */
interface Asked {
  readonly all: readonly Property[];
  /** Those that wait for something to be observed, and whether it is. */
  readonly waiting: readonly Property[];
  readonly ready: readonly boolean[];
  /** Whom a moment concerns, by what happened in it. */
  readonly of: { readonly [change in ChangeKind]: readonly Property[] };
}

export function initialCheckState(plugin: ProtocolPlugin, scenario: Scenario): CheckState {
  const observed = plugin.observer.initial(scenario);
  return { observed, violated: [], sighted: [], asked: askedOf(plugin.properties, observed) };
}

/** Checks `moment`, given the state after the previous one. A violated property stays violated and is not checked again. */
export function checkMoment(plugin: ProtocolPlugin, before: CheckState, moment: Moment, was: World): CheckState {
  const observed = plugin.observer.observe(before.observed, moment, was);
  let { violated, sighted, asked } = before;
  if (observed !== before.observed) asked = stillAsked(asked, observed);
  for (const property of asked.of[changeKind(moment, was)]) {
    const params = property.check(moment, was, observed);
    if (params === null) continue;
    const verdict: Verdict = { property: property.name, seq: moment.world.seq, params };
    if (property.kind === 'always') violated = [...violated, verdict];
    else sighted = [...sighted, verdict];
    asked = askedOf(
      asked.all.filter((other) => other !== property),
      observed,
    );
  }
  return observed === before.observed && asked === before.asked ? before : { observed, violated, sighted, asked };
}

/** Sorted beforehand, not at every moment: most moments concern few properties. */
function askedOf(all: readonly Property[], observed: unknown): Asked {
  const ready = all.filter((property) => property.waits?.(observed) !== false);
  const affected = (change: ChangeKind) => ready.filter((property) => isAffected(property, change));
  const waiting = all.filter((property) => property.waits !== undefined);
  return {
    all,
    waiting,
    ready: waiting.map((property) => ready.includes(property)),
    of: { facts: ready, disks: affected('disks'), states: affected('states'), moments: affected('moments') },
  };
}

/** The same, once something else is observed. */
function stillAsked(asked: Asked, observed: unknown): Asked {
  for (let i = 0; i < asked.waiting.length; i++)
    if (asked.waiting[i]!.waits!(observed) !== asked.ready[i]) return askedOf(asked.all, observed);
  return asked;
}

/** Whether a property had something to check in this moment, so that finding no violation means that it holds. */
export function hasCase(property: Property, moment: Moment, was: World, observed: unknown): boolean {
  if (property.appliesTo !== undefined) return property.appliesTo(moment, was, observed);
  const change = changeKind(moment, was);
  return change !== 'moments' && isAffected(property, change);
}

/** Properties that must hold and have had nothing to check so far, given those before the moment. */
export function propertiesWithoutCase(
  properties: readonly Property[],
  moment: Moment,
  was: World,
  observed: unknown,
): readonly Property[] {
  const left = properties.filter((property) => !hasCase(property, moment, was, observed));
  return left.length === properties.length ? properties : left;
}

/** What happened at most; properties that look at less are not asked. */
export type ChangeKind = NonNullable<Property['of']>;

export function changeKind({ effects, node, world }: Moment, was: World): ChangeKind {
  for (const effect of effects) if (effect.type === 'fact') return 'facts';
  const before = node === null ? undefined : was.nodes[node];
  const after = node === null ? undefined : world.nodes[node];
  if (before === after || before === undefined || after === undefined) return 'moments';
  if (before.durable !== after.durable || before.unsynced !== after.unsynced) return 'disks';
  return before.state !== after.state ? 'states' : 'moments';
}

/** False: nothing happened on which this property could change its mind. */
export function isAffected({ of }: Property, news: ChangeKind): boolean {
  switch (of) {
    case 'facts':
      return news === 'facts';
    case 'disks':
      return news === 'facts' || news === 'disks';
    case 'states':
      return news !== 'moments';
    default:
      return true;
  }
}
