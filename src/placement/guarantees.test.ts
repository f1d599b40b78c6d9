/**
 * Tests each scheme against the guarantee that `strings/en-schemes.ts` states for it.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { built } from './build.ts';
import { locateKeys } from './copies.ts';
import { keysOf } from './lab/keys.ts';
import { newMembers } from './lab/plan.ts';
import { balanceOf, disruptionOf } from './measures.ts';
import type { Member, Placement } from './placement.ts';
import { SCHEMES, schemeNamed } from './schemes/schemes.ts';

const KEYS = keysOf({ kind: 'uniform', count: 4_000, seed: 3 }).names;
const SKEWED = [...KEYS, ...KEYS.slice(0, 8).flatMap((key) => Array.from({ length: 300 }, () => key))];
const [SIX, SEVEN] = [newMembers([], 6), newMembers([], 7)];
const WEIGHTED = SIX.map((one, i) => ({ ...one, weight: 1 + (i % 3) }));

function place(id: string, members: readonly Member[], keys = KEYS, before: Placement | null = null) {
  const placement = built(schemeNamed(id)!, members, {}, { keys, before });
  return { placement, members, owners: placement.assign(keys) };
}

function change(id: string, from: readonly Member[], to: readonly Member[]) {
  const before = place(id, from);
  const after = place(id, to, KEYS, before.placement);
  return { ...disruptionOf(before, after), before: before.placement, after: after.placement };
}

const join = (id: string) => change(id, SIX, SEVEN);
const leave = (id: string) => change(id, SIX, SIX.toSpliced(1, 1));
const peak = (id: string, members = SIX, keys = KEYS) => balanceOf(place(id, members, keys)).maxOverMean;
const isNear = (share: number, ideal: number) => Math.abs(share / ideal - 1) < 0.25;

/** The balance of the virtual nodes or slots themselves. */
function tableBalance(id: string, members: readonly Member[]) {
  const { figure } = built(schemeNamed(id)!, members);
  return balanceOf({ members, owners: 'owners' in figure ? figure.owners : new Int32Array() });
}

/** Each check returns whether the scheme has that property, and names a scheme that lacks it. */
const CHECKS = {
  even: [(id) => peak(id) < 1.12, 'seed-ring'],
  noTable: [(id) => place(id, SIX).placement.bytes === 0, 'ring'],
  movesOnlyToJoiner: [(id) => join(id).pairs.every(({ to }) => to === 'n7'), 'envoy-ring'],
  movesOnlyFromLeaver: [(id) => leave(id).fromSurvivors === 0, 'envoy-ring'],
  joinMovesOneShare: [(id) => isNear(join(id).share, 1 / 7), 'mod'],
  leaveMovesOneShare: [(id) => isNear(leave(id).share, 1 / 6), 'jump'],
  oneNeighbour: [(id) => join(id).pairs.length === 1, 'ring'],
  twoNeighbours: [(id) => join(id).pairs.length <= 2 && leave(id).pairs.length <= 2, 'ring'],
  manySources: [(id) => join(id).pairs.length >= 4, 'seed-ring'],
  ignoresOrder: [(id) => change(id, WEIGHTED, WEIGHTED.toReversed()).moved === 0, 'jump'],
  loadFollowsWeights: [(id) => peak(id, WEIGHTED) < 1.15, 'mod'],
  tableFollowsWeights: [(id) => tableBalance(id, WEIGHTED).maxOverMean < 1.01, 'redis'],
  equalSlots: [
    (id) => {
      const { loads } = tableBalance(id, SIX);
      return Math.max(...loads) - Math.min(...loads) <= 1;
    },
    'dynamo-2',
  ],
  oneRead: [(id) => place(id, SIX).placement.probes(KEYS) === 1, 'ring'],
  // 21 probes give ε = 0.05, and 200 keys per server add up to three standard deviations of 7%.
  lowPeak: [(id) => peak(id, newMembers([], 20)) < 1.05 * 1.21, 'seed-ring-clockwise'],
  boundedLoad: [
    (id) =>
      peak(
        id,
        SIX,
        Array.from({ length: 240 }, () => 'hot'),
      ) <= 1.25,
    'ring',
  ],
  evensOutSkew: [(id) => peak(id, SIX, SKEWED) < 1.06, 'mod'],
  beatsRandomTokens: [(id) => peak(id) < Math.min(peak('dynamo-1'), peak('dynamo-2')), 'seed-ring'],
  fixedPartitions: [
    (id) =>
      [join(id), leave(id)].every(
        ({ before, after }) => locateKeys(before, KEYS).segments.join() === locateKeys(after, KEYS).segments.join(),
      ),
    'dynamo-1',
  ],
  tagsStayTogether: [
    (id) =>
      new Set(
        place(
          id,
          SIX,
          KEYS.map((key) => `{tag}${key}`),
        ).owners,
      ).size === 1,
    'kafka',
  ],
  keepsKeyOrder: [
    (id) => {
      const { placement } = place(id, SIX);
      const positions = KEYS.toSorted().map((key) => placement.position(key));
      return positions.every((position, i) => position >= (positions[i - 1] ?? 0));
    },
    'directory',
  ],
} satisfies Record<string, readonly [holds: (id: string) => boolean, counterexample: string]>;

const GUARANTEES: Record<string, readonly (keyof typeof CHECKS)[]> = {
  mod: ['even', 'noTable'],
  'seed-md5': ['even', 'noTable'],
  'seed-ring': ['twoNeighbours'],
  'seed-ring-clockwise': ['oneNeighbour'],
  ring: ['movesOnlyToJoiner', 'tableFollowsWeights'],
  ketama: ['ignoresOrder'],
  'ketama-spymemcached': ['ignoresOrder'],
  'ketama-original': ['joinMovesOneShare', 'leaveMovesOneShare'],
  cassandra: ['manySources'],
  nginx: ['movesOnlyFromLeaver'],
  'envoy-ring': ['tableFollowsWeights'],
  'multi-probe': ['lowPeak'],
  bounded: ['boundedLoad'],
  'dynamo-1': ['manySources'],
  'dynamo-2': ['fixedPartitions'],
  'dynamo-3': ['beatsRandomTokens'],
  jump: ['even', 'noTable', 'joinMovesOneShare'],
  rendezvous: ['even', 'loadFollowsWeights', 'movesOnlyToJoiner', 'movesOnlyFromLeaver'],
  maglev: ['equalSlots', 'oneRead'],
  'maglev-envoy': ['loadFollowsWeights', 'oneRead'],
  redis: ['fixedPartitions', 'tagsStayTogether'],
  kafka: ['fixedPartitions'],
  range: ['keepsKeyOrder'],
  directory: ['evensOutSkew'],
};

test.each(SCHEMES.map(({ id }) => id))('%s keeps its stated guarantee', (id) => {
  expect(GUARANTEES[id]!.filter((check) => !CHECKS[check][0](id))).toEqual([]);
});

test.each(Object.entries(CHECKS))('the check %s fails for a scheme without that property', (_, [holds, other]) => {
  expect(holds(other)).toBe(false);
});
