/**
 * Random tests of the ring, with varied cluster sizes and quorums, competing clients, and servers that join and leave.
 */
import { Rng } from '#base/rng.ts';
import { DEEP_FAULTS, type DeepFault } from '#model/deep-tests.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import type { Millis, RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned } from '#model/trace.ts';
import { anyCommandOf } from '#protocols/shared/kit/verify/administration.ts';
import { roughNetwork } from '#protocols/shared/kit/verify/random-tests.ts';
import { randomTestWithRepair } from '#protocols/shared/kit/verify/repair.ts';
import { FAULT_NAMES } from '#protocols/shared/kit/verify/faults.ts';
import { servers as serversOf } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { withRareCases, withRareSettings, type RareSettings } from '#protocols/shared/kit/verify/rare-cases.ts';
import { ringAudit } from './audit.ts';
import { departureWithHints, movesWhileLagging, rivalAdministrators } from './rare-tests.ts';

/** Faults stop first so that repair can work, and then clients stop so that the copies can converge. */
const COURSE = { repairAt: 4_000, silent: 5_000, until: 11_500, tears: 150 };

const FAULTS = FAULT_NAMES.filter((name) => !['crashLeader', 'isolateLeader', 'timer'].includes(name));
const COMMANDS = ['put x 1 blind', 'put x 2', 'get x', 'delete x', 'put y 3 blind', 'get y'];

/** With all rules on, every fifth test removes a server permanently, provided that enough remain for all copies. */
export function usualTest(seed: number, off: readonly RuleId[] = []): RandomTest {
  const randomTest = randomRing(seed, off);
  const { servers, config } = randomTest.scenario;
  const isRemoved = off.length === 0 && seed % 5 === 1 && servers.length > Number(config['copies']);
  return isRemoved ? withRemoval(randomTest) : randomTest;
}

const RARE_SETTINGS: RareSettings = { failover: [false], retryAfter: [300], giveUpAfter: [1_000] };

const unusualTest = (seed: number): RandomTest =>
  withRareSettings(seed % 3 === 0 ? usualTest(seed) : movesWhileLagging(seed), RARE_SETTINGS);

export const ringTests: RandomTests = withRareCases(usualTest, {
  1: departureWithHints,
  2: movesWhileLagging,
  3: rivalAdministrators,
  6: unusualTest,
});
ringTests.audit = ringAudit;
ringTests.deep = {
  faults: (): DeepFault[] => [...DEEP_FAULTS, 'disk-loss'],
  earlyTimers: ['gossip', 'sync', 'probe', 'stream'],
  administration: anyCommandOf(
    ['join SERVER', 'leave SERVER'],
    ['leave SERVER', 'join SERVER'],
    ['remove SERVER', 'join SERVER'],
  ),
};

/** Asks another server to remove one, whether it is down, partitioned or running. It may come back and rejoin. */
function withRemoval({ scenario, ...randomTest }: RandomTest): RandomTest {
  const { seed, servers, plan } = scenario;
  const rng = new Rng(seed * 7919 + 29);
  const removed = rng.pick(servers);
  const to = rng.pick(servers.filter((id) => id !== removed));
  const at = 500 + rng.below(3_000);
  const asks = (when: Millis, command: string): Planned => [when, { type: 'request', node: 'c1', command, to }];
  const lines: Planned[] = [asks(at, `remove ${removed}`)];
  if (rng.once(2)) lines.push([at - rng.below(400), { type: 'crash', node: removed }]);
  if (rng.once(2)) lines.push(asks(at + 500 + rng.below(3_000), `join ${removed}`));
  return { ...randomTest, scenario: { ...scenario, plan: [...plan, ...lines].toSorted(([a], [b]) => a - b) } };
}

/** Generates a cluster and its faults from the seed. */
export function randomRing(seed: number, off: readonly RuleId[] = []): RandomTest {
  const rng = new Rng(seed * 7919 + 5);
  const servers = serversOf(rng.pick([3, 4, 4, 5, 5, 6]));
  const clients = ['c1', 'c2', 'c3'].slice(0, 1 + rng.below(3));
  const copies = rng.pick([2, 3, 3]);
  const moves = rng.once(2) && servers.length > copies + 1;
  const config = {
    copies,
    readQuorum: 1 + rng.below(copies),
    writeQuorum: 1 + rng.below(copies),
    sloppy: rng.once(2),
    conflicts: rng.once(3) ? 'last-writer-wins' : 'siblings',
    tokens: rng.pick([1, 2, 4]),
    members: moves ? servers.slice(0, -1).join() : '',
    racks: rng.once(3) ? servers.map((id, i) => `${id}:${'ab'[i % 2]}`).join(' ') : '',
    smartClients: rng.once(2),
    readRepair: !rng.once(3),
    syncEvery: rng.pick([150, 300]),
    gossipEvery: rng.pick([100, 300]),
    replyTimeout: rng.pick([60, 100, 200]),
    probeEvery: rng.pick([60, 150]),
  };
  const network = rng.once(2) ? DEFAULT_NETWORK : roughNetwork(rng, 100, 0.05, 0.1);
  const asks = (at: number, node: string, command: string): Planned => [at, { type: 'request', node, command }];
  const plan = clients.map((node, i) => asks(10 + i, node, `workload ${40 + rng.below(160)}ms`));
  if (moves) {
    // One server joins and another leaves later. Each must wait if the other is still moving.
    const leaves = rng.pick(servers.slice(0, -1));
    const at = 800 + rng.below(1_500);
    plan.push(asks(at, 'c1', `join ${servers.at(-1)}`));
    plan.push(asks(at + 2_000 + rng.below(1_500), 'c1', `leave ${leaves}`));
  }
  const mix = { faults: FAULTS, every: rng.pick([60, 150, 400]), commands: COMMANDS };
  return randomTestWithRepair(
    { protocol: 'ring', servers, clients, seed, off, disks: {}, network, config, plan },
    mix,
    COURSE,
  );
}
