/** The cases of the benchmark of growth. A name is a command, or `lib.` and a function, followed by the shape of the input. */
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { history, WORKLOADS } from './histories.ts';
import { etcdLog, inTurn, keyList, lines, nginxPool, PLANS, staleRead, times, type Plan } from './inputs.ts';
import { command, filesAfter, library, loadLibrary, type Case, type Files } from './jobs.ts';

/** The commands and functions without a case, and why. */
export const LEFT_OUT: { readonly [name: string]: string } = {
  new: 'copies a fixed example',
  schemes: 'prints a fixed list',
  scenarios: 'prints a fixed list',
  rules: 'prints a fixed list',
  settings: 'prints a fixed list',
  help: 'prints a fixed text',
  serve: 'serves fixed files until it is stopped',
  attach: 'runs other programs in real time; see the part `attach`',
  test: 'runs other programs in real time, and checks their history as `check` does',
  node: 'runs in real time until its input ends, with the node code that `run` times',
  'lib.checklist': 'makes a fixed set of the runs that `lib.measure` times',
  'lib.protocol': 'returns its argument',
  'lib.BadInput': 'is an error class',
};

type Row = readonly [name: string, size: number, prepare: Case['prepare']];
type Shape = keyof typeof PLANS;

const SHAPES = Object.keys(PLANS) as readonly Shape[];
const RUN = '--servers 3 --plan plan';
const IN_SITES = '--servers "A: a1 a2; B: b1 b2; C: d1" --round-trips 10ms --plan plan';
const SLOW_DISKS = inTurn(
  300,
  'slow disk n1 50ms',
  'write x = $',
  'slow disk n1 stuck',
  'write x = $',
  'slow disk n1 off',
);
const MEMBER_CHANGES = inTurn(300, 'request c1 add n4', 'write x = $', 'request c1 remove n4');
const STALE_RUN = `run raft ${RUN} --clients 2 --set reads=local`;

/** The shapes of plan for each subject that stores keys. The others share most of their code with one that has all. */
const KEY_VALUE: { readonly [subject: string]: readonly Shape[] } = {
  raft: SHAPES,
  'multi-paxos': ['overwrites', 'reads', 'crashes'],
  zab: ['overwrites', 'reads', 'crashes'],
  'primary-backup': ['overwrites', 'reads', 'outage'],
  'multi-primary': ['overwrites', 'reads', 'outage'],
  ring: ['keys', 'hot-key', 'reads'],
  'two-phase': ['keys', 'hot-key', 'reads', 'crashes'],
  'three-phase': ['overwrites'],
  recovery: ['overwrites', 'crashes'],
  sharded: ['overwrites', 'reads'],
};
const LOCKS = ['zookeeper-lock', 'etcd-lock', 'consul-lock', 'chubby', 'redis-lock', 'redlock', 'row-lock'];
const UPLOADS = ['upload a sample 1', 'upload b sample 2', 'read a', 'delete a', 'delete b'].map(
  (one) => `request c1 ${one}`,
);

function runRow(name: string, size: number, plan: Plan, flags = RUN): Row {
  const [subject] = name.split('/');
  return [`run/${name}`, size, (n) => command(`run ${subject} ${flags}`, { plan: plan(n) })];
}

const savedRun = (plan: string, subject = 'raft'): Promise<Files> =>
  filesAfter(`run ${subject} ${RUN} --save run`, { plan });
const failedRun = (n: number): Promise<Files> => filesAfter(`${STALE_RUN} --save run`, { plan: staleRead(n) }, 1);
const example = (name: string): Promise<Files> => filesAfter(`new own.ts --from ${name}`);

/** A command that reads a saved run, which has crashes throughout. */
function onRun(name: string, line: string): Row {
  return [name, 30, async (n) => command(line, await savedRun(PLANS.crashes(n)))];
}

const RUNS: readonly Row[] = [
  ...Object.entries(KEY_VALUE).flatMap(([subject, shapes]) =>
    shapes.map((shape) => runRow(`${subject}/${shape}`, 100, PLANS[shape])),
  ),
  ...LOCKS.map((lock) =>
    runRow(`${lock}/cycles`, 60, inTurn(200, 'request c1 lock x', 'request c1 unlock x'), '--plan plan'),
  ),
  runRow('paxos/proposals', 100, inTurn(200, 'propose v$', 'crash n1', 'restart n1')),
  runRow('balancer/requests', 200, inTurn(50, 'request c1 get /k$'), '--plan plan'),
  runRow('store/requests', 30, inTurn(50, 'request c1 post /k$'), '--plan plan'),
  runRow('file-store/uploads', 30, inTurn(500, ...UPLOADS), '--plan plan'),
  runRow('raft/sites', 100, inTurn(600, 'write x = $', 'crash A', 'restart A', 'isolate B', 'reconnect B'), IN_SITES),
  runRow('raft/slow-disks', 100, SLOW_DISKS),
  runRow('zab/slow-disks', 100, SLOW_DISKS),
  runRow('raft/members', 100, (n) => `500ms server n4 at n1\n${MEMBER_CHANGES(n)}`),
  runRow('raft/summary', 100, PLANS.crashes, `${RUN} --summary`),
  runRow('raft/rounds', 50, PLANS.crashes, `${RUN} --rounds --json`),
  runRow('two-phase/rounds', 100, PLANS.overwrites, `${RUN} --rounds --json`),
  ['run/raft/failing', 100, (n) => command(STALE_RUN, { plan: staleRead(n) }, 1)],
  onRun('replay/crashes', 'replay run'),
  onRun('ask/crashes', 'ask run'),
  ...['zab', 'two-phase'].map((subject): Row => [
    `ask/${subject}`,
    100,
    async (n) => command('ask run', await savedRun(PLANS.keys(n), subject)),
  ]),
  onRun('check/run', 'check run'),
  ...['text', 'edn', 'shiviz', 'svg'].map((format) => onRun(`trace/${format}`, `trace run --format ${format}`)),
  ['check/run-failing', 100, async (n) => command('check run', await failedRun(n), 1)],
  ['shrink/stale-read', 20, async (n) => command('shrink run', await failedRun(n))],
  ['compare/crashes', 30, (n) => command(`compare raft zab ${RUN}`, { plan: PLANS.crashes(n) })],
];

const HISTORIES: readonly Row[] = Object.entries(WORKLOADS).flatMap(([name, workload]): readonly Row[] => [
  [`check/${name}`, 4_000, (n) => command('check history', { history: history(workload, n, true) })],
  [`check/${name}-failing`, 4_000, (n) => command('check history', { history: history(workload, n, false) }, 1)],
]);

const OTHER_COMMANDS: readonly Row[] = [
  ['trace/etcd-log', 3_000, (n) => command('trace etcd.log', { 'etcd.log': etcdLog(n) })],
  ['explore/states', 10_000, (n) => command(`explore raft --timeouts 3 --crashes 2 --states ${n}`, {}, 4)],
  ['fuzz/seeds', 10, (n) => command(`fuzz paxos --seeds ${n} --workers 1`)],
  ['fuzz/plan', 20, (n) => command('fuzz two-phase --seeds 2 --workers 1 --plan plan', { plan: PLANS.keys(n) })],
  ['survive/seeds', 10, (n) => command(`survive raft --seeds ${n}`)],
  ['place/keys', 10_000, (n) => command('place ring --nodes 20 --replicas 3 --keys keys', { keys: keyList(n) })],
  ['place/nodes', 200, (n) => command(`place ketama --nodes ${n} --replicas 3 --keys keys`, { keys: keyList(100) })],
  ['move/keys', 10_000, (n) => command('move ring --from 20 --to 30 --keys keys', { keys: keyList(n) })],
  ['move/nodes', 100, (n) => command(`move ring --from ${n} --to ${2 * n} --keys keys`, { keys: keyList(100) })],
  ['balance/servers', 50, (n) => command('balance conf', { conf: nginxPool(n, 'hash $uri consistent;') })],
  ['balance/duration', 10, (n) => command(`balance --rate 200 --for ${n}s --workers 1`)],
  ['store/duration', 2, (n) => command(`store --users 300 --for ${n}s --workers 1`)],
  ['store/users', 500, (n) => command(`store --users ${n} --for 2s --workers 1`)],
  [
    'verify/plan',
    50,
    async (n) => {
      const tests = `export default { writes: { plan: ${JSON.stringify(PLANS.overwrites(n))} } };`;
      return command('verify own.ts --tests tests.ts', { ...(await example('primary-backup')), 'tests.ts': tests });
    },
  ],
  [
    'grade/links',
    20,
    async (n) => {
      const lab = await loadLibrary();
      const links = await Promise.all(times(n, (seed) => lab.link(lab.run('raft', { seed, until: 500 }).trace)));
      return command('grade list --challenge first-leader', { list: links.join('\n') }, 1);
    },
  ],
  [
    'dedup/files',
    1_000,
    (n) => {
      const folder = mkdtempSync(join(tmpdir(), 'growth-'));
      process.once('exit', () => rmSync(folder, { recursive: true }));
      for (let file = 0; file < n; file++) writeFileSync(join(folder, `${file}`), keyList(file % 100));
      return command(`dedup "${folder}"`);
    },
  ],
];

const traceOf = async (plan: string) => (await loadLibrary()).run('raft', { servers: 3, plan }).trace;
const STALE = { servers: 3, clients: 2, settings: { reads: 'local' } };

const LIBRARY: readonly Row[] = [
  ['lib.run/overwrites', 200, (n) => library((lab) => lab.run('raft', { servers: 3, plan: PLANS.overwrites(n) }))],
  ['lib.run/failing', 100, (n) => library((lab) => lab.run('raft', { ...STALE, plan: staleRead(n) }), false)],
  ...(['replay', 'rounds', 'summary', 'ask', 'link'] as const).map((name): Row => [
    `lib.${name}/partitions`,
    50,
    async (n) => {
      const trace = await traceOf(PLANS.partitions(n));
      return library((lab) => lab[name](trace));
    },
  ]),
  [
    'lib.shrink/stale-read',
    20,
    async (n) => {
      const { run } = await failedRun(n);
      return library((lab) => lab.shrink(run!), false);
    },
  ],
  ['lib.survive/seeds', 10, (seeds) => library((lab) => lab.survive('raft', { seeds }))],
  ['lib.measure/rate', 300, (rate) => library((lab) => lab.measure('store', { rate, duration: 2_000 }))],
  ['lib.sweep/seeds', 2, (seeds) => library((lab) => lab.sweep('balancer', { seeds, duration: 5_000 }))],
  [
    'lib.explore/states',
    5_000,
    (states) => library((lab) => lab.explore('zab', { timeouts: 3, crashes: 2, states }), false),
  ],
  ['lib.fuzz/runs', 4, (runs) => library((lab) => lab.fuzz('two-phase', { runs }))],
  [
    'lib.judge/sequential',
    1_000,
    (n) => {
      const text = history(WORKLOADS.keys, n, true);
      return library((lab) => lab.judge(text, { consistency: 'sequential' }));
    },
  ],
  [
    'lib.place/keys',
    10_000,
    (n) => library((lab) => lab.place('rendezvous', { nodes: times(20, String), keys: times(n, String), replicas: 3 })),
  ],
  [
    'lib.dedup/bytes',
    200_000,
    (n) => {
      const data = new TextEncoder().encode(keyList(n));
      return library((lab) => lab.dedup(times(2, (index) => ({ name: String(index), data }))));
    },
  ],
  [
    'lib.loadProtocol/lines',
    200,
    async (n) => {
      const source = (await example('counter'))['own.ts'] + lines(n, (i) => `function f${i}() { return ${i}; }`);
      // The library remembers the files that it has loaded.
      return library((lab) => lab.loadProtocol(`${source}// ${randomUUID()}`));
    },
  ],
  [
    'lib.verify/runs',
    10,
    async (random) => {
      const source = (await example('primary-backup'))['own.ts']!;
      return library(async (lab) => lab.verify(await lab.loadProtocol(source), { runs: { random } }));
    },
  ],
];

export const CASES: ReadonlyMap<string, Case> = new Map(
  [...RUNS, ...HISTORIES, ...OTHER_COMMANDS, ...LIBRARY].map(([name, size, prepare]) => [name, { size, prepare }]),
);
