/** Random tests: a random product and configuration under load, with faults and operators' commands. */
import { ALGORITHMS, PRODUCTS } from '#balancing/pool.ts';
import { Rng } from '#base/rng.ts';
import type { Plain, RuleId } from '#model/protocol.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { layersOf, nodesFor } from '#protocols/balancer/node/settings.ts';
import { testsInTurn, withFaults, type FaultName, type TestsByRule } from '#protocols/shared/kit/verify/faults.ts';
import { roughNetwork, someClients } from '#protocols/shared/kit/verify/random-tests.ts';
import type { BalancerRule } from './properties.ts';
import { balancerAudit } from './audit.ts';

type Config = Scenario['config'];

const FAULTS: readonly FaultName[] = [
  'crash',
  'pause',
  'partition',
  'oneWay',
  'holdLink',
  'loss',
  'duplication',
  'reset',
  'slowLink',
  'clock',
];
const FAULTS_UNTIL_MS = 3_000;

/** Each of these settings keeps its default in half of the tests. */
const OPTIONS: { readonly [key: string]: readonly Plain[] } = {
  product: PRODUCTS,
  algorithm: ALGORITHMS,
  balancers: [1, 2],
  layers: [1, 2],
  loop: ['open', 'closed', 'paced'],
  weights: ['3, 1', '1, 2, 3', '2, 0'],
  serverOptions: ['s2 backup', 's1 down', 's1 maxConnections=1; s3 backup'],
  sticky: ['cookie', 'source'],
  keepAlive: ['on', 'off'],
  maxConnections: [1, 3],
  maxQueue: [1, 4],
  balancerQueueLimit: [2, 20],
  connectTimeout: [60, 300],
  responseTimeout: [100, 400],
  queueTimeout: [50, 500],
  tries: [0, 2, 4],
  retryOn: ['connect-error, connect-timeout, reset, timeout, 500, 503'],
  redispatch: [-1, 1, 2],
  retryBackoff: [20],
  retryBudget: [10, 50],
  hedgeAfter: [30, 120],
  maxFails: [1, 3],
  failTimeout: [200, 1_000],
  check: [true],
  checkKind: ['http'],
  checkInterval: [150, 400],
  slowStart: [500],
  loadReportInterval: [300],
  serviceDistribution: ['constant', 'exponential', 'lognormal'],
  queueLimit: [2, 10],
  queueOrder: ['lifo', 'adaptive-lifo', 'codel', 'deadline'],
  dropExpired: [true],
  clientCancels: [true],
  clientRetries: [1, 2],
  clientBackoff: [50],
  clientRetryBudget: [10],
  clientBreaker: [50],
  writes: [30],
};

function scenarioOf(seed: number, off: readonly RuleId[], config: Config, parts: Partial<Scenario>): Scenario {
  const network = { latency: [1, 4], loss: 0, duplicate: 0, reorder: true } as const;
  const nodes = { servers: nodesFor(config), clients: ['c1'] };
  return { protocol: 'balancer', ...nodes, config, off, seed, network, plan: [], disks: {}, ...parts };
}

const command = (at: number, node: string, text: string): Planned => [at, { type: 'request', node, command: text }];

/** An operator changes something and undoes it a little later. */
function operate(rng: Rng, scenario: Scenario): readonly Planned[] {
  const { balancers, servers } = layersOf(scenario);
  const [balancer, server] = [rng.pick(balancers), rng.pick(servers)];
  const [node, change, undo] = rng.pick([
    [server, `fail ${rng.pick([30, 100])}% ${rng.pick(['500', '503', 'reset', 'hang'])}`, 'fail off'],
    [server, `slowdown ${2 + rng.below(10)}`, 'slowdown off'],
    [balancer, `${rng.pick(['drain', 'disable'])} ${server}`, `enable ${server}`],
    [balancer, `weight ${server} ${rng.below(4)}`, `weight ${server} 1`],
  ] as const);
  const at = rng.below(FAULTS_UNTIL_MS);
  return [command(at, node, change), command(at + 1 + rng.below(1_500), node, undo)];
}

/** `fixed` overrides the random settings. */
function mixedTest(seed: number, off: readonly RuleId[], fixed: Config = {}): RandomTest {
  const rng = new Rng(seed * 31 + 7);
  const drawn = Object.entries(OPTIONS).flatMap(([key, values]) => (rng.once(2) ? [[key, rng.pick(values)]] : []));
  const load = { servers: 1 + rng.below(4), rate: 10 + rng.below(60), users: 3 + rng.below(10), think: 200 };
  const config = { ...load, clientTimeout: rng.pick([300, 1_000]), ...Object.fromEntries(drawn), ...fixed };
  const bare = scenarioOf(seed, off, config, { clients: someClients(rng), network: roughNetwork(rng, 5, 0.02, 0.02) });
  const plan = Array.from({ length: rng.below(5) }, () => operate(rng, bare)).flat();
  const mix = { faults: FAULTS, every: 400, until: FAULTS_UNTIL_MS, commands: ['get /', 'post /cart'] };
  return { scenario: withFaults({ ...bare, plan }, seed, mix), until: 6_000, tears: seed % 3 === 0 ? 600 : 0 };
}

/** All servers slow down for a while, with settings under which the system must recover afterwards. */
function overloadTest(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 17 + 3);
  const servers = 1 + rng.below(2);
  const isBounded = off.length === 0 && rng.once(2);
  const shedding = isBounded ? { queueLimit: 5 + rng.below(5), clientRetries: rng.below(3) } : { dropExpired: true };
  const algorithm = rng.pick(['round-robin', 'least-connections', 'random', 'two-choices']);
  const config = { servers, algorithm, rate: servers * (25 + rng.below(20)), clientTimeout: 300, ...shedding };
  const end = 1_000 + rng.below(2_000);
  const bare = scenarioOf(seed, off, config, {});
  const slowdowns = (at: number, text: string) => layersOf(bare).servers.map((node) => command(at, node, text));
  const plan = [...slowdowns(100, 'slowdown 20'), ...slowdowns(end, 'slowdown off')];
  return { scenario: { ...bare, plan }, until: end + 6_000, tears: 0 };
}

const fixing = (config: Config) => (seed: number, off: readonly RuleId[]) => mixedTest(seed, off, config);

const BY_RULE: TestsByRule<BalancerRule> = {
  'client-retry-budget': fixing({ clientRetries: 2, clientRetryBudget: 10 }),
  'first-response-wins': fixing({ hedgeAfter: 30, servers: 2 }),
  'retry-budget': fixing({ retryBudget: 10, tries: 4 }),
  'single-trial': fixing({ maxFails: 1, failTimeout: 200 }),
  'drain-keeps-sessions': fixing({ sticky: 'cookie', servers: 2 }),
  'count-own-requests': fixing({ algorithm: 'least-connections', loadReportInterval: 500, servers: 2, weights: '' }),
  'propagate-deadline': overloadTest,
};

const usualTest: RandomTests = (seed, off) => (seed % 8 === 0 ? overloadTest : mixedTest)(seed, off);

export const balancerTests: RandomTests = (seed, off) => testsInTurn(BY_RULE, usualTest, seed, off);
balancerTests.audit = balancerAudit;
balancerTests.deep = { faults: allFaults };
