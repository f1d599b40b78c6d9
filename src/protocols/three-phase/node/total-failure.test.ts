import { expect, test } from 'vitest';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';
import threePhase from '#protocols/three-phase/index.ts';
import { memoryOf, type SiteWorld } from '#protocols/three-phase/verify/records.ts';
import { runAndCheck } from '#testing/runs/run-and-check.ts';
import { decisionOf } from './turn.ts';

/** n4 misses the pre-commit, and n2 and n3 fail last. Then n2 commits, but n4 is left alone before it hears of that. */
const PLAN = parsePlan(`
  10ms   request c1>n1 put x 1; put y 2; put z 3
  35ms   crash n4
  45ms   crash n1
  60ms   restart n4
  70ms   restart n1
  85ms   crash n1
  85ms   crash n2
  85ms   crash n3
  150ms  restart n1
  150ms  restart n2
  150ms  restart n3
  185ms  crash n1
  185ms  crash n3
  190ms  deliver n3>n2#12 cut 9
  2000ms restart n2`);

test.each([
  { strictRecovery: true, outcomes: ['commit', 'commit'] },
  { strictRecovery: false, outcomes: ['commit', 'abort'] },
])('after a total failure with strictRecovery=$strictRecovery, n2 and n4 decide $outcomes', (expected) => {
  const { strictRecovery, outcomes } = expected;
  const servers = ['n1', 'n2', 'n3', 'n4'];
  const network = { ...DEFAULT_NETWORK, latency: [10, 10] as const };
  const scenario = { ...threePhase.scenarios[0]!.scenario, servers, network, plan: PLAN, config: { strictRecovery } };
  const { world, violated } = runAndCheck(threePhase, scenario, 3_000, undefined, () => false);
  const outcomeAt = (site: string) => decisionOf(memoryOf((world as SiteWorld).nodes[site])!, 'c1.1')?.outcome;
  expect(['n2', 'n4'].map(outcomeAt)).toEqual(outcomes);
  expect(violated.some(({ property }) => property === 'AC1')).toBe(!strictRecovery);
});
