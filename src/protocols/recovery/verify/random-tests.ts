/** Random tests: an operator backs up, removes files and restores at random, while clients write and faults occur. */
import { Rng } from '#base/rng.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Planned } from '#model/trace.ts';
import { servers as serverNames } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { FAULT_NAMES } from '#protocols/shared/kit/verify/faults.ts';
import { randomTestOf, roughNetwork, someClients, steadyLoads } from '#protocols/shared/kit/verify/random-tests.ts';
import { recoveryAudit } from './audit.ts';

const UNTIL_MS = 8_000;
const FAULTS = FAULT_NAMES.filter((name) => name !== 'timer');
const QUERIES = ['append a x', 'delete k1', 'get a', 'count', 'put b 1', 'append k2 y', 'delete-all'];
const ROUTINE = [
  'basebackup',
  'basebackup incremental',
  'basebackup incremental',
  'snapshot',
  'switch-wal',
  'restore-point p',
];

function randomRestore(rng: Rng, now: number): string {
  if (rng.once(8)) return 'restore snapshot';
  const at = [`time=${rng.below(now)}ms`, `xid=${1 + rng.below(40)}`, `lsn=${1 + rng.below(40)}`];
  const target = rng.pick([...at, 'latest', 'latest', 'immediate', 'before-delete', 'name=p']);
  const options = [
    'inclusive=off',
    rng.pick(['timeline=current', 'timeline=1']),
    `backup=b${1 + rng.below(3)}`,
    'wal=keep',
  ];
  return ['restore', target, ...options.filter(() => rng.once(4))].join(' ');
}

function randomOperation(rng: Rng, servers: readonly NodeId[], now: number): readonly [node: NodeId, command: string] {
  const database = rng.pick(servers.filter((id) => id !== 'n3'));
  const roll = rng.below(20);
  if (roll < 12 || now < 1_000) return ['leader', rng.pick(ROUTINE)];
  if (roll < 16) return [database, randomRestore(rng, now)];
  if (roll < 18) return [database, rng.pick(['promote', 'promote', 'promote before-delete'])];
  const files = [`segment=${1 + rng.below(12)}`, `segment=${1 + rng.below(6)}`, `backup=b${1 + rng.below(3)}`];
  return ['n3', `remove ${rng.once(10) ? 'history=2' : rng.pick(files)}`];
}

export const recoveryTests: RandomTests = (seed, off) => {
  const rng = new Rng(seed ^ 0x5eed);
  const servers = serverNames(3 + rng.below(3));
  const clients = someClients(rng);
  const config = {
    archive_mode: !rng.once(10),
    archive_timeout: rng.pick([0, 0, 150, 600]),
    wal_segment_size: rng.pick([2, 4, 16]),
    recovery_target_action: rng.pick(['pause', 'promote', 'promote']),
    recovery_min_apply_delay: rng.pick([0, 0, 700]),
    strictRecovery: rng.once(4),
    copyTime: rng.pick([2, 10, 40]),
    replayTime: rng.pick([1, 5]),
  };
  const plan: Planned[] = [...steadyLoads(rng, clients, 40, 160)];
  for (let at = 100 + rng.below(200); at < UNTIL_MS; at += 20 + rng.below(400)) {
    const [node, command] = randomOperation(rng, servers, at);
    plan.push([at, { type: 'request', node, command }]);
  }
  const network = roughNetwork(rng, 30, 0.03, 0.05);
  const scenario = { protocol: 'recovery', servers, clients, config, off, seed, network, plan, disks: {} };
  return randomTestOf(
    scenario,
    { faults: FAULTS, every: rng.pick([150, 400, 1_000]), commands: QUERIES },
    UNTIL_MS,
    200,
  );
};
recoveryTests.audit = recoveryAudit;
recoveryTests.deep = { faults: allFaults, calmBeforeAudit: 3_000 };
