/**
 * With a rule off, the search finds the shortest violation and the property checker confirms it. With the rule on, it
 * finds none.
 * @module-tag slow
 */
import { NO_BOUNDS, Search } from '#checks/explore/search.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { expect, test } from 'vitest';
import { proofOf, searchViolation, setupFor } from './find.ts';
import { PluginSpace } from './space.ts';
import { propertiesViolatedBy } from './trace.ts';

const MISSED: readonly (readonly [ProtocolPlugin, rule: string, choices: number])[] = [
  [raft, 'vote-once', 3],
  [raft, 'keep-vote-on-step-down', 5],
  [raft, 'removed-leader-not-counted', 9],
  [paxos, 'accept-raises-promise', 5],
  [paxos, 'one-value-per-ballot', 6],
  [multiPaxos, 'fresh-ballot-after-restart', 4],
  [multiPaxos, 'count-own-promises', 6],
  [twoPhase, 'unanimous', 12],
  [twoPhase, 'locks-until-decision', 7],
  [threePhase, 'yes-durable', 3],
  [threePhase, 'quorum-needed', 7],
  [zab, 'persist-accepted-epoch', 6],
];

test.each(MISSED.map(([plugin, rule, choices]) => ({ name: plugin.protocol.name, plugin, rule, choices })))(
  '$name without $rule: $choices choices violate a property that depends on it',
  ({ plugin, rule, choices }) => {
    const proof = searchViolation(plugin, rule, 20_000)!;
    expect(plugin.rules.find(({ id }) => id === rule)!.guards).toContain(proof.verdict.property);
    expect(proof.trace.script).toHaveLength(choices);
    const { scenario } = proof.trace;
    expect(propertiesViolatedBy(plugin, proof.trace)).toContainEqual(proof.verdict);
    // Search again instead of replaying, because the same choices may not be possible with the rule on.
    expect(
      searchViolation(plugin, rule, 500, { ...setupFor(plugin, [rule]), scenario: { ...scenario, off: [] } }),
    ).toBeNull();
  },
);

test('the shortest violation has the same length without symmetry reduction', () => {
  const setup = setupFor(raft, ['keep-vote-on-step-down']);
  const lengths = [true, false].map((symmetric) => {
    const search = new Search(new PluginSpace(raft, setup, symmetric), {
      order: 'breadth',
      bounds: NO_BOUNDS,
      all: false,
      seed: 1,
    });
    while (search.advance(10_000));
    const proof = proofOf(search)!;
    return [proof.verdict.property, proof.trace.script.length];
  });
  expect(lengths).toEqual([
    ['Monotone', 5],
    ['Monotone', 5],
  ]);
});
