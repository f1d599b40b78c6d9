/** Random tests over all presets, their options, the three kinds of failover, the operator's commands and all faults. */
import { Rng } from '#base/rng.ts';
import type { Millis, NodeId, Plain, RuleId } from '#model/protocol.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { servers as serverNames } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { anyCommandOf } from '#protocols/shared/kit/verify/administration.ts';
import { FAULT_NAMES, testsInTurn, type TestsByRule } from '#protocols/shared/kit/verify/faults.ts';
import { randomTestOf, roughNetwork, someClients, steadyLoads } from '#protocols/shared/kit/verify/random-tests.ts';
import { membersOf } from '#protocols/primary-backup/node/presets.ts';
import { PRESET_SETTING, PRESETS, productOf, type Product } from '#protocols/primary-backup/node/settings.ts';
import type { PrimaryBackupRule } from '#protocols/primary-backup/node/rules.ts';
import { primaryBackupAudit } from './audit.ts';

type Config = Scenario['config'];

/** Faults happen until `FAULTS_END_MS`. Everything is then repaired, and the cluster has time to recover. */
const FAULTS_END_MS = 6_000;
const END_MS = 12_000;

/** Draws a product's options for a cluster with this many replicas. The timeouts are short enough to expire. */
const OPTIONS: { readonly [product in Product]: (rng: Rng, replicas: number) => Config } = {
  postgres: (rng, replicas) => ({
    synchronous_commit: rng.pick(['on', 'on', 'on', 'remote_write', 'remote_apply', 'local', 'off']),
    synchronous_standby_names: rng.once(2) ? 'default' : `${rng.pick(['FIRST', 'ANY'])} ${1 + rng.below(replicas)} (*)`,
    wal_sender_timeout: rng.pick(['60s', '1s']),
    wal_receiver_timeout: '2s',
  }),
  mysql: (rng, replicas) => ({ ...semiSync(rng), rpl_semi_sync_master_wait_for_slave_count: 1 + rng.below(replicas) }),
  mariadb: (rng) => ({ ...semiSync(rng), 'init-rpl-role': rng.pick(['MASTER', 'SLAVE']) }),
  mongodb: (rng, replicas) => ({
    w: rng.once(4) ? String(1 + rng.below(replicas + 1)) : 'default',
    j: rng.once(3),
    wtimeout: rng.pick([0, 0, 300]),
    readConcern: rng.pick(['local', 'majority', 'linearizable']),
    electionTimeoutMillis: 400 + rng.below(600),
  }),
  redis: (rng) => ({
    'min-replicas-to-write': rng.below(2),
    'min-replicas-max-lag': 1,
    'repl-timeout': 2,
    'repl-backlog-size': '16kb',
    appendonly: rng.pick(['no', 'yes']),
    appendfsync: rng.pick(['always', 'everysec']),
  }),
};

const FENCING = { operator: ['none', 'epoch'], monitor: ['none', 'epoch', 'lease'], election: ['epoch'] };

function semiSync(rng: Rng): Config {
  return {
    rpl_semi_sync_master_wait_point: rng.pick(['default', 'AFTER_SYNC', 'AFTER_COMMIT']),
    rpl_semi_sync_master_timeout: rng.pick([400, 600_000]),
    rpl_semi_sync_master_wait_no_slave: rng.pick(['ON', 'ON', 'OFF']),
    slave_net_timeout: 2,
  };
}

/** The commands that an operator or a client tries now and then, in addition to those that every product has. */
const COMMANDS: { readonly [product in Product]: { readonly operator: string; readonly client: readonly string[] } } = {
  postgres: { operator: 'checkpoint', client: ['put w 1 synchronous_commit=local'] },
  mysql: { operator: 'checkpoint', client: [] },
  mariadb: { operator: 'checkpoint', client: [] },
  mongodb: { operator: 'checkpoint', client: ['put w 1 w=1', 'get x majority'] },
  redis: { operator: 'save', client: ['WAIT 1 200'] },
};

function usualTest(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 31 + 5);
  const preset = rng.pick(PRESET_SETTING.options);
  const { product } = PRESETS[preset];
  const failover = rng.pick(['operator', 'monitor', 'election'] as const);
  const servers = serverNames(3 + rng.below(3));
  const members = membersOf({ servers, config: { failover } });
  const clients = someClients(rng);
  const config: Config = {
    preset,
    failover,
    failoverTimeout: 400 + rng.below(600),
    fencing: rng.pick(FENCING[failover]),
    rejoin: rng.pick(['default', 'default', 'stop', 'rollback', 'full-copy']),
    applyDelay: rng.pick([0, 0, 30, 200]),
    diskLatency: rng.pick([0, 5, 40]),
    logLimit: rng.pick([1_000, 1_000, 8]),
    cuts: rng.pick(['silence', 'silence', 'reset']),
    readFrom: rng.pick(['primary', 'primary', 'replica']),
    readYourWrites: rng.once(2),
    giveUpAfter: 1_500,
    ...OPTIONS[product](rng, members.length - 1),
  };
  const network = roughNetwork(rng, 30, 0.02, 0.05);
  const plan = [...steadyLoads(rng, clients, 60, 200), ...operatorPlan(rng, members, config)];
  const scenario = { protocol: 'primary-backup', servers, clients, config, off, seed, network, plan, disks: {} };
  const commands = ['append x a', 'get x', ...(rng.once(3) ? ['cancel', ...COMMANDS[product].client] : [])];
  const mix = { faults: [...FAULT_NAMES, 'reset', 'slowLink'], every: 150 + rng.below(500), commands } as const;
  const test = randomTestOf(scenario, mix, FAULTS_END_MS, 400);
  const faults = test.scenario.plan.filter(([at]) => at < FAULTS_END_MS);
  const repaired = { ...test.scenario, plan: [...faults, ...repairs(servers, clients, members)] };
  return { ...test, scenario: repaired, until: END_MS, tearsUntil: FAULTS_END_MS };
}

function operatorPlan(rng: Rng, members: readonly NodeId[], config: Config): readonly Planned[] {
  const product = productOf(config);
  const repair = product === 'postgres' ? 'rewind' : 'rebuild';
  const writesAtReplicas = product === 'mysql' || product === 'mariadb';
  const lines: string[] = [];
  for (let at = rng.below(2_000); at < FAULTS_END_MS - 500; at += 1 + rng.below(1_500)) {
    const node = rng.pick(members);
    const other = rng.pick(members.filter((id) => id !== node));
    const [first, second] = rng.pick<readonly string[]>([
      ['pause-apply', 'resume-apply'],
      ['pause-fsync', 'resume-fsync'],
      ['disconnect', 'connect'],
      [COMMANDS[product].operator],
      ['fill 10kb'],
      [repair],
      [rng.pick(['switchover', `switchover ${other}`]), 'switchover abort'],
      ['shutdown'],
      ...(config['failover'] === 'monitor' ? [] : [['promote']]),
      ...(config['failover'] === 'operator' ? [['promote'], [`follow ${other}`], [`${repair} ${other}`]] : []),
    ]);
    lines.push(`${at}ms request ${node} ${first}`);
    if (writesAtReplicas && rng.once(3)) lines.push(`${at}ms request c1>${other} ${rng.pick(['put x e', 'delete y'])}`);
    if (first === 'shutdown') lines.push(`${at + 300}ms restart ${node}`);
    if (second !== undefined) lines.push(`${at + 1 + rng.below(400)}ms request ${node} ${second}`);
  }
  return parsePlan(lines.join('\n'));
}

function repairs(
  servers: readonly NodeId[],
  clients: readonly NodeId[],
  members: readonly NodeId[],
): readonly Planned[] {
  const lines = [
    'heal',
    'loss 0%',
    'latency 8-20ms',
    ...servers.flatMap((id) => [`resume ${id}`, `restart ${id}`]),
    ...members.flatMap((id) => [
      ...members.filter((other) => other !== id).map((other) => `slow ${id}>${other} off`),
      ...['resume-apply', 'resume-fsync', 'connect'].map((command) => `request ${id} ${command}`),
    ]),
  ];
  const last = clients.map((id) => `${FAULTS_END_MS + 2_000}ms request ${id} workload off`);
  return parsePlan([...lines.map((line) => `${FAULTS_END_MS}ms ${line}`), ...last].join('\n'));
}

/** Three synchronous PostgreSQL servers and a monitor. `lines` gets the time of the fault, and returns the plan. */
function focusedTest(config: { readonly [key: string]: Plain }, lines: (at: Millis) => readonly string[]) {
  return (seed: number, off: readonly RuleId[]): RandomTest => {
    const rng = new Rng(seed);
    const at = 300 + rng.below(100);
    const clients = ['c1', 'c2'];
    const sync = { preset: 'postgres-sync', synchronous_standby_names: 'ANY 1 (*)' };
    const plan = [...steadyLoads(rng, clients, 40, 40), ...parsePlan(lines(at).join('\n'))].sort(([a], [b]) => a - b);
    const scenario: Scenario = {
      protocol: 'primary-backup',
      servers: serverNames(4),
      clients,
      config: { ...sync, failover: 'monitor', failoverTimeout: 400, ...config },
      off,
      seed,
      network: DEFAULT_NETWORK,
      plan,
      disks: {},
    };
    return { scenario, until: at + 2_000, tears: 0 };
  };
}

const isolatePrimary = (at: Millis) => [`${at}ms partition n1,c1,c2 | n2,n3,n4`];

const BY_RULE: TestsByRule<PrimaryBackupRule> = {
  'wait-for-replicas': focusedTest({}, isolatePrimary),
  'sync-before-ack': focusedTest({ diskLatency: 60 }, (at) => [
    `0ms request n2 pause-fsync`,
    `0ms request n3 pause-fsync`,
    `${at}ms crash n1`,
    ...['n2', 'n3'].flatMap((id) => [`${at}ms crash ${id} lose 9`, `${at + 50}ms restart ${id}`]),
  ]),
  'hide-until-acknowledged': focusedTest({}, (at) => [
    `${at - 200}ms request c2 workload off`,
    ...isolatePrimary(at),
    `${at}ms request c1 put x 0`,
    ...['x', 'y', 'z'].map((key) => `${at + 200}ms request c2 get ${key}`),
  ]),
  'check-divergence': focusedTest({ rejoin: 'rollback' }, (at) => [
    `${at}ms partition n1,c1 | n2,n3,n4,c2`,
    `${at}ms request c1 put x 0`,
    `${at}ms request n1 fill 1kb`,
    `${at + 1_000}ms heal`,
  ]),
  'snapshot-with-position': focusedTest({}, (at) => [`0ms request c1 append w a`, `${at}ms request n3 rebuild`]),
  'promote-most-advanced': focusedTest({}, (at) => [`${at - 250}ms cut n1-n2`, `${at}ms crash n1`]),
  'failover-quorum': focusedTest({}, (at) => [`${at - 250}ms cut n1-n2`, `${at}ms crash n1`, `${at}ms crash n3`]),
  'reject-old-epoch': focusedTest({ fencing: 'none' }, (at) => [`${at}ms cut n1-n4`, `${at}ms cut n2-c1,n3-c1`]),
  'apply-before-promotion': focusedTest({ applyDelay: 1_500 }, (at) => [`${at}ms crash n1`]),
};

export const primaryBackupTests: RandomTests = (seed, off) => testsInTurn(BY_RULE, usualTest, seed, off);
primaryBackupTests.audit = primaryBackupAudit;
primaryBackupTests.deep = {
  faults: allFaults,
  calmBeforeAudit: 1_500,
  earlyTimers: ['election'],
  administration: anyCommandOf(
    ['switchover', 'switchover abort'],
    ['switchover SERVER', 'switchover abort'],
    ['disconnect', 'connect'],
    ['pause-apply', 'resume-apply'],
    ['pause-fsync', 'resume-fsync'],
  ),
};
