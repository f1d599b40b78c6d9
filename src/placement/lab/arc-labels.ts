/** Chooses where a ring shows its members' names, so that a name stays at one virtual node while the members change. */
import type { Placement } from '#placement/placement.ts';

/** Larger rings have no names. */
const LIMITS = { members: 14, points: 400 } as const;

interface Arc {
  readonly end: number;
  readonly length: number;
}

/**
 * Returns the middle of each member's named arc in the last placement, as a fraction of a turn. It is the member's
 * longest arc at first, and changes only if that virtual node goes away.
 */
export function placeArcLabels(history: readonly Placement[]): ReadonlyMap<string, number> {
  const arcs = history.reduce(chooseArcs, new Map<string, Arc>());
  return new Map([...arcs].map(([id, { end, length }]) => [id, end - length / 2]));
}

function chooseArcs(earlier: Map<string, Arc>, { figure, members }: Placement): Map<string, Arc> {
  const chosen = new Map<string, Arc>();
  if (figure.shape !== 'ring' || members.length > LIMITS.members || figure.owners.length > LIMITS.points) return chosen;
  figure.positions.forEach((end, point, positions) => {
    const { id } = members[figure.owners[point]!]!;
    const arc = { end, length: end - (positions[point - 1] ?? positions.at(-1)! - 1) };
    const rank = (one: Arc): number => (one.end === earlier.get(id)?.end ? Infinity : one.length);
    if (!chosen.has(id) || rank(arc) > rank(chosen.get(id)!)) chosen.set(id, arc);
  });
  return chosen;
}
