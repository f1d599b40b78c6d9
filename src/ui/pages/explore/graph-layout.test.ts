import { expect, test } from 'vitest';
import type { StateGraph } from '#app/tool-pages/explore/graph.ts';
import { COLUMN, layoutGraph, ROW } from './graph-layout.ts';

const state = (depth: number) => ({ depth, state: null, violated: false });
const edge = (from: number, to: number) => ({ from, to, action: '' });

test('each depth gets a column, and the columns are centred', () => {
  const { places, width, height } = layoutGraph({
    states: [state(1), state(2), state(2)],
    edges: [edge(0, 1), edge(0, 2)],
  });
  expect([width, height]).toEqual([2 * COLUMN, 2 * ROW]);
  expect(places).toEqual([
    { x: COLUMN / 2, y: ROW },
    { x: 1.5 * COLUMN, y: ROW / 2 },
    { x: 1.5 * COLUMN, y: 1.5 * ROW },
  ]);
});

test('states are placed near their predecessors, so that edges do not cross', () => {
  const graph: StateGraph = {
    states: [state(1), state(2), state(2), state(3), state(3)],
    edges: [edge(0, 1), edge(0, 2), edge(1, 4), edge(2, 3)],
  };
  const { places } = layoutGraph(graph);
  expect(places[4]!.y).toBeLessThan(places[3]!.y);
});

test('back edges and self-loops do not change the layout', () => {
  const states = [state(1), state(2)];
  expect(layoutGraph({ states, edges: [edge(0, 1), edge(1, 0), edge(1, 1)] })).toEqual(
    layoutGraph({ states, edges: [edge(0, 1)] }),
  );
});
