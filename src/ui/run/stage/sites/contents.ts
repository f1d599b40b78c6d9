/** The places of the nodes within one site. `x` is measured from the middle of the site's box, and `y` from its top. */
import type { Size } from '#base/geometry.ts';
import { cutToWidth, textWidth } from '#base/text-width.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import type { Sizes } from './sizes.ts';

export interface Site {
  readonly name: string;
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
}

export interface Contents extends Size {
  readonly places: readonly Place[];
  /** The site's name, which is cut if it would make the box much wider than its nodes. */
  readonly title: string;
}

const CLIENT_GAP = 4;
/** Half the width of the narrowest tag. */
const TAG_REACH = 23;
const LONGEST_TITLE_EMS = 9;

/**
 * The servers are in rows of at most `rowLength`. The clients are on the side that faces the edge of the stage, out of
 * the way of the messages between sites. `outward` is -1 if that is the left side, and 1 if it is the right one.
 */
export function arrangeSite(site: Site, sizes: Sizes, rowLength: number, outward: -1 | 1): Contents {
  const { radius, crown, pitch, padding, titleHeight, titleFontSize } = sizes;
  const servers = arrangeServers(site.servers, sizes, rowLength);
  const clients = arrangeClients(site.clients, sizes, servers.height);
  const gap = servers.width > 0 && clients.width > 0 ? 0.8 * (pitch - 2 * radius) : 0;
  const width = Math.max(servers.width + gap + clients.width, 3 * radius);
  const height = Math.max(servers.height, clients.height + padding / 2);
  const move = (places: readonly Place[], x: number, y: number): readonly Place[] =>
    places.map((place) => ({ ...place, x: place.x + x, y: place.y + titleHeight + y }));
  // If there is room, the clients are level with the servers' circles, which lie below the crowns.
  const clientsTop =
    (height - clients.height + Math.min(crown - sizes.tag - sizes.slot, height - clients.height - 4)) / 2;
  const title = cutToWidth(site.name, titleFontSize, Math.max(width, LONGEST_TITLE_EMS * titleFontSize));
  return {
    title,
    width: Math.max(width, textWidth(title, titleFontSize)) + 2 * padding,
    height: titleHeight + height + padding / 2,
    places: [
      ...move(servers.places, (-outward * (clients.width + gap)) / 2, (height - servers.height) / 2),
      ...move(clients.places, (outward * (servers.width + gap)) / 2, Math.max(padding / 2, clientsTop)),
    ],
  };
}

type Block = Omit<Contents, 'title'>;

const EMPTY: Block = { places: [], width: 0, height: 0 };

function arrangeServers(ids: readonly NodeId[], sizes: Sizes, rowLength: number): Block {
  if (ids.length === 0) return EMPTY;
  const { radius, crown, tag, slot, pitch } = sizes;
  const rows = splitEvenly(ids, rowLength);
  const rowHeight = crown + 2 * radius + Math.max(2, tag) + slot;
  const step = rowHeight + pitch / 2 - radius;
  const reach = Math.max(radius, slot > 0 ? pitch / 2 - 8 : 0, tag > 0 ? TAG_REACH : 0);
  const places = rows.flatMap((row, down) =>
    row.map((id, across): Place => {
      const centre = { x: (across - (row.length - 1) / 2) * pitch, y: crown + radius + down * step };
      return { id, ...centre, shape: 'circle', halfWidth: radius, halfHeight: radius };
    }),
  );
  return { places, width: (rows[0]!.length - 1) * pitch + 2 * reach, height: (rows.length - 1) * step + rowHeight };
}

/** A column has as many clients as fit beside the servers, but at least two. */
function arrangeClients(ids: readonly NodeId[], { client }: Sizes, serversHeight: number): Block {
  if (ids.length === 0) return EMPTY;
  const [stepX, stepY] = [client.width + CLIENT_GAP, client.height + CLIENT_GAP];
  const columns = splitEvenly(ids, Math.max(2, Math.floor(serversHeight / stepY)));
  const places = columns.flatMap((column, across) =>
    column.map((id, down): Place => {
      const centre = { x: (across - (columns.length - 1) / 2) * stepX, y: client.height / 2 + down * stepY };
      return { id, ...centre, shape: 'box', halfWidth: client.width / 2, halfHeight: client.height / 2 };
    }),
  );
  return { places, width: columns.length * stepX - CLIENT_GAP, height: columns[0]!.length * stepY - CLIENT_GAP };
}

/** As few groups of at most `limit` as possible, of about the same length. The first is the longest. */
function splitEvenly(ids: readonly NodeId[], limit: number): readonly (readonly NodeId[])[] {
  const length = Math.ceil(ids.length / Math.ceil(ids.length / limit));
  return [...Map.groupBy(ids, (_, index) => Math.floor(index / length)).values()];
}
