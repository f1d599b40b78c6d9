/** The end of random tests, so that liveness can be checked: everything is repaired, and then clients stop. */
import type { RandomTest } from '#model/random-test.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { withFaults, type FaultMix } from './faults.ts';

/** When faults end, when steady loads do, when the run does; and every how many effects a step is torn, in each third run. */
interface Course {
  readonly repairAt: Millis;
  readonly silent: Millis;
  readonly until: Millis;
  readonly tears: number;
}

/** The scenario under random faults that end. What it plans itself happens in any case. */
export function randomTestWithRepair(
  scenario: Scenario,
  mix: Omit<FaultMix, 'until'>,
  { repairAt, silent, until, tears }: Course,
): RandomTest {
  const { seed, servers, clients } = scenario;
  const faults = withFaults({ ...scenario, plan: [] }, seed, { ...mix, until: repairAt }).plan;
  const plan = [
    ...repairAll(repairAt, servers),
    ...scenario.plan,
    ...faults.filter(([at]) => at < repairAt),
    ...stopLoads(silent, clients),
  ];
  return {
    scenario: { ...scenario, plan: plan.toSorted(([a], [b]) => a - b) },
    until,
    tears: seed % 3 === 0 ? tears : 0,
    tearsUntil: repairAt - 300,
  };
}

/** Links, servers and clocks are as they should be; only clients go on. */
export function repairAll(at: Millis, servers: readonly NodeId[]): readonly Planned[] {
  return [
    [at, { type: 'heal' }],
    [at, { type: 'loss', probability: 0 }],
    [at, { type: 'duplication', probability: 0 }],
    [at, { type: 'latency', latency: [8, 20] }],
    ...servers.flatMap((node): readonly Planned[] => [
      [at, { type: 'resume', node }],
      [at, { type: 'restart', node }],
      [at, { type: 'clock', node, rate: 1 }],
    ]),
  ];
}

/** Steady loads end. */
export function stopLoads(at: Millis, clients: readonly NodeId[]): readonly Planned[] {
  return clients.map((node): Planned => [at, { type: 'request', node, command: 'workload off' }]);
}
