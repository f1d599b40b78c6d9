/** How every property stands at the moment on screen: what the tab of properties and the strip both show. */
import type { Property } from '#model/property.ts';
import type { Now, Verdict } from '#ui/run/now.ts';

export interface PropertyStatus {
  readonly property: Property;
  /** broken: an `always` property no longer holds; excused: see `Property.excused`; sighted and unseen: a `sometimes` property. */
  readonly state: 'holds' | 'excused' | 'broken' | 'sighted' | 'unseen';
  /** Where it was broken or seen, up to the moment on screen. */
  readonly verdict: Verdict | null;
}

export function propertyStatuses({ branch, checkState }: Now): readonly PropertyStatus[] {
  return branch.plugin.properties.map((property): PropertyStatus => {
    const always = property.kind === 'always';
    const verdict =
      (always ? checkState.violated : checkState.sighted).find((known) => known.property === property.name) ?? null;
    const kept = property.excused?.(checkState.observed) === true ? 'excused' : 'holds';
    const state = always ? (verdict === null ? kept : 'broken') : verdict === null ? 'unseen' : 'sighted';
    return { property, state, verdict };
  });
}
