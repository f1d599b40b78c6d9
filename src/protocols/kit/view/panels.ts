/** Parts of panels: tables under the titles of a string table, and the sentences below. */
import type { Severity, Statement, TablePanel } from '#model/panels.ts';
import type { NodeId } from '#model/protocol.ts';

/** `source`: the rule's place in the paper; `node`: whom it is about. */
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

/** Values without those that say nothing. */
export function withoutEmpty<N extends string>(values: { readonly [name in N]: string }): {
  readonly [name in N]?: string;
} {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== '')) as { [name in N]?: string };
}

/** `x=1 y=2`; `none` if nothing is stored. */
export function contentsText(store: { readonly [key: string]: string }, none = ''): string {
  const pairs = Object.entries(store).map(([key, value]) => `${key}=${value}`);
  return pairs.length === 0 ? none : pairs.join(' ');
}
