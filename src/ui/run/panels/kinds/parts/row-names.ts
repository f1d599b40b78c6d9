/** The servers' names at the start of a picture's rows. A long name widens their column. */
import { cachedPerObject } from '#base/maps.ts';
import { textWidth } from '#base/text-width.ts';
import type { NodeId } from '#model/protocol.ts';
import { shortNames } from '#app/run/short-names.ts';

/** Longer names would take too much of the picture, so they are shortened as on the stage. */
const LONGEST_NAME_EMS = 7.5;
/** The room that a crown takes after a name. */
const CROWN_EMS = 1.4;
const FONT_PX = { usual: 18, low: 13 } as const;

export function rowLabel(servers: readonly NodeId[], node: NodeId): string {
  return (widestName(servers) > LONGEST_NAME_EMS && shortNames(servers).get(node)) || node;
}

const widestName = cachedPerObject((names: readonly string[]) => Math.max(0, ...names.map((id) => textWidth(id, 1))));

/** The width of the column of names in px, which is at least `usual`. */
export function widthOfRowNames(servers: readonly NodeId[], isLow: boolean, usual: number): number {
  const ems = Math.min(LONGEST_NAME_EMS, widestName(servers.map((id) => rowLabel(servers, id))));
  return Math.max(usual, Math.round((ems + CROWN_EMS) * (isLow ? FONT_PX.low : FONT_PX.usual)));
}
