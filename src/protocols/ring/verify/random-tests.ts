/** The ring under random faults: clusters of all sizes and quorums, clients that get into each other's way, and servers that come and go. */
import { Dice } from '#base/rng.ts';
import type { RandomTest } from '#model/plugin.ts';
import type { Millis, RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned } from '#model/trace.ts';
import { randomTestWithRepair } from '#protocols/kit/verify/repair.ts';
import { FAULT_NAMES } from '#protocols/kit/verify/faults.ts';
import { servers as serversOf } from '#protocols/kit/scenarios/scenario-spec.ts';

/** When faults end, repair can work; when clients stop, copies can become equal. */
const COURSE = { repairAt: 4_000, silent: 5_000, until: 11_500, tears: 150 };

const FAULTS = FAULT_NAMES.filter((name) => !['crashLeader', 'isolateLeader', 'timer'].includes(name));
const COMMANDS = ['put x 1 blind', 'put x 2', 'get x', 'delete x', 'put y 3 blind', 'get y'];

/** With all rules on a server is removed for good in every fifth random test, where enough are left for all copies. */
export function ringTests(seed: number, off: readonly RuleId[] = []): RandomTest {
  const randomTest = randomRing(seed, off);
  const { servers, config } = randomTest.scenario;
  const isRemoved = off.length === 0 && seed % 5 === 1 && servers.length > Number(config['copies']);
  return isRemoved ? withRemoval(randomTest) : randomTest;
}

/**
 * Another server is told to remove it, whether it is down, cut off or running. It may come back, and may join again.
 */
function withRemoval({ scenario, ...randomTest }: RandomTest): RandomTest {
  const { seed, servers, plan } = scenario;
  const dice = new Dice(seed * 7919 + 29);
  const removed = dice.pick(servers);
  const to = dice.pick(servers.filter((id) => id !== removed));
  const at = 500 + dice.below(3_000);
  const asks = (when: Millis, command: string): Planned => [when, { type: 'request', node: 'c1', command, to }];
  const lines: Planned[] = [asks(at, `remove ${removed}`)];
  if (dice.once(2)) lines.push([at - dice.below(400), { type: 'crash', node: removed }]);
  if (dice.once(2)) lines.push(asks(at + 500 + dice.below(3_000), `join ${removed}`));
  return { ...randomTest, scenario: { ...scenario, plan: [...plan, ...lines].toSorted(([a], [b]) => a - b) } };
}

/** A cluster and its troubles, all by the seed. */
export function randomRing(seed: number, off: readonly RuleId[] = []): RandomTest {
  const dice = new Dice(seed * 7919 + 5);
  const servers = serversOf(dice.pick([3, 4, 4, 5, 5, 6]));
  const clients = ['c1', 'c2', 'c3'].slice(0, 1 + dice.below(3));
  const copies = dice.pick([2, 3, 3]);
  const moves = dice.once(2) && servers.length > copies + 1;
  const config = {
    copies,
    readQuorum: 1 + dice.below(copies),
    writeQuorum: 1 + dice.below(copies),
    sloppy: dice.once(2),
    conflicts: dice.once(3) ? 'last-writer-wins' : 'siblings',
    tokens: dice.pick([1, 2, 4]),
    members: moves ? servers.slice(0, -1).join() : '',
    racks: dice.once(3) ? servers.map((id, i) => `${id}:${'ab'[i % 2]}`).join(' ') : '',
    smartClients: dice.once(2),
    readRepair: !dice.once(3),
    syncEvery: dice.pick([150, 300]),
    gossipEvery: dice.pick([100, 300]),
    replyTimeout: dice.pick([60, 100, 200]),
    probeEvery: dice.pick([60, 150]),
  };
  const network = dice.once(2)
    ? DEFAULT_NETWORK
    : {
        latency: [1, 10 + dice.below(100)] as const,
        loss: dice.once(2) ? 0.05 : 0,
        duplicate: dice.once(2) ? 0.1 : 0,
        reorder: !dice.once(4),
      };
  const asks = (at: number, node: string, command: string): Planned => [at, { type: 'request', node, command }];
  const plan = clients.map((node, i) => asks(10 + i, node, `workload ${40 + dice.below(160)}ms`));
  if (moves) {
    // One joins in the random test, and another leaves after it: each must wait while another one moves.
    const leaves = dice.pick(servers.slice(0, -1));
    const at = 800 + dice.below(1_500);
    plan.push(asks(at, 'c1', `join ${servers.at(-1)}`));
    plan.push(asks(at + 2_000 + dice.below(1_500), 'c1', `leave ${leaves}`));
  }
  const mix = { faults: FAULTS, every: dice.pick([60, 150, 400]), commands: COMMANDS };
  return randomTestWithRepair(
    { protocol: 'ring', servers, clients, seed, off, disks: {}, network, config, plan },
    mix,
    COURSE,
  );
}
