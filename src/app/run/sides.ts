/** The sides of a partition. Two nodes are directly connected unless their link is cut in both directions. */
import type { NodeId } from '#model/protocol.ts';
import type { Sites } from '#model/sites.ts';
import { linkId, type World } from '#model/world.ts';

export function isCut(links: World['links'], a: NodeId, b: NodeId): boolean {
  return links[linkId(a, b)]?.cut === true && links[linkId(b, a)]?.cut === true;
}

/** Returns the groups in the order of their first members. A single group means that there is no partition. */
export function groupsOf(
  servers: readonly NodeId[],
  apart: (a: NodeId, b: NodeId) => boolean,
): readonly (readonly NodeId[])[] {
  const groups: NodeId[][] = [];
  const placed = new Set<NodeId>();
  for (const first of servers) {
    if (placed.has(first)) continue;
    const group = [first];
    placed.add(first);
    for (const member of group) {
      for (const other of servers) {
        if (placed.has(other) || apart(member, other)) continue;
        placed.add(other);
        group.push(other);
      }
    }
    groups.push(group.sort((a, b) => servers.indexOf(a) - servers.indexOf(b)));
  }
  return groups;
}

export interface Sided<Row> {
  readonly row: Row;
  /** A tear separates this row from the one above it. */
  readonly isTorn: boolean;
  /** The site whose rows begin with this one, if any. */
  readonly site: string | undefined;
}

/** Orders a picture's rows by side, and then by site. Otherwise they keep their order. There must be one row per server. */
export function bySide<Row extends { readonly node: NodeId }>(
  rows: readonly Row[],
  links: World['links'],
  sites?: Sites | null,
): readonly Sided<Row>[] {
  const nodes = rows.map(({ node }) => node);
  const of = sites?.of ?? {};
  const rankOf = (node: NodeId): number => Object.values(of).indexOf(of[node]!);
  const sorted = nodes.toSorted((a, b) => rankOf(a) - rankOf(b));
  return groupsOf(sorted, (a, b) => isCut(links, a, b)).flatMap((group, side) =>
    group.map((node, place) => ({
      row: rows[nodes.indexOf(node)]!,
      isTorn: side > 0 && place === 0,
      site: place > 0 && of[node] === of[group[place - 1]!] ? undefined : of[node],
    })),
  );
}
