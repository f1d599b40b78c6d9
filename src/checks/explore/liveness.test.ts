import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ToySpace, type Toy } from '#testing/toy-protocols/toy-space.ts';
import { StateGraph } from './graph.ts';
import { lasso, runWithoutGoal } from './liveness.ts';
import { stagesOf } from './path.ts';
import type { Path } from './space.ts';

const toy = (text: string, more: Partial<Toy> = {}): Toy => ({
  first: [text.split(' ')[0]!],
  edges: text.split(', ').map((edge) => {
    const [from, action, to] = edge.split(' ') as [string, string, string];
    return { from, action, to };
  }),
  ...more,
});

function asked(drawn: Toy, bound = 10, most = 100) {
  const space = new ToySpace(drawn);
  const graph = new StateGraph(space, most);
  const goal = (states: Int32Array, at: number) => space.show(states, at) === 'goal';
  const pathText = (path: Path) =>
    stagesOf(space, path)
      .map(({ action, state }) => `${action} ${String(state)}`.trim())
      .join(', ');
  const found = lasso(graph, goal);
  const run = runWithoutGoal(graph, bound, goal);
  return {
    lasso: found === null || found === 'unknown' ? found : `${pathText(found.stem)} | ${pathText(found.loop)}`,
    run: run === null || run === 'unknown' ? run : pathText(run),
  };
}

describe('the goal is reached', () => {
  test('if every fair run leads to it', () => {
    expect(asked(toy('a step b, b step goal'))).toEqual({ lasso: null, run: null });
  });

  test('despite a cycle, because a step that stays enabled is eventually taken', () => {
    expect(asked(toy('a round b, b back a, a in goal, b in goal'))).toEqual({ lasso: null, run: null });
  });

  test('repeatedly, if the run keeps passing through it', () => {
    expect(asked(toy('a in goal, goal out a')).lasso).toBeNull();
  });
});

describe('the goal is not reached', () => {
  test('if the run gets stuck', () => {
    expect(asked(toy('a step b, a step goal'))).toEqual({ lasso: 'a, step b | b', run: 'a, step b' });
  });

  test('if the remaining steps are not fair', () => {
    expect(asked(toy('a step b, b luck goal', { unfair: ['luck'] }))).toEqual({
      lasso: 'a, step b | b',
      run: 'a, step b',
    });
  });

  test('in a livelock, where the step towards it is not continuously enabled', () => {
    expect(asked(toy('a in b, b out a, b help goal'), 3)).toEqual({
      lasso: 'a | a, in b, out a',
      run: 'a, in b, out a, in b, out a',
    });
  });

  test('in a loop that takes every continuously enabled step', () => {
    expect(asked(toy('a x b, b y a, a y a, b x b')).lasso).toBe('a | a, x b, y a');
  });

  test('in a duel, where the same state repeats with ever higher ballots', () => {
    const rounds = Array.from(
      { length: 8 },
      (_, i) => `p${i} prepare${i} q${i}, q${i} outbid${i} p${i + 1}, q${i} accept goal`,
    ).join(', ');
    const { lasso: duel } = asked(toy(rounds, { shape: (name) => name.replace(/\d+/, '') }));
    expect(duel).toBe('p0 | p0, prepare0 q0, outbid0 p1');
  });
});

describe('with only some of the states', () => {
  test('nothing is assumed about steps that leave the stored graph', () => {
    const way = toy('a round b, b back a, a on c, c on goal');
    expect(asked(way, 2, 2)).toEqual({ lasso: 'a | a, round b, back a', run: 'a, round b, back a, round b' });
    expect(asked({ ...way, edges: [...way.edges, { from: 'b', action: 'on', to: 'c' }] }, 10, 2)).toEqual({
      lasso: 'unknown',
      run: 'unknown',
    });
  });
});

/** States 0 to 4; a step that violates the property is the goal. */
const drawnAtRandom = fc.record({
  edges: fc.array(
    fc.record({
      from: fc.nat(4).map(String),
      to: fc.nat(4).map(String),
      action: fc.constantFrom('x', 'y', 'z', 'w'),
      goal: fc.nat(5).map((rng) => rng === 0),
    }),
    { maxLength: 10 },
  ),
  unfair: fc.subarray(['x', 'y', 'z']),
  most: fc.integer({ min: 1, max: 5 }),
});

/**
 * The reference check. It looks for a strongly connected set of states within which every fair step that is enabled in
 * all of them is taken.
 */
function hasFairLoop({ edges, unfair = [] }: Toy, first: string): boolean {
  const kept = edges.filter(({ violates }) => violates === undefined);
  const reach = (from: string, among: readonly string[]): ReadonlySet<string> => {
    const reached = new Set([from]);
    for (const state of reached)
      for (const edge of kept) if (edge.from === state && among.includes(edge.to)) reached.add(edge.to);
    return reached;
  };
  const states = [...reach(first, ['0', '1', '2', '3', '4'])];
  return Array.from({ length: 2 ** states.length - 1 }, (_, bits) =>
    states.filter((_state, i) => ((bits + 1) >> i) & 1),
  ).some((set) => {
    const inner = kept.filter(({ from, to }) => set.includes(from) && set.includes(to));
    const isConnected = set.every((state) => reach(state, set).size === set.length);
    const actions = new Set(edges.map(({ action }) => action).filter((action) => !unfair.includes(action)));
    const isFair = [...actions].every(
      (action) =>
        inner.some((edge) => edge.action === action) ||
        set.some((state) => !edges.some((edge) => edge.from === state && edge.action === action)),
    );
    return isConnected && isFair;
  });
}

test(
  'a lasso is found exactly if there is a fair loop, and a partial graph never contradicts the full one',
  { tags: 'slow' },
  async () => {
    const seen = { lasso: 0, none: 0, part: 0 };
    await fc.assert(
      fc.property(drawnAtRandom, ({ edges, unfair, most }) => {
        const drawn: Toy = {
          first: ['0'],
          unfair,
          edges: edges.map(({ goal, ...edge }) => (goal ? { ...edge, violates: 'Goal' } : edge)),
        };
        const graph = (states: number) => new StateGraph(new ToySpace(drawn), states, (verdict) => verdict > 0);
        const [whole, part] = [lasso(graph(5)), lasso(graph(most))];
        expect(whole !== null).toBe(hasFairLoop(drawn, '0'));
        expect(whole).not.toBe('unknown');
        if (part !== 'unknown') expect(part === null).toBe(whole === null);
        const [run, partRun] = [runWithoutGoal(graph(5), 40), runWithoutGoal(graph(most), 40)];
        if (partRun !== 'unknown') expect(partRun === null).toBe(run === null);
        // With so few states, a run of 40 steps must contain a cycle.
        if (run !== null) expect(whole).not.toBeNull();
        seen[whole === null ? 'none' : 'lasso']++;
        if (most < 5 && part !== 'unknown') seen.part++;
      }),
      { numRuns: 1_000 },
    );
    expect(Math.min(seen.lasso, seen.none, seen.part)).toBeGreaterThan(50);
  },
);
