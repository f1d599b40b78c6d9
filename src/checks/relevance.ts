/** Decides which moments can affect a property, and which give it a real case. */
import type { Property } from '#model/property.ts';
import type { Moment, World } from '#model/world.ts';

/** The parts of a property that decide whether a moment is a case for it. */
export type CaseTest = Pick<Property, 'name'> & {
  readonly [part in 'meetsDeadline' | 'waits' | 'appliesTo' | 'unmetPremise']?: Property[part] | undefined;
};

/** Properties have many shapes, so reading these fields from them at every event would be slow. */
// oxlint-disable-next-line typescript/unbound-method -- No property uses `this`.
export function caseTestOf({ name, meetsDeadline, waits, appliesTo, unmetPremise }: Property): CaseTest {
  return { name, meetsDeadline, waits, appliesTo, unmetPremise };
}

/** Whether a property had something to check in this moment, so that finding no violation means that it holds. */
export function hasCase(property: CaseTest, moment: Moment, was: World, observed: unknown, before: unknown): boolean {
  const applies =
    property.meetsDeadline?.(moment, was, observed, before) ??
    (property.waits?.(observed) !== false && property.appliesTo?.(moment, was, observed) === true);
  return applies && property.unmetPremise?.(moment.world, observed) == null;
}

/** Filters `properties` down to those that had nothing to check in this moment either. */
export function propertiesWithoutCase(
  properties: readonly CaseTest[],
  moment: Moment,
  was: World,
  observed: unknown,
  before: unknown,
): readonly CaseTest[] {
  let left = properties;
  for (const property of properties)
    if (hasCase(property, moment, was, observed, before)) left = left.filter((other) => other !== property);
  return left;
}

/** The most significant kind of change in a moment. It determines which properties are checked. */
export type ChangeKind = NonNullable<Property['of']>;

export function changeKind({ effects, node, world }: Moment, was: World): ChangeKind {
  for (const effect of effects) if (effect.type === 'fact') return 'facts';
  const before = node === null ? undefined : was.nodes[node];
  const after = node === null ? undefined : world.nodes[node];
  if (before === after || before === undefined || after === undefined) return 'moments';
  if (before.durable !== after.durable || before.unsynced !== after.unsynced) return 'disks';
  return before.state !== after.state ? 'states' : 'moments';
}

/** False if this kind of change cannot affect the property. */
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
