/** The entry point for all schemes: validates the members, fills in default settings and builds the placement. */
import { leaveInPlace, rebuildWithoutFailed } from './failures.ts';
import {
  PlacementError,
  type RebalanceInput,
  type Member,
  type Placement,
  type Scheme,
  type Settings,
} from './placement.ts';

/** The given settings, with the scheme's defaults filled in. */
export function completeSettings(scheme: Scheme, given: Settings): Settings {
  return Object.fromEntries(scheme.settings.map(({ key, value }) => [key, given[key] ?? value]));
}

/**
 * Throws a PlacementError if there are no members, a name is repeated, a weight is invalid, or the scheme rejects the
 * input.
 */
export function built(
  scheme: Scheme,
  members: readonly Member[],
  settings: Settings = {},
  given?: RebalanceInput,
): Placement {
  const ids = new Set<string>();
  if (members.length === 0) throw new PlacementError('no-members');
  for (const { id, weight } of members) {
    if (ids.has(id)) throw new PlacementError('taken-name', { member: id });
    if (!(weight > 0 && weight < Infinity)) throw new PlacementError('no-weight', { member: id, weight });
    ids.add(id);
  }
  const build = (placed: readonly Member[]): Placement =>
    scheme.build(placed, completeSettings(scheme, settings), given);
  const isPartlyDown = members.some(({ up }) => up) && members.some(({ up }) => !up);
  if (!isPartlyDown || scheme.onFailure === 'skip') return build(members);
  return scheme.onFailure === 'keep' ? leaveInPlace(members, build) : rebuildWithoutFailed(members, build);
}
