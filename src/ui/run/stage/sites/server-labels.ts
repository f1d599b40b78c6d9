/** The names in the circles of a stage with sites. */
import { textWidth } from '#base/text-width.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Layout } from '#ui/run/stage/geometry/layout.ts';
import { dropSharedParts, shortNames } from '#app/run/short-names.ts';
import type { Site } from './contents.ts';

/**
 * If the usual short names do not fit, a name also loses what it shares with the others in its site, whose box says
 * where it is. `fra-1` and `fra-2` then become `1` and `2`.
 */
export function labelServers(sites: readonly Site[], { servers, type }: Layout): ReadonlyMap<NodeId, string> {
  const usual = shortNames(sites.flatMap((site) => site.servers));
  const width = 2 * (servers[0]?.halfWidth ?? 0) - 4;
  if ([...usual.values()].every((name) => textWidth(name, type.min) <= width)) return usual;
  return new Map(
    sites.flatMap(({ servers: ids }) =>
      dropSharedParts(ids.map((id) => usual.get(id)!)).map((name, index) => [ids[index]!, name]),
    ),
  );
}
