/**
 * Compares the balance of the schemes with the Maglev paper, and with figures that were calculated independently.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { built } from '#placement/build.ts';
import { balanceOf, disruptionOf } from '#placement/measures.ts';
import { member, type Member, type Placement, type Settings } from '#placement/placement.ts';
import { sample } from '#testing/vitest/sample.ts';
import { RingPlacement } from './ring-placement.ts';
import { schemeNamed } from './schemes.ts';

const names = (count: number, prefix: string): readonly string[] =>
  Array.from({ length: count }, (_, i) => `${prefix}${i}`);
const nodes = (count: number, prefix = 'node-'): readonly Member[] => names(count, prefix).map((id) => member(id));
const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value) / values.length;
const deviation = (value: number, expected: number): number => Math.abs(value / expected - 1);

function place(scheme: string, members: readonly Member[], settings?: Settings): Placement {
  return built(schemeNamed(scheme)!, members, settings);
}

/** The mean load divided by the largest, if each arc of the ring is stored on `copies` nodes. */
function efficiencyOf(placement: Placement, copies: number): number {
  const { figure, members } = placement;
  if (!(placement instanceof RingPlacement) || figure.shape !== 'ring') throw new Error('no ring');
  const loads = new Float64Array(members.length);
  for (const [point, end] of figure.positions.entries()) {
    const share = point === 0 ? end + 1 - figure.positions.at(-1)! : end - figure.positions[point - 1]!;
    let left = copies;
    for (const owner of placement.follow(point)) {
      loads[owner]! += share;
      if ((left -= 1) === 0) break;
    }
  }
  return copies / members.length / Math.max(...loads);
}

// Maglev, NSDI 2016, §5.3. The largest of 1,000 random shares varies a lot, so the tolerance is wide.
test('in a table of 65,537, the largest share is about 29.7% above the mean on a ring, and 49.5% with rendezvous', () => {
  const [members, size] = [nodes(1000, 'backend-'), 65_537];
  const { figure } = place('ring', members, { points: 1000 });
  if (figure.shape !== 'ring') throw new Error('no ring');
  let point = 0;
  const onRing = Int32Array.from({ length: size }, (_, entry) => {
    while (point < figure.positions.length && figure.positions[point]! < entry / size) point += 1;
    return figure.owners[point % figure.owners.length]!;
  });
  const byScore = place('rendezvous', members).assign(names(size, 'entry-'));
  expect(deviation(balanceOf({ members, owners: onRing }).maxOverMean - 1, 0.297)).toBeLessThan(0.5);
  expect(deviation(balanceOf({ members, owners: byScore }).maxOverMean - 1, 0.495)).toBeLessThan(0.5);
});

const BOUNDS = [
  { epsilon: 0.1, probes: 2.46, moved: 0.191 },
  { epsilon: 0.25, probes: 1.87, moved: 0.153 },
  { epsilon: 0.5, probes: 1.43, moved: 0.092 },
  { epsilon: 1, probes: 1.15, moved: 0.045 },
] as const;

test.each(sample('bounded loads', BOUNDS, { oneIn: 4, name: ({ epsilon }) => String(epsilon) }))(
  'bounded loads with ε = $epsilon take $probes probes, and a leave moves $moved of the other keys',
  (expected) => {
    const runs = names(40, 'ring ').map((ring) => {
      const [all, keys] = [nodes(20, `${ring} node-`), names(2000, `${ring} key-`)];
      const assign = (members: readonly Member[]) => {
        const placement = place('bounded', members, { epsilon: expected.epsilon, points: 1 });
        return { placement, members, owners: placement.assign(keys) };
      };
      const before = assign(all);
      const survivors = before.owners.filter((owner) => owner > 0).length;
      return {
        // A binary search of 20 virtual nodes takes 5 comparisons. Each further probe skips a full member.
        probes: before.placement.probes(keys) - 5 + 1,
        moved: disruptionOf(before, assign(all.slice(1))).fromSurvivors / survivors,
      };
    });
    expect(deviation(meanOf(runs.map(({ probes }) => probes)), expected.probes)).toBeLessThan(0.1);
    expect(deviation(meanOf(runs.map(({ moved }) => moved)), expected.moved)).toBeLessThan(0.35);
  },
);

// As in figure 8 of Dynamo (SOSP 2007), the third strategy is the best.
test.each([
  [1, [0.446, 0.452, 1]],
  [10, [0.703, 0.715, 0.907]],
  [100, [0.893, 0.881, 0.964]],
])('with %i tokens on each of 30 nodes, Dynamo’s three strategies have the efficiencies %j', (tokens, expected) => {
  const strategies: readonly Settings[] = [
    { tokens },
    { tokens, partitions: 120 * tokens },
    { partitions: 30 * tokens },
  ];
  for (const [index, settings] of strategies.entries()) {
    const efficiencies = Array.from({ length: tokens < 10 ? 100 : 10 }, (_, ring) =>
      efficiencyOf(place(`dynamo-${index + 1}`, nodes(30), { ...settings, seed: ring + 1 }), 3),
    );
    expect(deviation(meanOf(efficiencies), expected[index]!)).toBeLessThan(0.1);
  }
});
