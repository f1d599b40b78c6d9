/** Pure functions for highlighting and keyboard navigation in a ring. */
import type { RingArc, RingKey, RingPanel } from '#model/panels/panels.ts';
import { isOn } from './geometry.ts';

/** Item names that stay the same from one event to the next. An arc is named by its end and a key by its label. */
export const arcItem = ({ to }: Pick<RingArc, 'to'>) => `arc ${to}`;
export const keyItem = ({ label }: Pick<RingKey, 'label'>) => `key ${label}`;
export const ownerItem = (id: string) => `owner ${id}`;

export interface Highlights {
  /** The index of the highlighted arc, or null if there is none. */
  readonly arc: number | null;
  /** The highlighted owner: either the arc's owner or the hovered one. */
  readonly owner: string;
}

/** Returns null if no item is hovered or it no longer exists. A key highlights the arc that contains it. */
export function highlightsOf(
  { arcs, keys, owners }: Pick<RingPanel, 'arcs' | 'keys' | 'owners'>,
  item: string | null,
): Highlights | null {
  if (item === null) return null;
  const owner = owners.find(({ id }) => ownerItem(id) === item);
  if (owner !== undefined) return { arc: null, owner: owner.id };
  const key = keys.find((one) => keyItem(one) === item);
  const index = key === undefined ? arcs.findIndex((arc) => arcItem(arc) === item) : arcAt(arcs, key);
  const arc = arcs[index];
  return arc === undefined ? null : { arc: index, owner: arc.owner };
}

/**
 * `lit` is the hovered item, `met` is related to it and `dim` is unrelated. `plain` applies when nothing is hovered.
 */
export type Emphasis = 'lit' | 'met' | 'dim' | 'plain';

export function emphasisOfArc(lights: Highlights | null, owner: string, index: number): Emphasis {
  if (lights === null) return 'plain';
  if (index === lights.arc) return 'lit';
  return owner === lights.owner ? 'met' : 'dim';
}

/**
 * Returns the item that an arrow key moves to. Left and right move along arcs or keys, and up and down switch between
 * them. `keys` must be sorted by position.
 */
export function nextItem(
  item: string,
  pressed: string,
  { arcs, keys }: Pick<RingPanel, 'arcs' | 'keys'>,
): string | null {
  const rows = [arcs.map(arcItem), keys.map(keyItem)] as const;
  const row = rows[0].includes(item) ? rows[0] : rows[1];
  const index = row.indexOf(item);
  if (index < 0) return null;
  switch (pressed) {
    case 'ArrowRight':
      return row[(index + 1) % row.length]!;
    case 'ArrowLeft':
      return row.at(index - 1)!;
    case 'Home':
      return row[0]!;
    case 'End':
      return row.at(-1)!;
    case 'ArrowUp':
    case 'ArrowDown':
      return row === rows[0] ? keyNear(keys, arcs[index]!) : (rows[0][arcAt(arcs, keys[index]!)] ?? null);
    default:
      return null;
  }
}

/** Returns the index of a key's arc. The first position of a line is on no arc, so it is assigned to the first one. */
function arcAt(arcs: readonly RingArc[], { at }: RingKey): number {
  return Math.max(
    0,
    arcs.findIndex((arc) => isOn(arc, at)),
  );
}

/** Returns the first key on an arc, or else the next key clockwise. */
function keyNear(keys: readonly RingKey[], arc: RingArc): string | null {
  const key =
    keys.find(({ at }) => isOn(arc, at) && at > arc.from) ??
    keys.find(({ at }) => isOn(arc, at)) ??
    keys.find(({ at }) => at > arc.to) ??
    keys[0];
  return key === undefined ? null : keyItem(key);
}
