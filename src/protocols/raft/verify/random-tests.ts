/** Random tests for Raft, with varied cluster sizes and settings, busy clients and membership changes. */
import { Rng } from '#base/rng.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import type { NodeId, RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import type { RaftRule } from '#protocols/raft/node/rules.ts';
import { anyCommandOf, MEMBERSHIP_CHANGES } from '#protocols/shared/kit/verify/administration.ts';
import { FAULT_NAMES, testsInTurn, withFaults, type TestsByRule } from '#protocols/shared/kit/verify/faults.ts';
import { roughNetwork, someClients, steadyLoads } from '#protocols/shared/kit/verify/random-tests.ts';
import { servers as serversUpTo } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { leasesInChain, membersWithoutLeader } from './short-tests.ts';
import { withLaggingServers } from '#protocols/shared/kit/verify/lagging-servers.ts';
import { withRareCases, withRareSettings, type RareSettings } from '#protocols/shared/kit/verify/rare-cases.ts';
import { raftAudit } from './audit.ts';
import { withNewServers } from './new-servers.ts';

const TESTS_BY_RULE: TestsByRule<RaftRule> = {
  'timer-reset-only-on-grant': coldStart,
  'lease-ends-on-transfer': handovers,
  'stickiness-across-terms': leasesInChain,
  'timer-for-new-voters': membersWithoutLeader,
};

/**
 * With all rules on, half of the tests are short, and half of the rest use production-like timeouts. With a rule off,
 * short timeouts find the violation sooner.
 */
function usualTest(seed: number, off: readonly RuleId[]): RandomTest {
  if (off.length === 0 && seed % 4 === 2) return membersWithoutLeader(seed, off);
  if (off.length === 0 && seed % 4 === 3) return leasesInChain(seed, off);
  const randomTest = testsInTurn(TESTS_BY_RULE, randomRaft, seed, off);
  return off.length === 0 && seed % 2 === 1 ? slowed(randomTest, new Rng(seed * 7919 + 2).pick([2, 4, 6])) : randomTest;
}

const RARE_SETTINGS: RareSettings = {
  strictFsync: [false],
  strictPreVote: [false],
  answerAfter: [20, 100],
  leaseDrift: [2],
  retryAfter: [80],
  giveUpAfter: [1_500],
  rotateServers: [false],
  waitForLeader: [true],
};

function unusualTest(seed: number): RandomTest {
  const test = withLearners(randomRaft(seed));
  // Without a session, a client gives up a write at its first timeout, which must therefore outlast a forwarded write.
  const settings = test.scenario.config['sessions'] ? RARE_SETTINGS : { ...RARE_SETTINGS, retryAfter: [150] };
  return withRareSettings(test, settings);
}

const anyChange = anyCommandOf(...MEMBERSHIP_CHANGES, ['learner SERVER', 'add SERVER'], ['transfer SERVER']);

/** Any number of the servers may be learners, and most clusters serve reads at every server. */
function laggingTest(seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 53);
  const servers = serversUpTo(rng.pick([3, 3, 4, 5]));
  const voters = rng.pick([1, 1, 2, 3, 3, servers.length, servers.length]);
  const config = {
    voters: servers.slice(0, voters).join(),
    learners: rng.once(4) ? '' : servers.slice(voters).join(),
    reads: rng.pick(['read-index', 'lease']),
    answerAfter: rng.pick([0, 0, 10]),
    followers: rng.once(4) ? 'redirect' : 'forward',
    snapshotEvery: rng.pick([2, 3, 5, 64]),
    batch: rng.pick([1, 16]),
    sessions: rng.once(2),
  };
  const changes = { administration: anyChange, promotion: (server: NodeId) => `transfer ${server}` };
  return withLaggingServers({ protocol: 'raft', seed, servers, config }, rng.once(4) ? {} : changes);
}

export const raftTests: RandomTests = withRareCases(usualTest, { 0: laggingTest, 3: unusualTest, 4: laggingTest });
raftTests.audit = raftAudit;
raftTests.withNewServers = withNewServers;
raftTests.deep = {
  faults: allFaults,
  // An early election timeout is a fast clock, which no lease tolerates.
  earlyTimers: ({ config }) => (config['reads'] === 'lease' ? ['heartbeat'] : ['election', 'heartbeat']),
  administration: anyChange,
};

/** Makes learners of the servers that are not voters. */
function withLearners({ scenario, ...test }: RandomTest): RandomTest {
  const { servers, config } = scenario;
  const learners = servers.filter((id) => !String(config['voters']).split(',').includes(id)).join();
  return { ...test, scenario: { ...scenario, config: { ...config, learners } } };
}

/**
 * Slows a test's heartbeats, timeouts, faults and clients by a factor, leaving the network unchanged. A factor of 6
 * gives roughly etcd's election timeout.
 */
function slowed({ scenario, until, ...randomTest }: RandomTest, times: number): RandomTest {
  const plan = scenario.plan.map(([at, choice]): Planned => {
    if (choice.type !== 'request') return [at * times, choice];
    const command = choice.command.replace(/^workload (\d+)ms$/, (_, every) => `workload ${Number(every) * times}ms`);
    return [at * times, { ...choice, command }];
  });
  // These runs commit so much that a server restarting without a snapshot would exceed the per-step limit.
  const config = {
    ...scenario.config,
    heartbeat: 50 * times,
    electionTimeout: 150 * times,
    snapshotEvery: scenario.config['snapshotEvery'] || 64,
  };
  return { ...randomTest, scenario: { ...scenario, config, plan }, until: until * times };
}

/**
 * Generates a cluster and its faults from the seed. `keeping` turns on pre-vote and check-quorum, which the liveness
 * properties require.
 */
export function randomRaft(seed: number, off: readonly RuleId[] = [], keeping = off.length > 0): RandomTest {
  const rng = new Rng(seed * 7919 + 1);
  const count = rng.pick([1, 2, 3, 3, 4, 5, 5]);
  const servers = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const voters = rng.once(2) ? servers : servers.slice(0, Math.max(1, count - 1 - rng.below(2)));
  const clients = someClients(rng);
  const reads = rng.pick(['log', 'read-index', 'lease']);
  const calmNetwork = rng.once(2);
  const rough = roughNetwork(rng, 100, 0.05, 0.1);
  const preVote = !rng.once(3);
  const config = {
    reads,
    voters: voters.join(),
    preVote: keeping || preVote,
    // A lease relies on voters ignoring vote requests.
    checkQuorum: !rng.once(3) || reads === 'lease' || keeping,
    snapshotEvery: rng.pick([0, 4, 16]),
    batch: rng.pick([1, 2, 16]),
    window: rng.pick([2, 64]),
    followers: rng.pick(['redirect', 'forward']),
    diskLatency: rng.pick([0, 5, 40]),
    sessionLimit: rng.pick([1, 2, 16]),
    sessions: !rng.once(6),
  };
  const plan = steadyLoads(rng, clients);
  const network = calmNetwork ? DEFAULT_NETWORK : rough;
  const scenario: Scenario = { protocol: 'raft', servers, clients, seed, off, disks: {}, network, config, plan };
  const every = rng.pick([30, 100, 300]);
  const commands = ['append x 1', 'put y 2', 'get x', ...administration(rng, servers)];
  const until = 6_000;
  const faulty = withFaults(scenario, seed, { faults: FAULT_NAMES, every, until, commands });
  // No lease is safe if a voter's election timer fires early.
  const early = off.length > 0 || reads !== 'lease';
  const allowed = early ? faulty.plan : faulty.plan.filter(([, { type }]) => type !== 'fire');
  return { scenario: { ...faulty, plan: allowed }, until, tears: seed % 3 === 0 ? 100 : 0 };
}

/** Every other run changes the members and transfers leadership. */
function administration(rng: Rng, servers: readonly string[]): readonly string[] {
  if (rng.once(2)) return [];
  return servers.flatMap((id) => [
    `add ${id}`,
    `remove ${id}`,
    `learner ${id}`,
    `transfer ${id}`,
    `members ${servers.filter((other) => other === id || !rng.once(3)).join()}`,
  ]);
}

/** All servers start at once with logs of different lengths and uncorrected clocks. There are no further faults. */
function coldStart(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 7919 + 17);
  const servers = Array.from({ length: rng.pick([3, 4, 5, 5]) }, (_, i) => `n${i + 1}`);
  const disks = Object.fromEntries(
    servers.map((id) => [id, { currentTerm: 1 + rng.below(2), log: Array.from({ length: rng.below(4) }, () => 1) }]),
  );
  const network = { ...DEFAULT_NETWORK, latency: [1, 10 + rng.below(30)] as const };
  const config = { electionTimeout: rng.pick([100, 150]), reads: rng.pick(['log', 'read-index']) };
  const plan = servers.flatMap((node): readonly Planned[] =>
    rng.once(3) ? [[1, { type: 'clock', node, rate: rng.pick([0.25, 0.5, 2, 3, 4]) }]] : [],
  );
  const scenario: Scenario = { protocol: 'raft', servers, clients: ['c1'], seed, off, disks, network, config, plan };
  const faults = ['crash', 'partition', 'oneWay', 'loss'] as const;
  const commands = ['put x 1', 'get x'];
  const faulty = withFaults(scenario, seed, { faults, every: 200, until: rng.pick([1, 200, 600]), commands });
  const mended = 800;
  const troubles = faulty.plan.filter(([at]) => at < mended);
  const repairs: readonly Planned[] = [
    [mended, { type: 'heal' }],
    [mended, { type: 'loss', probability: 0 }],
    ...servers.map((node): Planned => [mended, { type: 'restart', node }]),
  ];
  return { scenario: { ...faulty, plan: [...troubles, ...repairs] }, until: mended + 32 * 150, tears: 0 };
}

/**
 * Transfers leadership repeatedly on a fast network with some slow links, while clients with short timeouts use lease
 * reads.
 */
function handovers(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 7919 + 19);
  const servers = Array.from({ length: rng.pick([3, 3, 3, 4, 5]) }, (_, i) => `n${i + 1}`);
  const clients = ['c1', 'c2', 'c3'].slice(0, 1 + rng.below(3));
  const electionTimeout = rng.pick([160, 200]);
  const config = {
    reads: 'lease',
    preVote: !rng.once(3),
    checkQuorum: true,
    electionTimeout,
    heartbeat: Math.floor(electionTimeout / rng.pick([2, 3, 4])),
    snapshotEvery: rng.pick([0, 16]),
    retryAfter: rng.pick([10, 50]),
  };
  const network = { ...DEFAULT_NETWORK, latency: [1, rng.pick([3, 6, 10])] as const };
  const load = (): Planned => [10, { type: 'request', node: 'c1', command: `workload ${5 + rng.below(40)}ms` }];
  const plan = rng.once(3) ? [load()] : [];
  const scenario: Scenario = { protocol: 'raft', servers, clients, seed, off, disks: {}, network, config, plan };
  const until = 1_500;
  const reads = ['get x', 'get y'];
  const reading = withFaults(scenario, seed, { faults: [], every: rng.pick([5, 10]), until, commands: reads });
  const faults = ['slowLink', 'holdLink', 'oneWay', 'pause'] as const;
  const commands = ['put x 1', ...servers.map((id) => `transfer ${id}`)];
  const moving = withFaults(reading, seed, { faults, every: rng.pick([30, 100]), until, commands });
  return { scenario: rng.once(2) ? moving : withLateSuccessor(reading, electionTimeout, rng), until, tears: 0 };
}

/** Pauses a transfer's target at about the time of TimeoutNow, which random faults rarely hit, until the leader gives up. */
function withLateSuccessor(scenario: Scenario, electionTimeout: number, rng: Rng): Scenario {
  const { clients, network } = scenario;
  const operator = `c${clients.length + 1}`;
  const asked = 300 + rng.below(500);
  const paused = asked + rng.below(4 * network.latency[1]);
  const resumed = paused + electionTimeout + rng.below(50);
  const lines: readonly Planned[] = [
    [1, { type: 'fire', node: 'n1', timer: 'election' }],
    [asked, { type: 'request', node: operator, to: 'n1', command: 'transfer n2' }],
    [paused, { type: 'pause', node: 'n2' }],
    [resumed, { type: 'cut', links: ['n2>n1'] }],
    [resumed, { type: 'resume', node: 'n2' }],
  ];
  const plan = [...scenario.plan, ...lines].toSorted(([a], [b]) => a - b);
  return { ...scenario, clients: [...clients, operator], plan };
}
