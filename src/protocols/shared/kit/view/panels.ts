/** Building blocks for panels: tables with translated headings, and the statements below them. */
import type { Severity, Statement, TablePanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { isStopped, linkId, type Packet, type World } from '#model/world.ts';

/** `source` cites the rule in the paper, and `node` is the node that the statement is about. */
export function statement(mood: Severity, text: string, source?: string, node: NodeId | null = null): Statement {
  return { node, mood, text, ...(source === undefined ? {} : { source }) };
}

interface Titles<P extends string, C extends string> {
  readonly panels: { readonly [id in P]: { readonly title: string; readonly empty: string } };
  readonly columns: { readonly [column in C]: string };
}

export function tablePanel<P extends string, C extends string>(
  titles: Titles<P, C>,
  id: P,
  columns: readonly C[],
  rows: TablePanel['rows'],
): TablePanel {
  return { type: 'table', id, ...titles.panels[id], columns: columns.map((column) => titles.columns[column]), rows };
}

/** Removes empty strings from the values. */
export function withoutEmpty<N extends string>(values: { readonly [name in N]: string }): {
  readonly [name in N]?: string;
} {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== '')) as { [name in N]?: string };
}

/** Formats a store as `x=1 y=2`, or returns `none` if it is empty. */
export function contentsText(store: { readonly [key: string]: string }, none = ''): string {
  const pairs = Object.entries(store).map(([key, value]) => `${key}=${value}`);
  return pairs.length === 0 ? none : pairs.join(' ');
}

/** The packets in flight that can reach a node: it is not down, and their link is not cut. */
export function packetsTo<M>(world: World<unknown, M>, node: NodeId): readonly Packet<M>[] {
  if (world.nodes[node]?.status === 'down') return [];
  return world.packets.filter(
    (packet) => packet.to === node && world.links[linkId(packet.from, node)]?.cut !== true && !isStopped(world, packet),
  );
}
