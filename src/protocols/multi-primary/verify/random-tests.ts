/** Random tests with all data types and settings, skewed clocks, and clients that write to any server. */
import { Rng } from '#base/rng.ts';
import type { RuleId } from '#model/protocol.ts';
import { DEEP_FAULTS, type DeepFault } from '#model/deep-tests.ts';
import type { RandomTest } from '#model/random-test.ts';
import { DEFAULT_NETWORK, type Planned } from '#model/trace.ts';
import { servers as serversOf } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { FAULT_NAMES } from '#protocols/shared/kit/verify/faults.ts';
import { roughNetwork, someClients, steadyLoads } from '#protocols/shared/kit/verify/random-tests.ts';
import { randomTestWithRepair } from '#protocols/shared/kit/verify/repair.ts';
import { multiPrimaryAudit } from './audit.ts';

/** The run lasts long enough after the last write for the copies of five servers to converge. */
const COURSE = { repairAt: 3_000, silent: 3_500, until: 7_000, tears: 100 };

const FAULTS = FAULT_NAMES.filter((name) => !['crashLeader', 'isolateLeader', 'timer'].includes(name));

/** The key `any` is written with all three types. */
const COMMANDS = [
  ...['put x 1', 'put x 2', 'delete x', 'get x', 'put any 1', 'increment any', 'add any 1'],
  ...['increment tickets', 'increment tickets 3', 'decrement tickets', 'decrement tickets 2', 'get tickets'],
  ...['add cart milk', 'remove cart milk', 'add cart eggs', 'remove cart eggs', 'get cart'],
];

export function randomTests(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 7919 + 11);
  const servers = serversOf(2 + rng.below(4));
  const clients = someClients(rng);
  const config = {
    conflicts: rng.pick(['siblings', 'last-writer-wins']),
    timestamps: rng.pick(['wall-clock', 'hybrid']),
    pushWrites: !rng.once(4),
    syncEvery: rng.pick([100, 300]),
  };
  const network = rng.once(2) ? DEFAULT_NETWORK : roughNetwork(rng, 80, 0.05, 0.1);
  const plan: Planned[] = [...steadyLoads(rng, clients, 100, 300)];
  for (let at = 20; at < COURSE.repairAt; at += rng.below(120)) {
    plan.push([at, { type: 'request', node: rng.pick(clients), to: rng.pick(servers), command: rng.pick(COMMANDS) }]);
    if (rng.once(30)) plan.push([at, { type: 'clock', node: rng.pick(servers), jump: rng.pick([-300, 100, 2_000]) }]);
  }
  return randomTestWithRepair(
    { protocol: 'multi-primary', servers, clients, seed, off, disks: {}, network, config, plan },
    { faults: FAULTS, every: rng.pick([60, 150, 400]), commands: [] },
    COURSE,
  );
}
randomTests.audit = multiPrimaryAudit;
randomTests.deep = { faults: (): DeepFault[] => [...DEEP_FAULTS, 'disk-loss'] };
