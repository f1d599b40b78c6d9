/**
 * Lays out a state graph with one column per depth. To reduce edge crossings, the states in a column are sorted by the
 * mean position of their predecessors (Sugiyama, Tagawa, Toda 1981, "Methods for visual understanding of hierarchical
 * system structures").
 */
import type { StateGraph } from '#app/tool-pages/explore/graph.ts';

export interface GraphLayout {
  /** The position of each state, in pixels. */
  readonly places: readonly { readonly x: number; readonly y: number }[];
  readonly width: number;
  readonly height: number;
}

export const COLUMN = 64;
export const ROW = 22;

/** The columns are centred vertically. */
export function layoutGraph({ states, edges }: StateGraph): GraphLayout {
  const columns: number[][] = [];
  states.forEach(({ depth }, state) => (columns[depth - 1] ??= []).push(state));
  const before = new Map<number, number[]>();
  for (const { from, to } of edges) {
    if (states[from]!.depth < states[to]!.depth) before.set(to, [...(before.get(to) ?? []), from]);
  }
  const tallest = Math.max(1, ...columns.map((column) => column?.length ?? 0));
  const places: { x: number; y: number }[] = [];
  columns.forEach((column, level) => {
    const mean = (state: number): number => {
      const ys = (before.get(state) ?? []).map((from) => places[from]!.y);
      return ys.length === 0 ? 0 : ys.reduce((sum, y) => sum + y, 0) / ys.length;
    };
    const means = new Map(column.map((state) => [state, mean(state)]));
    const top = ((tallest - column.length) / 2) * ROW;
    column
      .toSorted((a, b) => means.get(a)! - means.get(b)! || a - b)
      .forEach((state, row) => {
        places[state] = { x: (level + 0.5) * COLUMN, y: top + (row + 0.5) * ROW };
      });
  });
  return { places, width: columns.length * COLUMN, height: tallest * ROW };
}
