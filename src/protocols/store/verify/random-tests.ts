/** Random tests: random settings in every layer, under load, with faults and operators' commands. */
import { Rng } from '#base/rng.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, Plain, RuleId } from '#model/protocol.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import { parse } from '#model/text.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { withFaults, type FaultName } from '#protocols/shared/kit/verify/faults.ts';
import { roughNetwork, someClients } from '#protocols/shared/kit/verify/random-tests.ts';
import { hasPrimaries, REPLICATIONS, storeConfig, withDefaults } from '#protocols/store/node/settings.ts';
import { electionTimes, shardName, topologyOf } from '#protocols/store/node/topology.ts';
import { storeAudit } from './audit.ts';

type Config = Scenario['config'];

/** The faults that may hit any node or link. */
const FAULTS: readonly FaultName[] = ['crash', 'partition', 'oneWay', 'holdLink', 'loss', 'reset', 'slowLink', 'clock'];
const [FAULTS_FROM_MS, FAULTS_UNTIL_MS, END_MS] = [400, 2_800, 4_000];

/** Each of these settings keeps its default in half of the tests. */
const OPTIONS: { readonly [key: string]: readonly Plain[] } = {
  copies: [1, 2, 3, 4, 5],
  spareShards: [1, 2],
  sharding: ['consistent-hash', 'range', 'directory'],
  workload: ['ycsb-b', 'ycsb-d', 'ycsb-f', 'ycsb-f', 'ycsb-f'],
  readFrom: ['leader', 'any'],
  cache: [false, true],
  cacheTtl: [50, 500],
  lease: [20, 100],
  deduplication: [true, true, false],
  chunksPerFile: [1, 2],
  backup: ['snapshots', 'continuous', 'continuous'],
  linger: [0, 2, 40],
  diskLatency: [2, 15],
  replicationLag: [5, 200],
  snapshotEvery: [2, 8],
  routerTimeout: [30, 100],
  routerRetryBudget: [0],
  dropDuplicates: [false],
  algorithm: ['least-connections', 'random', 'hash'],
  maxConnections: [3, 20],
  responseTimeout: [60, 400],
  loop: ['open', 'closed', 'paced'],
  keyDistribution: ['uniform'],
  serviceTime: [0, 4, 12],
  workers: [3],
  queueLimit: [1, 5],
  queueOrder: ['lifo', 'codel', 'deadline'],
  dropExpired: [true],
  clientCancels: [true],
  clientRetries: [1, 3],
  clientBackoff: [50],
  clientRetryBudget: [10],
};

/** These have a generator of their own, so that a seed keeps the settings above. */
const PLACEMENT_OPTIONS: { readonly [key: string]: readonly Plain[] } = {
  zones: [2, 3],
  zoneLatency: [3, 25],
  window: [1, 3],
  electionTimeout: [120, 300],
  readFrom: ['read-index', 'lease'],
};

/** Adds those of the further options that fit the settings so far. `fixed` overrides them. */
function withPlacement(rng: Rng, config: Config, fixed: Config): Config {
  const drawn = Object.entries(PLACEMENT_OPTIONS).flatMap(([key, values]) =>
    rng.once(2) ? [[key, rng.pick(values)]] : [],
  );
  const { zones = 1, readFrom, ...others } = Object.fromEntries(drawn) as Config;
  const { copies, routers, replication } = storeConfig({ config: withDefaults(config) });
  const placed = {
    ...config,
    ...others,
    zones: Math.min(Number(zones), Math.max(copies, routers)),
    ...(replication === 'raft' && readFrom !== undefined && { readFrom }),
    ...Object.fromEntries(Object.entries(fixed).filter(([key]) => key in PLACEMENT_OPTIONS)),
  };
  if (!('electionTimeout' in others) || 'electionTimeout' in fixed) return placed;
  const full = storeConfig({ config: withDefaults(placed) });
  return { ...placed, electionTimeout: Math.max(full.electionTimeout, electionTimes(full).least) };
}

/** Slow disks, transfers and the loss of a zone. */
function placementPlan(rng: Rng, config: Config): readonly Planned[] {
  const { shards, copies, zones } = storeConfig({ config: withDefaults(config) });
  return Array.from({ length: rng.below(4) }).flatMap((): Planned[] => {
    const [shard, zone] = [rng.below(shards), `zone:z${1 + rng.below(Math.min(zones, copies))}`];
    const [leader, all] = [`leader:${shardName(shard)}`, topologyOf(config).shards[shard]!.join()];
    const [begins, ends] = rng.pick([
      [`request ${leader} disk ${rng.pick([20, 200])}ms`, `request ${all} disk off`],
      [`request ${zone} disk 50ms`, `request ${zone} disk off`],
      [`crash ${zone}`, `restart ${zone}`],
      ...(copies > 1 ? [[`request ${leader} transfer`, `request ${leader} transfer`]] : []),
    ]);
    const at = FAULTS_FROM_MS + rng.below(FAULTS_UNTIL_MS - FAULTS_FROM_MS);
    return [
      [at, parse(begins!)],
      [at + 1 + rng.below(600), parse(ends!)],
    ];
  });
}

/** `fixed` overrides the random settings. */
function randomConfig(rng: Rng, fixed: Config): Config {
  const drawn = Object.entries(OPTIONS).flatMap(([key, values]) => (rng.once(2) ? [[key, rng.pick(values)]] : []));
  const size = { replication: rng.pick(REPLICATIONS), shards: 1 + rng.below(2), routers: 1 + rng.below(3) };
  const load = { rate: 20 + rng.below(60), users: 4 + rng.below(8), think: 100, keys: rng.pick([2, 6, 30]) };
  const failureTimeout = rng.pick([100, 200, 400]);
  const timeouts = { clientTimeout: rng.pick([200, 1_000]), failureTimeout, pingInterval: failureTimeout / 2 };
  const locks = rng.pick(['none', 'unfenced', 'fenced', 'fenced']);
  const layers = {
    locks,
    distinctChunks: rng.pick([4, 40]),
    backupInterval: rng.pick([300, 1_100]),
    archiveInterval: 200,
  };
  const config = { ...size, ...load, ...timeouts, ...layers, ...Object.fromEntries(drawn), ...fixed };
  const full = storeConfig({ config: withDefaults(config) });
  if (full.workload !== 'ycsb-f') delete config.locks;
  if (hasPrimaries(full) && full.copies === 1) delete config.copies;
  return config;
}

/** The lines that start something, and those that end it a little later. */
type Incident = readonly [begins: readonly string[], ends: readonly string[]];

const onLinks = (fault: string, links: readonly string[], amount: string): Incident => [
  [`${fault} ${links.join()} ${amount}`],
  [`${fault} ${links.join()} off`],
];

/** Faults that aim at the leaders, the routers and the monitor. */
function randomIncident(rng: Rng, { config, servers }: Scenario): Incident {
  const { shards, routers } = topologyOf(config);
  const shard = rng.below(shards.length);
  const [copies, leader, router] = [shards[shard]!, `leader:${shardName(shard)}`, rng.pick(routers)];
  const each = (verb: string) => copies.map((copy) => `${verb} ${copy}`);
  const [copy, other] = [rng.pick(copies), rng.pick(servers.filter((node) => !shards.flat().includes(node)))];
  const others = [...copies, 'monitor'].join();
  const delay = `${50 + rng.below(400)}ms`;
  return rng.pick<Incident>([
    [[`crash ${leader} lose ${1 + rng.below(5)}`], each('restart')],
    [[`crash ${leader}`], each('restart')],
    [each('crash'), each('restart')],
    [[`pause ${leader}`], each('resume')],
    [[`partition ${leader} | ${others}`], ['heal']],
    [[`partition ${leader} | ${others}`], ['heal']],
    onLinks(
      'lossy',
      copies.map((node) => `${node}>${rng.pick([router, 'monitor'])}`),
      '60%',
    ),
    onLinks(
      'slow',
      copies.map((node) => `${router}>${node}`),
      delay,
    ),
    onLinks(
      'slow',
      copies.map((node) => `monitor>${node}`),
      delay,
    ),
    onLinks(
      'slow',
      [...copies.filter((node) => node !== copy), router].map((node) => `${node}>${copy}`),
      delay,
    ),
    [['crash monitor'], ['restart monitor']],
    [[`pause ${other}`], [`resume ${other}`]],
    [[`crash ${other}`], [`restart ${other}`]],
    [[`crash ${router}`, `restart ${router}`], []],
    [['crash c1'], ['restart c1']],
    [[`request ${copy} slowdown 20`], [`request ${copy} slowdown off`]],
  ]);
}

function monitorCommands(rng: Rng, config: Config, hasRestores: boolean): readonly string[] {
  const { spareShards, sharding } = storeConfig({ config: withDefaults(config) });
  const restore = () => (rng.once(2) ? 'restore' : `restore to ${FAULTS_FROM_MS + rng.below(1_500)}ms`);
  const deletion = `delete-keys ${rng.pick(['k1', 'k2*', '*'])}`;
  return [
    ...Array.from({ length: spareShards }, () => 'add-shards 1'),
    ...(sharding === 'directory' ? ['rebalance'] : []),
    ...(hasRestores ? ['backup', restore(), 'backup', restore(), rng.pick([deletion, restore()])] : []),
  ];
}

/** Half of the incidents hit a command of the monitor while it is in progress. */
function randomPlan(rng: Rng, scenario: Scenario): readonly Planned[] {
  const time = (): Millis => FAULTS_FROM_MS + rng.below(FAULTS_UNTIL_MS - FAULTS_FROM_MS);
  const lines = (at: Millis, texts: readonly string[]) => texts.map((text): Planned => [at, parse(text)]);
  const commands = monitorCommands(rng, scenario.config, rng.once(2)).flatMap((command) =>
    lines(time(), [`request monitor ${command}`]),
  );
  const plan = [...commands];
  for (let left = rng.below(9); left > 0; left -= 1) {
    const at = commands.length > 0 && rng.once(2) ? rng.pick(commands)[0] - 20 + rng.below(60) : time();
    const [begins, ends] = randomIncident(rng, scenario);
    plan.push(...lines(at, begins), ...lines(at + 1 + rng.below(rng.pick([50, 900])), ends));
  }
  const jump: Choice = { type: 'clock', node: rng.pick(scenario.servers), jump: rng.pick([-300, 300]) };
  return rng.once(5) ? [...plan, [time(), jump]] : plan;
}

/** Brings back the servers that have crashed in the middle of a step. */
function restarts({ servers }: Scenario): readonly Planned[] {
  return [800, 1_500, 2_200, FAULTS_UNTIL_MS].flatMap((at) =>
    servers.map((node): Planned => [at, { type: 'restart', node }]),
  );
}

function randomTest(seed: number, off: readonly RuleId[], fixed: Config): RandomTest {
  const rng = new Rng(seed * 31 + 11);
  const placement = new Rng(seed * 37 + 5);
  const config = withPlacement(placement, randomConfig(rng, fixed), fixed);
  const calm = { latency: [1, 2], loss: 0, duplicate: 0, reorder: true } as const;
  const network = rng.once(2) ? calm : roughNetwork(rng, 5, 0.01, 0.02);
  const nodes = { servers: topologyOf(config).servers, clients: someClients(rng) };
  const bare: Scenario = { protocol: 'store', ...nodes, config, off, seed, network, plan: [], disks: {} };
  const tears = seed % 3 === 0 ? 400 : 0;
  const mix = { faults: FAULTS, every: rng.pick([300, 2_000]), until: FAULTS_UNTIL_MS, commands: [] };
  const scenario = withFaults(
    {
      ...bare,
      plan: [...randomPlan(rng, bare), ...placementPlan(placement, config), ...(tears > 0 ? restarts(bare) : [])],
    },
    seed,
    mix,
  );
  return { scenario, until: END_MS, tears, tearsUntil: FAULTS_UNTIL_MS };
}

/** Settings with which every property is guaranteed. */
const SAFE = { replication: 'raft', readFrom: 'leader', cache: false, locks: 'fenced' };

const TWO_BUSY_SHARDS = { shards: 2, copies: 1, loop: 'open', rate: 150, keys: 6, workload: 'ycsb-a', backup: 'none' };

/** Settings that make the absence of a rule show sooner. */
const BY_RULE: { readonly [rule: RuleId]: Config } = {
  'apply-once': { routerTimeout: 30, workload: 'ycsb-a' },
  'wait-for-moved-keys': { ...TWO_BUSY_SHARDS, spareShards: 1 },
  'check-fencing-token': { workload: 'ycsb-f', lease: 20, keys: 2 },
  'count-references': { deduplication: true, distinctChunks: 4 },
  'consistent-backup': { ...TWO_BUSY_SHARDS, spareShards: 0 },
  'client-retry-budget': { clientRetries: 3, clientRetryBudget: 10, clientTimeout: 100 },
  'report-failures': { responseTimeout: 60 },
};

/** These rules matter only if the monitor's commands reach one shard much later than another. */
const SLOW_COMMANDS: { readonly [rule: RuleId]: readonly string[] } = {
  'wait-for-moved-keys': ['add-shards 1'],
  'consistent-backup': ['backup', 'restore'],
};

function withSlowCommands({ scenario }: RandomTest, commands: readonly string[]): RandomTest {
  const lines = ['slow monitor>s2a 100ms', ...commands.map((command) => `request monitor ${command}`)];
  const plan = lines.map((line): Planned => [FAULTS_FROM_MS, parse(line)]);
  return { scenario: { ...scenario, plan }, until: 1_500, tears: 0 };
}

function withSettings(settings: Config): RandomTests {
  return (seed, off) => {
    const rule = off[seed % off.length];
    if (rule === undefined) return randomTest(seed, off, settings);
    const test = randomTest(seed, off, { ...SAFE, ...BY_RULE[rule], ...settings });
    return rule in SLOW_COMMANDS ? withSlowCommands(test, SLOW_COMMANDS[rule]!) : test;
  };
}

export const storeTests: RandomTests = Object.assign(withSettings({}), { withSettings });
storeTests.audit = storeAudit;
storeTests.deep = { faults: allFaults };
