/** The complete graph of a small state space, for drawing and for liveness checks. */
import { guardMemory } from '#base/memory-guard.ts';
import type { Plain } from '#model/protocol.ts';
import { Successors, type Path, type Space } from './space.ts';
import { NO_PARENT, StateTable } from './table.ts';

/** Special targets for steps that leave the graph, either to a state that is not stored or to the goal. */
export const OUTSIDE = -1;
export const GOAL = -2;

export interface Step {
  readonly to: number;
  readonly action: number;
}

export class StateGraph {
  readonly space: Space;
  readonly table: StateTable;
  /** False if the graph has only the states that were found first. */
  readonly complete: boolean;
  /** States that violate a property, or that are reached by a violating step. */
  readonly violated: ReadonlySet<number>;
  /** The levels at which states were found, from 1. */
  readonly depths: readonly number[];
  /** The steps of state `index` are at first[index] up to but excluding first[index + 1]. */
  private readonly first: number[] = [];
  private readonly tos: number[] = [];
  private readonly actions: number[] = [];

  /**
   * At most `most` states are stored. `isGoal` takes a step's verdict, and the search does not continue past a goal.
   */
  constructor(space: Space, most: number, isGoal: (verdict: number) => boolean = () => false) {
    this.space = space;
    const table = new StateTable(space.width);
    this.table = table;
    const out = new Successors(space.width);
    const depths: number[] = [];
    const violated = new Set<number>();
    let complete = true;
    const add = (i: number, parent: number): number => {
      const at = i * space.width;
      const full = table.count >= most;
      const index = full ? table.find(out.words, at) : table.add(out.words, at, parent);
      if (index === null) {
        complete = false;
        return OUTSIDE;
      }
      const to = index >= 0 ? index : -1 - index;
      if (to === depths.length) depths.push(parent === NO_PARENT ? 1 : depths[parent]! + 1);
      if (out.verdicts[i]! > 0 || (space.check?.(out.words, at) ?? 0) > 0) violated.add(to);
      return to;
    };
    space.begin(out);
    for (let i = 0; i < out.count; i++) add(i, NO_PARENT);
    for (let index = 0; index < table.count; index++) {
      guardMemory();
      this.first.push(this.tos.length);
      out.clear();
      space.expand(table.rows(index), table.place(index), out);
      for (let i = 0; i < out.count; i++) {
        this.tos.push(isGoal(out.verdicts[i]!) ? GOAL : add(i, index));
        this.actions.push(out.actions[i]!);
      }
    }
    this.first.push(this.tos.length);
    this.complete = complete;
    this.depths = depths;
    this.violated = violated;
  }

  get size(): number {
    return this.table.count;
  }

  /** All steps from a state. `to` may be OUTSIDE or GOAL. */
  ways(index: number): readonly Step[] {
    const [from, end] = [this.first[index]!, this.first[index + 1]!];
    return this.tos.slice(from, end).map((to, i) => ({ to, action: this.actions[from + i]! }));
  }

  /** The steps that stay in the graph. */
  steps(index: number): readonly Step[] {
    return this.ways(index).filter(({ to }) => to >= 0);
  }

  /** A shortest path to a state. */
  wayTo(index: number): number[] {
    const way: number[] = [];
    for (let at = index; at !== NO_PARENT; at = this.table.parent(at)) way.push(at);
    return way.toReversed();
  }

  /** Builds a path from a list of states. Pass `actions` if it matters which ones connect them. */
  path(
    indices: readonly number[],
    actions = indices.slice(1).map((to, i) => this.steps(indices[i]!).find((step) => step.to === to)!.action),
  ): Path {
    const { width } = this.space;
    const states = new Int32Array(indices.length * width);
    indices.forEach((index, i) => {
      const place = this.table.place(index);
      states.set(this.table.rows(index).subarray(place, place + width), i * width);
    });
    return { states, actions };
  }
}

/** A state graph for drawing, as plain data. */
export interface Drawing {
  readonly states: readonly { readonly state: Plain; readonly depth: number; readonly violated: boolean }[];
  /** The ends are indices into `states`. Steps that change nothing are left out. */
  readonly edges: readonly { readonly from: number; readonly to: number; readonly action: string }[];
}

/** Returns the whole state graph, or null if it has more than `most` states. */
export function drawingOf(space: Space, most: number): Drawing | null {
  const graph = new StateGraph(space, most);
  if (!graph.complete) return null;
  const { table, depths, violated } = graph;
  const indices = [...depths.keys()];
  return {
    states: indices.map((index) => ({
      state: space.show(table.rows(index), table.place(index)),
      depth: depths[index]!,
      violated: violated.has(index),
    })),
    edges: indices.flatMap((from) =>
      graph
        .steps(from)
        .filter(({ to }) => to !== from)
        .map(({ to, action }) => ({ from, to, action: space.describe(table.rows(from), table.place(from), action) })),
    ),
  };
}
