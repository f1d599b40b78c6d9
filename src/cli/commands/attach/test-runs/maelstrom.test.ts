/** `test` with command lines from Maelstrom's tutorial and the Gossip Glomers challenges. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as launchers from '#cli/commands/attach/process/system-launcher.ts';
import { openSaved } from '#cli/commands/attach/save.ts';
import { lab } from '#cli/lab.ts';
import type { MicroOperation } from '#protocols/attached/node/requests.ts';
import { attachedSource } from '#protocols/index.ts';
import { inPlaceLauncher, onTestClock, type ProgramCode } from '#testing/attach/in-place.ts';
import * as programs from '#testing/attach/workloads/programs.ts';
import { splitArguments } from '#testing/command-line/command-line.ts';
import { sweep } from '#testing/vitest/sweep.ts';

await Promise.all([attachedSource.load(), import('./maelstrom.ts'), import('#cli/commands/attach/modes.ts')]);

const folder = mkdtempSync(join(tmpdir(), 'lab-test-'));
afterAll(() => rmSync(folder, { recursive: true }));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

interface Received {
  readonly src: string;
  readonly dest: string;
  readonly body: {
    readonly type: string;
    readonly txn: readonly MicroOperation[];
    readonly node_ids: readonly string[];
  };
}

/** `received` has every message that reached a program. */
async function run(code: ProgramCode, line: string) {
  const received: Received[] = [];
  const overheard: ProgramCode = (system) => {
    const receive = code(system);
    system.log('started');
    return (text) => {
      received.push(JSON.parse(text));
      receive(text);
    };
  };
  const launcher = vi.spyOn(launchers, 'systemLauncher').mockImplementation(() => inPlaceLauncher(overheard));
  const files = new Map([['nodes.txt', 'n7\nn8\n']]);
  let [out, err] = ['', ''];
  const environment = {
    plugins: [],
    folder,
    write: (text: string) => void (out += text),
    log: (text: string) => void (err += `${text}\n`),
    read: (path: string) => files.get(path)!,
    save: (path: string, text: string) => void files.set(path, text),
  };
  const begin = performance.now();
  const exit = await onTestClock(lab(splitArguments(line), environment));
  return { exit, out, err, files, received, launcher, seconds: (performance.now() - begin) / 1_000 };
}

test(
  'the defaults are Maelstrom’s: lin-kv, n1 to n5, a client per node, 5 requests per second for 60 s',
  { tags: 'slow' },
  async () => {
    const { exit, out, received, seconds } = await run(programs.proxy('lin-kv'), 'test --bin node --seed 1 --json');
    expect([exit, Math.round(seconds), received[0]!.body.node_ids]).toEqual([0, 60, ['n1', 'n2', 'n3', 'n4', 'n5']]);
    expect(new Set(received.map(({ src }) => src).filter((src) => /^c[1-9]/.test(src))).size).toBe(5);
    const [{ faults, report }] = JSON.parse(out).runs;
    expect([faults, report.workload, Math.round(report.figures.rate.reached)]).toEqual([0, 'lin-kv', 5]);
    expect(report.figures.latency.max).toBeLessThan(5);
  },
);

const CHALLENGES: readonly (readonly [line: string, code: ProgramCode])[] = [
  ['-w echo --nodes n1 --log-stderr', programs.echo()],
  ['-w unique-ids --rate 100 --node-count 3 --availability total --nemesis partition', programs.ids()],
  ['-w broadcast --node-count 5 --rate 10', programs.set('sends-once')],
  ['-w broadcast --node-count 3 --rate 10 --nemesis partition --topology tree4', programs.set()],
  ['-w g-set --node-count 3 --latency 100 --latency-dist uniform', programs.set()],
  ['-w g-counter --node-count 3 --rate 20 --nemesis partition', programs.storedCounter('seq-kv')],
  ['-w kafka --node-count 2 --concurrency 2n --rate 50', programs.kafka()],
  [
    '-w lin-kv --node-count 3 --concurrency 4n --rate 30 --nemesis partition,kill --nemesis-interval 1',
    programs.proxy('lin-kv'),
  ],
  ['-w txn-list-append --node-count 2 --concurrency 10n --rate 50', programs.transactions('lin-kv')],
  [
    '-w txn-rw-register --node-count 2 --concurrency 2n --rate 50 --consistency-models read-committed --availability total --nemesis partition',
    programs.localTransactions(),
  ],
];

sweep(CHALLENGES)('a correct program passes: %s', async (line, code) => {
  const { exit, out, err } = await run(code, `test --bin node --time-limit 3 --seed 1 ${line}`);
  expect(exit, out + err).toBe(0);
});

test('a failure is saved in the store, stops further runs, and comes with a command that repeats it', async () => {
  const line = 'test -w broadcast --bin node --node-count 2 --time-limit 2 --rate 20 --nemesis partition --seed 1';
  const { exit, out, files, launcher } = await run(programs.set('sends-once'), `${line} --test-count 5 --json`);
  const { runs, failure } = JSON.parse(out);
  expect([exit, runs.length, launcher.mock.calls.length, files.has(failure.file)]).toEqual([1, 1, 1, true]);
  expect(realpathSync(launcher.mock.calls[0]![0].logs!)).toBe(realpathSync(join(folder, 'store/latest/node-logs')));
  const again = await run(
    programs.set('sends-once'),
    failure.command.replace('consensus-lab ', '').replaceAll("'", '"'),
  );
  expect([again.exit, again.out]).toEqual([1, expect.stringContaining(runs[0].report.violations[0].text)]);
});

test('gossip during the 10 s of recovery is counted', async () => {
  const { out, received } = await run(
    programs.set(),
    'test -w broadcast --bin node --node-count 2 --time-limit 2 --seed 1 --json',
  );
  expect(received.filter(({ body }) => body.type === 'gossip').length).toBeGreaterThanOrEqual(58);
  expect(JSON.parse(out).runs[0].report.figures.messages).toBeGreaterThanOrEqual(58);
});

test.for(['test', 'attach --test'])(
  '%s --rate 0 runs the programs for the time limit, and prints their logs',
  async (name) => {
    const { exit, out, err, seconds } = await run(
      programs.echo(),
      `${name} -w echo --bin node --nodes n1 --time-limit 2 --rate 0 --log-stderr`,
    );
    expect([exit, Math.round(seconds)]).toEqual([0, 2]);
    expect(out).toContain('pass: Programs keep running\n  With --rate 0');
    expect(err).toContain('n1: started');
  },
);

test.for(['send', 'recv'])('--log-net-%s prints each message', async (verb) => {
  const { err } = await run(programs.ids(), `test -w unique-ids --bin node -n n1 --time-limit 0.1 --log-net-${verb}`);
  const logged = [...err.matchAll(/^(send|recv) (.*)$/gm)].map(
    ([, word, json]) => `${word} ${JSON.parse(json!).body.type}`,
  );
  expect(logged.slice(0, 6)).toEqual(
    ['init', 'init_ok', 'generate', 'ts', 'ts_ok', 'generate_ok'].map((type) => `${verb} ${type}`),
  );
});

test.for([
  ['--nodes-file nodes.txt --nodes n1,n2 --node n3', 'n7,n8,n1,n2,n3'],
  ['--node-count 2 --nodes n5', 'n0,n1'],
] as const)('%s names the nodes', async ([flags, names]) => {
  const { received } = await run(programs.echo(), `test --bin node --rate 0 --time-limit 0.1 ${flags}`);
  expect(received[0]!.body.node_ids.join()).toBe(names);
});

test.for([
  ['constant', 100, 100],
  ['uniform', 180, 200],
  ['exponential', 300, 2_000],
] as const)(
  '--latency-dist %s has the given mean, and its run replays',
  { tags: 'slow' },
  async ([distribution, leastMax, mostMax]) => {
    const flags = `--latency 100 --latency-dist ${distribution} --save run.json --seed 1`;
    const { files } = await run(
      programs.ids(),
      `test -w unique-ids --bin node --concurrency 20 --rate 60 --time-limit 2 ${flags}`,
    );
    vi.useRealTimers();
    const { moments } = await openSaved({ plugins: [], read: () => files.get('run.json')! } as never, 'run.json');
    const latencies = moments.flatMap(({ packet: p }) =>
      p?.from === 'lintso' || p?.to === 'lintso' ? [p.due - p.sent] : [],
    );
    expect(Math.abs(latencies.reduce((sum, one) => sum + one) / latencies.length - 100)).toBeLessThan(20);
    expect(Math.max(...latencies)).toBeGreaterThanOrEqual(leastMax);
    expect(Math.max(...latencies)).toBeLessThanOrEqual(mostMax);
  },
);

test('--key-count, --max-txn-length and --max-writes-per-key shape the transactions', async () => {
  const flags = '--key-count 1 --max-txn-length 2 --max-writes-per-key 3';
  const { received } = await run(
    programs.localTransactions(),
    `test -w txn-rw-register --bin node -n n1 --rate 50 --time-limit 1 --seed 1 ${flags}`,
  );
  const transactions = received.flatMap(({ body }) => (body.type === 'txn' ? [body.txn] : []));
  expect(new Set(transactions.map(({ length }) => length))).toEqual(new Set([1, 2]));
  const writes = transactions.flat().filter(([f]) => f === 'w');
  expect(writes).toEqual(writes.map((_, at) => ['w', Math.floor(at / 3), (at % 3) + 1]));
  expect(writes.length).toBeGreaterThan(9);
});

test.for([
  ['test -w echo', '--bin ./my-node'],
  ['test --bin node --nodes alice', '--node-count'],
  ['test --bin node --leave-db-running', 'consensus-lab attach'],
  ['test --bin node --logging-json', '--json'],
  ['test --bin node --username root', 'remove this option'],
  ['test --bin node --latency 5-9 --latency-dist uniform', '--latency 100'],
  ['test --bin node --latency-dist normal', 'exponential'],
  ['test --bin node --nemesis-interval 0', 'at least'],
  ['test --bin node argument --log-stdrr', '--log-stderr'],
  ['attach --test ./node --logging-json', '--json'],
  ['attach --bin node --nemesis partition', 'consensus-lab test'],
] as const)('%s is refused with a suggested alternative', async ([line, substitute]) => {
  const { exit, err, launcher } = await run(programs.echo(), line);
  expect([exit, err, launcher.mock.calls.length]).toEqual([2, expect.stringContaining(substitute), 0]);
});
