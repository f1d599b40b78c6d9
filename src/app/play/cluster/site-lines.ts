/** The text that lists a cluster, with one line per site: `Dublin: dub-1 dub-2 (dub-3)`. Spare servers are in parentheses. */
import { serversAt, siteNamesOf } from '#app/play/start/layout-names.ts';
import type { Layout } from '#app/share/steps.ts';
import { toHalfWidth } from '#base/half-width.ts';
import type { NodeId } from '#model/protocol.ts';

export interface SiteLine {
  /** It is null if the line has no colon. */
  readonly site: string | null;
  /** They include the spares. */
  readonly servers: readonly NodeId[];
  readonly spares: readonly NodeId[];
}

const PARENTHESES = /\(([^()]*)\)/g;

const wordsIn = (text: string): readonly string[] => text.split(/[\s,]+/).filter((word) => word !== '');

/** A semicolon works like a line break, as it does on the command line. */
export function readSiteLines(text: string): readonly SiteLine[] {
  return text
    .split('\n')
    .flatMap((line) => toHalfWidth(line).split(';'))
    .filter((line) => line.trim() !== '')
    .map((line) => {
      const colon = line.indexOf(':');
      const list = line.slice(colon + 1);
      return {
        site: colon < 0 ? null : line.slice(0, colon).trim(),
        servers: wordsIn(list.replaceAll(PARENTHESES, ' $1 ')),
        spares: [...list.matchAll(PARENTHESES)].flatMap(([, inside]) => wordsIn(inside!)),
      };
    });
}

export function printSiteLines(lines: readonly SiteLine[]): string {
  return lines
    .map(({ site, servers, spares }) => {
      const words = servers.map((id) => (spares.includes(id) ? `(${id})` : id));
      return [...(site === null ? [] : [`${site}:`]), ...words].join(' ');
    })
    .join('\n');
}

export function siteLinesOf(layout: Layout, spares: readonly NodeId[]): readonly SiteLine[] {
  if (layout.sites === undefined) return [{ site: null, servers: layout.servers, spares }];
  return siteNamesOf(layout).map((site) => ({ site, servers: serversAt(layout, site), spares }));
}
