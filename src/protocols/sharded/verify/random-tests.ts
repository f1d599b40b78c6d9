/**
 * Random tests of the sharded store, with varied clusters and placements, busy clients, and groups that join and leave.
 */
import { Rng } from '#base/rng.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTest } from '#model/random-test.ts';
import type { NodeId, RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { anyCommandOf } from '#protocols/shared/kit/verify/administration.ts';
import { roughNetwork, someClients } from '#protocols/shared/kit/verify/random-tests.ts';
import { repairAll, stopLoads } from '#protocols/shared/kit/verify/repair.ts';
import { FAULT_NAMES, withFaults } from '#protocols/shared/kit/verify/faults.ts';
import { servers as serversOf } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { shardedAudit } from './audit.ts';

/** The faults end, then clients stop, and then all moves and transactions have time to finish. */
const CALM_FROM = 4_000;
const SILENT_FROM = 6_000;
const ENDS = 10_500;

export function randomSharded(seed: number, off: readonly RuleId[] = []): RandomTest {
  const rng = new Rng(seed * 7919 + 11);
  const servers = serversOf(rng.pick([3, 4, 5, 6]));
  const clients = someClients(rng);
  const rough = roughNetwork(rng, 60, 0.03, 0.1);
  const groups = rng.pick([2, 3]);
  const placement = rng.pick(['slots', 'slots', 'range', 'ring']);
  const config = {
    groups,
    joined: 1 + rng.below(groups),
    placement,
    shards: rng.pick([4, 6, 10]),
    replicas: rng.pick([1, 3, 3, 3]),
    poll: rng.pick([80, 150]),
    voteTimeout: rng.pick([300, 1_500]),
    retryAfter: rng.pick([150, 300]),
    giveUpAfter: rng.pick([1_500, 5_000]),
  };
  const plan = clients.map((node, i): Planned => [
    600 + 10 * i,
    { type: 'request', node, command: `workload ${60 + rng.below(120)}ms` },
  ]);
  const network = rng.once(2) ? DEFAULT_NETWORK : rough;
  const scenario: Scenario = { protocol: 'sharded', servers, clients, seed, off, disks: {}, network, config, plan };
  const faulty = withFaults(scenario, seed, {
    faults: FAULT_NAMES,
    every: rng.pick([100, 300]),
    until: CALM_FROM,
    commands: [],
  });
  const plans = [
    ...faulty.plan.filter(([at]) => at < CALM_FROM),
    ...administration(rng, clients, groups, placement),
    ...repairAll(CALM_FROM, servers),
    ...stopLoads(SILENT_FROM, clients),
  ];
  return {
    scenario: { ...faulty, plan: plans.toSorted(([a], [b]) => a - b) },
    until: ENDS,
    tears: seed % 3 === 0 ? 200 : 0,
    tearsUntil: CALM_FROM - 300,
  };
}
randomSharded.audit = shardedAudit;
randomSharded.deep = {
  faults: allFaults,
  earlyTimers: ['election'],
  administration: anyCommandOf(['join g2', 'leave g2'], ['leave g1', 'join g1'], ['move 1 g2', 'move 1 g1']),
};

/** Random administration: groups join and leave, shards move, and ranges split and merge. */
function administration(rng: Rng, clients: readonly NodeId[], groups: number, placement: string): readonly Planned[] {
  const group = () => `g${1 + rng.below(groups)}`;
  const commands = [
    () => `join ${group()}`,
    () => `leave ${group()}`,
    () => `move ${rng.below(10)} ${group()}`,
    () => `move ${rng.below(4)} ${group()}`,
    () => 'transfer b h 1; get n',
  ];
  if (placement === 'range')
    commands.push(
      () => `split ${rng.below(6)} ${rng.pick(['e', 'k', 'r', 'u'])}`,
      () => `merge ${rng.below(6)}`,
    );
  const planned: Planned[] = [];
  for (let at = 700 + rng.below(600); at < SILENT_FROM - 500; at += 200 + rng.below(900)) {
    planned.push([at, { type: 'request', node: rng.pick(clients), command: rng.pick(commands)() }]);
  }
  return planned;
}
