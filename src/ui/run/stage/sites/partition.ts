/** How a partition looks among sites. They never move, so a side that consists of whole sites gets torn boxes. */
import type { Box } from '#base/geometry.ts';
import { textWidth } from '#base/text-width.ts';
import type { NodeId } from '#model/protocol.ts';
import { isFree } from '#ui/run/stage/geometry/free-space.ts';
import type { SideLabel } from '#ui/run/stage/ground/side-label.ts';
import type { Groups } from '#ui/run/stage/links/groups.ts';
import type { Site } from './contents.ts';
import type { SiteBox } from './layout.ts';

export interface SitePartition {
  /** The sites that are cut off, as a whole, from the side with the most servers. */
  readonly torn: readonly string[];
  /** That side, and those that run through a site and are therefore drawn as islands. */
  readonly islandSides: Groups;
  /** The side whose size each site shows. Only the first whole site of a side has one, and only if a site is torn. */
  readonly labelled: ReadonlyMap<string, readonly NodeId[]>;
}

export function partitionSites(sites: readonly Site[], sides: Groups): SitePartition {
  const servers = sites.flatMap((site) => site.servers);
  const countServers = (side: readonly NodeId[]): number => side.filter((id) => servers.includes(id)).length;
  // A client that is cut off from its own servers has an island, and does not keep its site from being torn.
  const coreOf = (site: Site): readonly NodeId[] => (site.servers.length > 0 ? site.servers : site.clients);
  const sitesOn = (side: readonly NodeId[]): readonly Site[] =>
    sites.filter((site) => coreOf(site).length > 0 && coreOf(site).every((id) => side.includes(id)));
  const isWhole = (side: readonly NodeId[]): boolean =>
    side.every((id) => sitesOn(side).some((site) => site.servers.includes(id) || site.clients.includes(id)));
  const [largest = [], ...others] = sides.toSorted((a, b) => countServers(b) - countServers(a) || b.length - a.length);
  const whole = others.filter(isWhole);
  const labelled = whole.length === 0 ? [] : [largest, ...whole];
  return {
    torn: whole.flatMap(sitesOn).map(({ name }) => name),
    islandSides: [largest, ...others.filter((side) => !whole.includes(side))],
    labelled: new Map(
      labelled.flatMap((side) =>
        sitesOn(side)
          .slice(0, 1)
          .map(({ name }) => [name, side]),
      ),
    ),
  };
}

export interface PlacedSideLabel extends Box, SideLabel {
  readonly fontSize: number;
}

/** The label goes beside the site's name, or else just above or below the box. Without room, only its count is shown. */
export function placeSideLabel(
  box: SiteBox,
  label: SideLabel,
  taken: readonly Box[],
  area: Box,
): PlacedSideLabel | undefined {
  const { title } = box;
  const fontSize = Math.max(10.5, title.fontSize - 2.5);
  const [margin, height] = [title.left - box.left, fontSize + 3];
  for (const rest of [label.rest, '']) {
    const width = textWidth(label.count + rest, fontSize);
    const placeAt = (right: number, top: number): Box => ({ left: right - width, right, top, bottom: top + height });
    const inside = placeAt(box.right - margin, (title.top + title.bottom - height) / 2);
    const ends = [box.right, box.left + width].map((right) => Math.max(width, Math.min(area.right, right)));
    const outside = [box.top - height - 5, box.bottom + 5].flatMap((top) => ends.map((right) => placeAt(right, top)));
    const place = inside.left > title.right + 4 ? inside : outside.find((one) => isFree(one, taken, area));
    if (place !== undefined) return { ...place, ...label, rest, fontSize };
  }
  return undefined;
}
