/**
 * Switches off each rule of a protocol and checks that a property detects it: with random faults, in one of its
 * scenarios, or with a written plan where random testing would take too long.
 */
import { describe, expect, test } from 'vitest';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, RuleId } from '#model/protocol.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { silencingActions, violatingRun } from './harmless-actions.ts';
import { checkRandomTest, consecutiveSeeds } from './random-checks.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';

/** One of `seeds` random tests, starting at the seed `from`, violates the property. */
interface RandomProof {
  readonly seeds: number;
  readonly from?: number;
  /** Replaces the protocol's usual generator. */
  readonly generate?: RandomTests;
}

interface ScenarioProof<Property, ScenarioId> {
  readonly scenarioId: ScenarioId;
  /** Other rules that must be off too. */
  readonly alsoOff?: readonly RuleId[];
  /** A property that is violated even with all rules on. */
  readonly remains?: Property;
}

/** `scenario` changes a cluster of five servers and one client. With `seeds`, the plan is tried with that many. */
interface PlanProof {
  readonly plan: string;
  readonly scenario: Partial<Scenario>;
  readonly until: Millis;
  readonly seeds?: number;
}

type Proof<Property = string, ScenarioId = string> = { readonly property: Property } & (
  | RandomProof
  | ScenarioProof<Property, ScenarioId>
  | PlanProof
);

export type Proofs<Rule extends string, Property, ScenarioId> = {
  readonly [rule in Rule]:
    | Proof<Property, ScenarioId>
    | readonly [Proof<Property, ScenarioId>, ...Proof<Property, ScenarioId>[]];
};

/** A scenario or a plan must also violate nothing when all rules are on. */
export function testRules(plugin: ProtocolPlugin, generate: RandomTests, proofs: Proofs<string, string, string>): void {
  const cases = plugin.rules.flatMap(({ id: rule, guards }) =>
    [proofs[rule]!].flat().map((proof) => [rule, titleOf(proof), proof, guards] as const),
  );

  describe('without the rule a property is violated', () => {
    sweep(cases)('%s: %s', (rule, _, proof, guards) => {
      expect(guards).toContain(proof.property);
      const off = 'alsoOff' in proof ? [...proof.alsoOff, rule] : [rule];
      const runs = runsOf(plugin, generate, proof, off);
      expect(runs.some((run) => violates(plugin, run, proof.property))).toBe(true);
    });
  });

  describe('a harmless action leaves the property violated', { tags: 'slow' }, () => {
    const sampled = sample('harmless actions in proofs', cases, {
      oneIn: 12,
      name: ([rule, title]) => `${rule} ${title}`,
    });
    test.each(sampled)('%s: %s', (rule, _, proof) => {
      const off = 'alsoOff' in proof ? [...proof.alsoOff, rule] : [rule];
      const run = runsOf(plugin, generate, proof, off).find((one) => violates(plugin, one, proof.property))!;
      const limits = { until: run.until, property: proof.property };
      expect(silencingActions(violatingRun(plugin, run.scenario, withTornSteps(run), limits)!)).toEqual([]);
    });
  });

  describe('with all rules on, the same run has no such violation', () => {
    sweep(cases.filter(([, , proof]) => 'plan' in proof || 'scenarioId' in proof))('%s: %s', (_rule, _title, proof) => {
      for (const run of runsOf(plugin, generate, proof, [])) {
        const { violated } = checkRandomTest(plugin, run, () => false);
        expect(violated.map(({ property }) => property)).toEqual('remains' in proof ? [proof.remains] : []);
      }
    });
  });
}

function titleOf(proof: Proof): string {
  if ('scenarioId' in proof) return `${proof.property} in ${proof.scenarioId}`;
  return `${proof.property} in ${'plan' in proof ? 'a plan' : `${proof.seeds} random tests`}`;
}

function runsOf(
  plugin: ProtocolPlugin,
  usual: RandomTests,
  proof: Proof,
  off: readonly RuleId[],
): readonly RandomTest[] {
  if ('scenarioId' in proof) {
    const { scenario, until } = plugin.scenarios.find(({ id }) => id === proof.scenarioId)!;
    return [{ scenario: { ...scenario, off }, until, tears: 0 }];
  }
  if (!('plan' in proof))
    return consecutiveSeeds(proof.seeds, proof.from).map((seed) => (proof.generate ?? usual)(seed, off));
  const cluster = { servers: servers(5), clients: ['c1'], config: {}, network: DEFAULT_NETWORK, disks: {} };
  const scenario = { protocol: plugin.protocol.name, ...cluster, ...proof.scenario, off, plan: parsePlan(proof.plan) };
  return consecutiveSeeds(proof.seeds ?? 1).map((seed) => ({
    scenario: { ...scenario, seed },
    until: proof.until,
    tears: 0,
  }));
}

/** Also expects a complete text for every violation on the way. */
function violates(plugin: ProtocolPlugin, run: RandomTest, property: string): boolean {
  const isWanted = (verdict: { readonly property: string }) => verdict.property === property;
  const { violated } = checkRandomTest(plugin, run, (now) => now.violated.some(isWanted));
  for (const { property: name, params } of violated)
    expect(plugin.strings.en.properties[name]!.violation(params)).not.toMatch(/undefined|null|NaN|object/);
  return violated.some(isWanted);
}
