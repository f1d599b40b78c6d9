/**
 * Adds the layouts that the first frame does not need: racks, and attached runs with more clients than fit in a column. Those
 * clients go in rows below the servers.
 */
import type { NodeId } from '#model/protocol.ts';
import type { Cluster } from '#model/view.ts';
import { LIMITS } from '#model/world.ts';
import type { Size } from '#ui/shared/drawing/size.ts';
import type { Place } from './lane.ts';
import { COLUMN_SIZES, layoutStage, type Layout } from './layout.ts';
import { layoutRacks } from './rack-layout.ts';

/** Sizes in px. `end` is the space for the legend button. */
const ROW = { height: 52, pitch: 48, start: 10, end: 100 } as const;
const MOST_ROWS = 3;
/** Racks leave room for the legend button, unless the stage is very low. */
const LEGEND = { height: 32, minStageHeight: 340 } as const;

export function layoutCrowd(
  size: Size,
  servers: readonly NodeId[],
  clients: readonly NodeId[],
  columns?: Cluster['columns'],
  titles?: Cluster['columnTitles'],
): Layout {
  if (columns && titles) {
    const height = size.height - (size.height > LEGEND.minStageHeight ? LEGEND.height : 0);
    return { ...layoutRacks({ ...size, height }, clients, columns, titles, COLUMN_SIZES), ...size };
  }
  if (columns || clients.length <= LIMITS.clients) return layoutStage(size, servers, clients, columns);
  const width = size.width - ROW.start - (size.width < 560 ? ROW.end / 2 : ROW.end);
  const rows = Math.min(MOST_ROWS, Math.ceil((clients.length * ROW.pitch) / width));
  const perRow = Math.ceil(clients.length / rows);
  const pitch = width / perRow;
  const top = size.height - rows * ROW.height;
  const above = layoutStage({ width: size.width, height: top + 16 }, servers, []);
  const places = clients.map((id, index): Place => ({
    id,
    shape: 'box',
    x: ROW.start + pitch * ((index % perRow) + 0.5),
    y: top + ROW.height * Math.floor(index / perRow) + 16,
    halfWidth: Math.min(30, pitch / 2 - 2),
    halfHeight: 12,
  }));
  return {
    ...above,
    height: size.height,
    clients: places,
    places: { ...above.places, ...Object.fromEntries(places.map((place) => [place.id, place])) },
    clientWidth: pitch - 4,
  };
}
