/** Random tests for the situations that the usual ones rarely reach. */
import { Rng } from '#base/rng.ts';
import type { RandomTest } from '#model/random-test.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { randomTestWithRepair } from '#protocols/shared/kit/verify/repair.ts';

/** n1, n2 and n3 own x, y and z, and are the acceptors. */
function clusterOf(seed: number, config: Scenario['config'], lines: readonly string[]): Scenario {
  return {
    protocol: 'two-phase',
    servers: servers(4),
    clients: ['c1', 'c2', 'c3'],
    seed,
    off: [],
    disks: {},
    network: DEFAULT_NETWORK,
    config: { coordinator: 'n4', ...config },
    plan: parsePlan(lines.join('\n')),
  };
}

/** Paxos Commit loses so many messages of the acceptors that most transactions are taken over, often by several servers. */
export function rivalTakeovers(seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 17);
  const repairAt = 3_000;
  const config = {
    paxosCommit: true,
    readOnlyVotes: rng.once(2),
    voteTimeout: rng.pick([60, 120]),
    decisionTimeout: rng.pick([10, 20, 40]),
    retryAfter: 150,
  };
  const links = 'n1-n2,n1-n3,n2-n3';
  const lines = [`0 lossy ${links} ${rng.pick([20, 35, 50])}%`, `${repairAt} lossy ${links} off`];
  for (let at = 1; at < repairAt; at += 30 + rng.below(60)) {
    // Transactions rarely share a key, so one that is in doubt does not hold up the others.
    const keys = rng.pick(['xy', 'yz', 'xz', 'xyz']).split('');
    const ops = keys.map((key) => rng.pick([`put ${key}${at % 4} ${at}`, `get ${key}${at % 4}`]));
    lines.push(`${at} request c${1 + rng.below(3)} ${ops.join('; ')}`);
  }
  const network = { ...DEFAULT_NETWORK, latency: [1, rng.pick([10, 25])] as const, duplicate: rng.pick([0, 0.1]) };
  const mix = { faults: ['crash', 'holdLink', 'pause'], every: 100, commands: [] } as const;
  const course = { repairAt, silent: repairAt, until: 4_000, tears: 300 };
  return randomTestWithRepair({ ...clusterOf(seed, config, lines), network }, mix, course);
}

/** A participant misses a decision, and is away while the others finish more transactions than they keep records of. */
export function longAbsence(seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 19);
  const repairAt = 1_500;
  const config = { paxosCommit: seed % 3 !== 2, presumption: rng.pick(['nothing', 'abort', 'commit']) };
  const fault = rng.pick(['crash n3', 'pause n3', 'partition n3 | n1,n2,n4']);
  const lines = ['1 request c1>n4 put x 1; put z 1', `${21 + rng.below(10)} ${fault}`];
  for (let at = 100; at < repairAt; at += 25) {
    const client = 1 + rng.below(3);
    lines.push(`${at} request c${client} add x${client} 1; add y${client} 1`);
  }
  const restarted = rng.pick(['n1', 'n2', 'n4']);
  lines.push(`${repairAt - 1} crash ${restarted}`);
  const network = { ...DEFAULT_NETWORK, latency: [4, 6] as const };
  const course = { repairAt, silent: repairAt, until: 4_000, tears: 0 };
  const scenario = { ...clusterOf(seed, config, lines), network };
  return randomTestWithRepair(scenario, { faults: [], every: repairAt, commands: [] }, course);
}
