/** Short tests with a few precisely timed faults, which a long random test rarely produces. */
import { Rng } from '#base/rng.ts';
import type { RandomTest } from '#model/random-test.ts';
import type { LinkId } from '#model/ids.ts';
import type { Millis, NodeId, RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { linkId, type Network } from '#model/world.ts';

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];

/**
 * Lease reads in a chain of three servers. The first is the leader and never reaches the last, and messages from the
 * middle one to the last are delayed. The last server may start an election at any time, because the lease does not
 * depend on it. No other timer fires early, since no lease tolerates that. There are no writes, or the last server
 * could not win.
 */
export function leasesInChain(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 7919 + 23);
  const turn = rng.below(3);
  const [first, middle, last] = [0, 1, 2].map((at) => SERVERS[(at + turn) % 3]!) as [NodeId, NodeId, NodeId];
  const timeout = rng.pick([100, 150]);
  const config = {
    reads: 'lease',
    electionTimeout: timeout,
    heartbeat: Math.floor(timeout / rng.pick([2, 3])),
    leaseDrift: 1,
    sessions: false,
    retryAfter: 50,
  };
  const until = 10 * timeout;
  const plan: Planned[] = [
    [10, { type: 'fire', node: first, timer: 'election' }],
    [APART, { type: 'cut', links: bothWays(first, last) }],
  ];
  for (let at = APART + timeout + 10; at < until; at += 1 + rng.below(0.3 * timeout))
    plan.push([at, { type: 'fire', node: last, timer: 'election' }]);
  for (let at = APART + rng.below(timeout); at < until; at += 1 + rng.below(timeout)) {
    const ways = bothWays(first, middle);
    const links = rng.once(2) ? ways : [rng.pick(ways)];
    plan.push([at, { type: 'cut', links }]);
    at += rng.below(2 * timeout);
    plan.push([at, { type: 'mend', links }]);
  }
  for (let at = APART + rng.below(timeout); at < until; at += 1 + rng.below(timeout)) {
    const links = [linkId(middle, last)];
    const latency = rng.below(3 * timeout);
    plan.push([at, { type: 'slow', links, latency: [latency, latency] }]);
    at += 1 + rng.below(2 * timeout);
    plan.push([at, { type: 'slow', links, latency: null }]);
  }
  for (let at = APART + timeout; at < until; at += 10)
    plan.push([at, { type: 'request', node: 'c1', to: first, command: 'get x' }]);
  const test = randomTest({ servers: SERVERS.slice(0, 3), seed, off, config, latency: [3, 8], plan }, until);
  return { ...test, isExact: true };
}

/** The time at which the two ends of the chain are partitioned. */
const APART = 100;

function bothWays(one: NodeId, other: NodeId): readonly LinkId[] {
  return [linkId(one, other), linkId(other, one)];
}

/** The leader crashes permanently during a membership change, and the others must elect a new one. */
export function membersWithoutLeader(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 7919 + 29);
  const servers = SERVERS.slice(0, rng.pick([3, 3, 3, 5]));
  // With an even number of voters, the survivors need the new member after one crash.
  const voters = servers.slice(0, rng.pick([2, 2, 2, servers.length - 1]));
  const config = {
    voters: voters.join(),
    snapshotEvery: rng.pick([0, 4, 64]),
    diskLatency: rng.pick([0, 5, 20]),
    sessions: !rng.once(2),
  };
  const latency = [5, rng.pick([5, 10, 20])] as const;
  const plan: Planned[] = [
    [10, { type: 'fire', node: rng.pick(voters), timer: 'election' }],
    [100, { type: 'request', node: 'c1', command: 'put x 1' }],
  ];
  let at = 150;
  for (let left = rng.pick([1, 1, 2]); left > 0; left -= 1) {
    const command = rng.once(4) ? `remove ${rng.pick(voters)}` : `add ${rng.pick(servers.slice(voters.length))}`;
    at += 50 + rng.below(100);
    plan.push([at, { type: 'request', node: 'c1', command }]);
  }
  at += 20 + rng.below(60);
  const [from, to] = [rng.pick(voters), rng.pick(voters)];
  if (from !== to)
    plan.push(
      [at - rng.below(40), { type: 'cut', links: [linkId(from, to), linkId(to, from)] }],
      [at + 50, { type: 'heal' }],
    );
  plan.push([at, { type: 'crash', node: 'leader' }]);
  return randomTest({ servers, seed, off, config, latency, plan }, at + 5_000);
}

type Params = Pick<Scenario, 'servers' | 'seed' | 'off' | 'config' | 'plan'> & Pick<Network, 'latency'>;

function randomTest({ latency, plan, ...params }: Params, until: Millis): RandomTest {
  const scenario: Scenario = {
    ...params,
    protocol: 'raft',
    clients: ['c1'],
    disks: {},
    network: { ...DEFAULT_NETWORK, latency },
    plan: plan.toSorted(([one], [other]) => one - other),
  };
  return { scenario, until, tears: 0 };
}
