/** ZAB under random faults: ensembles of all sizes and settings, observers, small windows and counters, busy clients. */
import { Rng } from '#base/rng.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import type { Millis, NodeId, RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { linkId } from '#model/world.ts';
import {
  FAULT_NAMES,
  testsInTurn,
  withFaults,
  type FaultMix,
  type FaultName,
  type TestsByRule,
} from '#protocols/shared/kit/verify/faults.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { roughNetwork, someClients } from '#protocols/shared/kit/verify/random-tests.ts';
import type { ZabRule } from '#protocols/zab/node/rules.ts';
import { withLaggingServers } from '#protocols/shared/kit/verify/lagging-servers.ts';
import { withRareCases, withRareSettings, type RareSettings } from '#protocols/shared/kit/verify/rare-cases.ts';
import { zabAudit } from './audit.ts';

const TESTS_BY_RULE: TestsByRule<ZabRule> = {
  'finalize-wait': coldStart,
  'refuse-old-epoch': coldStart,
  'acks-end-with-connection': lateMessages,
  'ack-epoch-once': lateWords,
};

const USUAL_FAULTS = FAULT_NAMES.filter((name) => name !== 'timer');

/**
 * Picks the dedicated random test for a rule that is off, or else a general one. Every fourth general test focuses on
 * elections. If all rules are on, every fifth resets connections.
 */
function usualTest(seed: number, off: readonly RuleId[]): RandomTest {
  if (off.length === 0 && seed % 5 === 0) return resettingZab(seed);
  return testsInTurn(TESTS_BY_RULE, seed % 4 === 3 ? frequentElections : randomZab, seed, off);
}

const RARE_SETTINGS: RareSettings = {
  strictFsync: [false],
  clientConnections: [false],
  retryAfter: [200],
  giveUpAfter: [400],
  waitForLeader: [true],
};

const unusualTest = (seed: number): RandomTest => withRareSettings(randomZab(seed), RARE_SETTINGS);

function laggingTest(seed: number): RandomTest {
  const { scenario } = randomZab(seed);
  const config = { ...scenario.config, sessionLimit: 16, counterLimit: 10_000 };
  const cluster = { ...scenario, servers: servers(Math.max(3, scenario.servers.length)), config };
  return withLaggingServers(cluster, { reads: ['get KEY', 'get KEY sync'] });
}

export const zabTests: RandomTests = withRareCases(usualTest, { 1: unusualTest, 4: overtakenRequests, 5: laggingTest });
zabTests.audit = zabAudit;
zabTests.deep = { faults: allFaults };

/** Resets server and client connections, with no session table, as in ZooKeeper. */
function resettingZab(seed: number): RandomTest {
  const { scenario, ...randomTest } = randomZab(seed, [], [...USUAL_FAULTS, 'reset', 'reset', 'reset']);
  return { ...randomTest, scenario: { ...scenario, config: { ...scenario.config, sessions: false } } };
}

/**
 * Builds a random test from the given settings and the defaults. Cuts are silent for every other seed. If `mix` is
 * null, no random faults are added to the plan.
 */
function randomTest(
  seed: number,
  off: readonly RuleId[],
  until: Millis,
  particular: Partial<Scenario>,
  mix: FaultMix | null,
  tears = 0,
): RandomTest {
  const usual = { servers: servers(3), clients: ['c1'], disks: {}, network: DEFAULT_NETWORK, config: {}, plan: [] };
  const config = { cuts: seed % 2 === 0 ? 'silence' : 'reset', ...particular.config };
  const scenario: Scenario = { protocol: 'zab', seed, off, ...usual, ...particular, config };
  return { scenario: mix === null ? scenario : withFaults(scenario, seed, mix), until, tears };
}

const load = (at: Millis, node: NodeId, every: Millis): Planned => [
  at,
  { type: 'request', node, command: `workload ${every}ms` },
];

/** Generates an ensemble and its faults from the seed. */
export function randomZab(
  seed: number,
  off: readonly RuleId[] = [],
  faults: readonly FaultName[] = USUAL_FAULTS,
): RandomTest {
  const rng = new Rng(seed * 7919 + 5);
  const all = servers(rng.pick([1, 2, 3, 3, 3, 4, 5, 5]));
  const observers = all.length > 2 && rng.once(3) ? all.slice(all.length - 1 - rng.below(all.length - 2)) : [];
  const clients = someClients(rng);
  const calmNetwork = rng.once(2);
  const rough = roughNetwork(rng, 60, 0.03, 0.1);
  const config = {
    observers: observers.join(),
    tickTime: rng.pick([40, 100, 200]),
    initLimit: rng.pick([5, 10]),
    syncLimit: rng.pick([2, 5]),
    finalizeWait: rng.pick([0, 20, 100, 200]),
    notificationMax: rng.pick([200, 800]),
    reads: rng.pick(['local', 'sync']),
    committedLogLimit: rng.pick([0, 2, 5, 32]),
    snapshotEvery: rng.pick([150, 3, 8, 32]),
    fuzzySnapshots: !rng.once(3),
    snapshotPause: rng.pick([1, 20, 100]),
    diskLatency: rng.pick([0, 5, 30]),
    counterLimit: rng.pick([6, 30, 10_000]),
    sessionLimit: rng.pick([1, 2, 16]),
    sessions: !rng.once(6),
  };
  const plan = clients.map((node, i) => load(10 + i, node, 20 + rng.below(100)));
  const mix = {
    faults,
    every: rng.pick([60, 200, 500]),
    // In half of the random tests the second half has no faults, so that liveness can be checked.
    until: rng.once(2) ? 4_000 : 8_000,
    commands: ['append x 1', 'put y 2', 'get x', 'get x sync', 'cas x 1 2', 'delete y'],
  };
  const network = calmNetwork ? DEFAULT_NETWORK : rough;
  return randomTest(seed, off, 8_000, { servers: all, clients, network, config, plan }, mix, seed % 3 === 0 ? 100 : 0);
}

/**
 * Causes constant elections, with link faults and crashes so frequent that servers rarely start serving. Every other
 * ensemble has observers.
 */
export function frequentElections(seed: number, off: readonly RuleId[] = []): RandomTest {
  const rng = new Rng(seed * 31 + 7);
  const count = rng.pick([3, 3, 5]);
  const observers = rng.once(2) ? [`n${count + 1}`, `n${count + 2}`] : [];
  const ensemble = {
    servers: [...servers(count), ...observers],
    config: {
      observers: observers.join(),
      tickTime: rng.pick([100, 200]),
      finalizeWait: rng.pick([0, 0, 5, 30]),
      notificationMax: 200,
      diskLatency: rng.pick([0, 5, 40]),
      snapshotEvery: rng.pick([150, 3]),
      committedLogLimit: rng.pick([2, 32]),
    },
    network: { ...DEFAULT_NETWORK, latency: [2, rng.pick([10, 40, 100])] as const },
    plan: [load(10, 'c1', 40)],
  };
  const faults = ['crash', 'partition', 'oneWay', 'holdLink', 'pause', 'isolateLeader', 'crashLeader'] as const;
  const mix = { faults, every: rng.pick([10, 25, 60]), until: 2_500, commands: [] };
  return randomTest(seed, off, 3_000, ensemble, mix, seed % 3 === 0 ? 100 : 0);
}

/**
 * Servers start with existing disks, each with a prefix of the same history and possibly a later acceptedEpoch. Some
 * crash and restart.
 */
function coldStart(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 7919 + 17);
  const all = servers(rng.pick([3, 4, 5, 5]));
  const history = ['1.1', '1.2', '1.3', '1.4'];
  const disks = Object.fromEntries(
    all.map((id) => [id, { acceptedEpoch: 1 + rng.below(4), currentEpoch: 1, log: history.slice(0, rng.below(5)) }]),
  );
  const slowest = rng.pick([20, 40, 80, 100]);
  const ensemble = {
    servers: all,
    disks,
    network: { ...DEFAULT_NETWORK, latency: [rng.pick([1, 8]), slowest] as const },
    config: {
      tickTime: 4 * slowest,
      finalizeWait: 2 * slowest + rng.below(100),
      notificationMax: 200,
      diskLatency: rng.pick([0, 5, 30]),
      sessions: true,
    },
  };
  const faults = ['crash', 'partition', 'crashLeader', 'holdLink'] as const;
  const mix = { faults, every: rng.pick([50, 200, 800]), until: 1_500, commands: ['put x 1'] };
  return randomTest(seed, off, 1_500, ensemble, rng.once(2) ? null : mix);
}

/**
 * A busy ensemble in which the likely leader's messages reach most servers late, and one server has an unreliable
 * connection to it. Acknowledgements are therefore old by the time they are counted.
 */
function lateMessages(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 7919 + 19);
  const [elected, until] = [700, 4_000];
  const all = servers(rng.pick([4, 5]));
  const clients = ['c1', 'c2', 'c3'];
  const config = {
    tickTime: 200,
    finalizeWait: rng.pick([20, 200]),
    notificationMax: 200,
    diskLatency: rng.pick([0, 5, 40]),
    sessions: rng.once(2),
    committedLogLimit: rng.pick([2, 32]),
    cuts: 'reset',
  };
  const speaker = all.at(-1)!;
  const others = all.filter((id) => id !== speaker);
  const plan: Planned[] = [];
  for (const to of others.filter(() => !rng.once(3))) {
    const least = 50 + rng.below(500);
    plan.push([elected, { type: 'slow', links: [linkId(speaker, to)], latency: [least, least + 20] }]);
  }
  for (const node of clients) plan.push(load(10, node, 5 + rng.below(50)));
  const links = [linkId(rng.pick(others), speaker)];
  for (let at = elected + rng.below(400); at < until; at += 100 + rng.below(400))
    plan.push([at, { type: 'cut', links }], [at + 1, { type: 'mend', links }]);
  const network = { ...DEFAULT_NETWORK, latency: [1, rng.pick([20, 40, 60])] as const };
  const mix = { faults: ['crash', 'pause', 'slowLink'], every: 1_500, until, commands: [] } as const;
  return randomTest(seed, off, until, { servers: all, clients, network, config, plan }, mix);
}

/**
 * Elections at startup. Some servers start late, one crashes repeatedly, votes are resent, and the favourite's messages
 * to the crashing server are delayed. Prospective leaders wait a long time for their supporters.
 */
function lateWords(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 7919 + 23);
  const all = servers(rng.pick([3, 3, 3, 4]));
  const [favourite, restless] = [all.at(-1)!, rng.pick(all.slice(0, -1))];
  const plan: Planned[] = [];
  const down = (node: NodeId, at: Millis, back: Millis) =>
    plan.push([at, { type: 'crash', node }], [back, { type: 'restart', node }]);
  for (const node of all) if (node !== favourite && node !== restless) down(node, 1, 50 + rng.below(400));
  for (let again = 1 + rng.below(8); again > 0; again -= 1)
    plan.push([rng.below(80), { type: 'fire', node: favourite, timer: 'notify' }]);
  for (let falls = 2 + rng.below(3); falls > 0; falls -= 1) {
    const at = 50 + rng.below(600);
    down(restless, at, at + 1 + rng.below(20));
  }
  const links = [linkId(favourite, restless)];
  plan.push([1 + rng.below(60), { type: 'holdLink', links }], [200 + rng.below(600), { type: 'releaseLink', links }]);
  const config = {
    tickTime: 200,
    initLimit: 20,
    finalizeWait: rng.pick([0, 20, 50]),
    notificationMax: rng.pick([200, 800]),
    diskLatency: rng.pick([0, 5]),
    sessions: false,
  };
  const latencies: readonly Scenario['network']['latency'][] = [
    [1, 20],
    [1, 40],
    [10, 40],
  ];
  const network = { ...DEFAULT_NETWORK, latency: rng.pick(latencies) };
  return randomTest(
    seed,
    off,
    1_200,
    { servers: all, config, network, plan: plan.toSorted(([x], [y]) => x - y) },
    null,
  );
}

/** Requests are held up on their way to the leader until their clients have given up and turned to other servers. */
function overtakenRequests(seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 29);
  const until = 5_000;
  const all = servers(3);
  const clients = ['c1', 'c2'];
  const config = {
    reads: 'sync',
    sessions: rng.once(3),
    clientConnections: rng.once(2),
    snapshotEvery: rng.pick([3, 150]),
    retryAfter: 150,
    giveUpAfter: 150,
  };
  const plan: Planned[] = [];
  for (let at = 600; at < until - 600; at += 300 + rng.below(300)) {
    const node = rng.pick(clients);
    const slow = rng.pick(all);
    const other = rng.pick(all.filter((id) => id !== slow));
    const links = rng.once(2) ? [linkId(node, slow)] : all.filter((id) => id !== slow).map((id) => linkId(slow, id));
    plan.push(
      [at, { type: 'holdLink', links }],
      [at, { type: 'request', node, to: slow, command: `append x ${at}` }],
      [at, { type: 'request', node, to: other, command: rng.pick(['get x', `put x ${at}`]) }],
      [at + 150 + rng.below(400), { type: 'releaseLink', links }],
    );
  }
  const mix = { faults: ['crashLeader', 'reset'], every: 1_500, until, commands: [] } as const;
  return randomTest(seed, [], until, { servers: all, clients, config, plan }, mix);
}
