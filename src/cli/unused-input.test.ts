/**
 * Every part of a command's or a function's input is used, refused, or named in a warning. `ignored-flags.test.ts` has the
 * flags that apply only together with others.
 *
 * @module-tag slow
 */
import { EventEmitter } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { writeWebPage } from '#app/share/web-page-html.ts';
import { setMemoryGuard } from '#base/memory-guard.ts';
import * as library from '#library/index.ts';
import { requireMemory } from '#library/memory.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const lines = (events: readonly object[]): string => events.map((event) => JSON.stringify(event)).join('\n');
const done = (f: string, value: unknown, fields: object = {}) => [
  { process: 0, type: 'invoke', f, value: f === 'read' ? null : value },
  { process: 0, type: 'ok', f, value, ...fields },
];
const timedOut = (count: number): string =>
  lines([
    ...done('write', 0),
    ...Array.from({ length: count }, (_, at) => ({ process: at + 1, type: 'invoke', f: 'write', value: at + 1 })),
    ...done('read', 99),
  ]);
const TEN_FIELDS = Object.fromEntries('abcdghijkl'.split('').map((name) => [name, 1]));

const files: { [path: string]: string } = {
  'twenty-timeouts.jsonl': timedOut(20),
  'fifteen-timeouts.jsonl': timedOut(15),
  'ten-fields.jsonl': lines([...done('write', 1), ...done('read', 1, TEN_FIELDS)]),
  'late-result.jsonl': lines([...done('write', 1), ...done('read', null, { ...TEN_FIELDS, result: 1 })]),
  'scenario.json': JSON.stringify({
    consensusLab: 15,
    protocol: 'raft',
    off: ['vote-once'],
    plan: ['10ms fire n1 election', '10ms fire n2 election'],
  }),
  'two-exercises.txt': 'https://lab.example/#lesson=1\nhttps://lab.example/#lesson=2\n',
  'load.json': JSON.stringify({ consensusLab: 15, protocol: 'balancer', measure: { duration: 2_000, warmUp: 0 } }),
};
const call = (line: string) => commandLine(line, { plugins, files });

/** Figure 8 with its rule as run A, and without it as run B. */
beforeAll(async () => {
  const [a, b] = [await call('run raft figure-8 --save -'), await call('run raft figure-8-broken --save -')];
  files['a.json'] = a.out;
  files['b.json'] = b.out;
  files['pair.json'] = JSON.stringify({ ...JSON.parse(a.out), comparison: { b: JSON.parse(b.out) } });
  files['damaged-pair.json'] = JSON.stringify({ ...JSON.parse(a.out), comparison: { b: {} } });
  const linkOf = async (line: string): Promise<string> => JSON.parse((await call(`${line} --json`)).out).link;
  files['pair.txt'] = `Look at this: https://lab.example/${await linkOf('compare a.json b.json')}\n`;
  const [first, second] = [await linkOf('replay a.json'), await linkOf('replay b.json')];
  files['two-links.txt'] = `First: https://lab.example/${first}\n\nSecond: https://lab.example/${second}\n`;
  const pageOf = (fragment: string) => writeWebPage('<meta name="consensus-lab-run" content="">\n', { fragment });
  files['two-pages.html'] = pageOf(first) + pageOf(second);
  files['one-page-twice.html'] = pageOf(first) + pageOf(first);
  files['one-link-twice.txt'] = `[https://lab.example/${first.slice(0, 30)}…](https://lab.example/${first})\n`;
});

const SWEEP = 'balance --sweep rate=50,100 --for 2s';
const RUN_B = /run B is not checked/;

describe('the command line', () => {
  test.each<[line: string, code: number, said: RegExp]>([
    ['replay pair.json', 1, /run 2 of 2[^]*VIOLATED[^]*failed: run 2\nlink .*&b=/],
    ['replay pair.txt', 1, /failed: run 2/],
    ['replay pair.json --title Both', 1, /Both[^]*failed: run 2\nlink .*&r=/],
    ['replay damaged-pair.json', 2, /run B: /],
    ['replay two-links.txt', 2, /links to several runs/],
    ['replay two-pages.html', 2, /links to several runs/],
    ['replay one-page-twice.html', 0, /^Raft: /],
    ['run two-pages.html', 0, /only the first is used/],
    ['replay one-link-twice.txt', 0, /^Raft: /],
    ['compare pair.txt', 1, /^A .*\nB /],
    ['compare pair.json a.json', 0, RUN_B],
    ['run pair.json', 0, RUN_B],
    ['trace pair.json', 0, RUN_B],
    ['ask pair.json "leader n1"', 0, RUN_B],
    ['shrink pair.json', 2, RUN_B],
    ['check pair.json --model key-value', 4, RUN_B],
    ['run two-links.txt', 0, /only the first is used/],
    ['run load.json --until 10ms', 0, /duration and warm-up have no effect/],
    ['run raft figure-8-broken --on current-term-comit', 2, /did you mean current-term-commit/],
    ['ask raft --on nothing', 2, /vote-once/],
    ['compare raft paxos --on nothing', 2, /vote-once/],
    ['store --on nothing', 2, /nothing/],
    ['balance --rate 5 --on nothing', 2, /nothing/],
    ['run store --servers 7 --until 0', 0, /--servers has no effect/],
    [`${SWEEP} --plan "1s request c1 load 10/s"`, 2, /--sweep sets the load.*"1000ms request c1 load/],
    [`${SWEEP} --set burstRate=200`, 2, /remove --set burstRate/],
    [`${SWEEP} --set rate=5`, 2, /remove --set rate/],
    [`${SWEEP} --plan "5s crash s1"`, 0, /ended before the plan line '5000ms crash s1'/],
    ['grade two-exercises.txt --exercise two-exercises.txt', 2, /--exercise: found several different links/],
    ['explore paxos --set phase1=2 --states 5', 4, /phase1 has no effect with quorums/],
    ['explore paxos --set phase1=2 --liveness --states 5', 4, /phase1 has no effect with quorums/],
    ['fuzz paxos --set quorums=majority --set phase1=2 --seeds 1 --workers 1', 0, /phase1 has no effect with quorums/],
    ['help run replay', 0, /'replay' has no effect/],
    ['store --list shards', 0, /'shards' has no effect/],
    ['check twenty-timeouts.jsonl', 1, /before it: 0 or (\d+ or ){15}others\n/],
    ['check fifteen-timeouts.jsonl', 1, /before it: 0 or 1 or 2 or (\d+ or ){12}15\n/],
    ['check ten-fields.jsonl', 4, /the field j .*\n +…\n/],
    ['check late-result.jsonl', 2, /result/],
  ])('%s exits with %i, and says %s', async (line, expected, said) => {
    const { code, out, err } = await call(line);
    expect(`${out}\n${err}`).toMatch(said);
    expect(code).toBe(expected);
  });

  test('explore has no verdict if its thread runs out of memory', async () => {
    class FullThread extends EventEmitter {
      postMessage(): void {
        const error = Object.assign(new Error('heap full'), { code: 'ERR_WORKER_OUT_OF_MEMORY' });
        queueMicrotask(() => this.emit('error', error));
      }
      terminate(): void {}
    }
    const spy = vi.spyOn(process.getBuiltinModule('node:worker_threads'), 'Worker');
    spy.mockImplementation(FullThread as never);
    onTestFinished(() => spy.mockRestore());
    expect(await call('explore paxos')).toMatchObject({
      code: 4,
      out: expect.stringMatching(/no verdict, because it needs more memory than Node allows/),
    });
  });

  test('each run of a sweep is the run that --rate measures with the same plan', async () => {
    const json = async (line: string) => JSON.parse((await call(`${line} --for 5s --plan "1s crash s1" --json`)).out);
    const [{ points, runs }, alone] = [await json('balance --sweep rate=50,100'), await json('balance --rate 100')];
    expect(points[1].errors).toBeCloseTo(0.26, 1);
    expect(runs[1].checksum).toBe(alone.checksum);
  });
});

describe('attached programs', () => {
  const folder = mkdtempSync(join(tmpdir(), 'unused-input-'));
  const program = join(folder, 'echo.mjs');
  writeFileSync(
    program,
    `import { createInterface } from 'node:readline';
    for await (const line of createInterface({ input: process.stdin })) {
      const { src, dest, body: { type, msg_id, echo } } = JSON.parse(line);
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: type + '_ok', in_reply_to: msg_id, echo } }));
    }`,
  );
  afterAll(() => rmSync(folder, { recursive: true }));

  test.each<[line: string, said: RegExp]>([
    ['attach --test --faults "drop n0>c1 nothing#1"', /"drop n0>c1 nothing#1" was never injected/],
    ['attach --test --nemesis partition', /--nemesis has no effect here; these faults occur between programs/],
    ['test --shrink --faults "drop n0>c1 nothing#1"', /--shrink has no effect/],
  ])('%s says %s', async (line, said) => {
    const rest = `-w echo --node-count 1 --rate 20 --time-limit 0.5 --logs "${folder}" --save run.json`;
    expect((await call(`${line} ${rest} -- "${process.execPath}" "${program}"`)).err).toMatch(said);
  });
});

describe('the library', () => {
  const { ask, checklist, explore, fuzz, measure, place, replay, rounds, run, shrink, sweep } = library;
  const SHORT = { rate: 5, duration: 200 };
  const KEYS = { nodes: ['a', 'b'], keys: ['k'] };
  const REMARK = '1s remark Look here.';

  type Noted = { readonly warnings?: readonly string[]; readonly notes?: readonly string[] };

  test.each<[what: string, said: RegExp, call: () => Noted | Promise<Noted>]>([
    ['run with fixed servers', /option servers has no effect/, () => run('store', { servers: 7, until: 0 })],
    ['run with a remark', /no place for the plan’s remarks/, () => run('raft', { plan: REMARK, until: 0 })],
    ['explore with terms', /limit it with the option timeouts/, () => explore('ring', { terms: 3, states: 5 })],
    [
      'explore without clients',
      /option requests has no effect/,
      () => explore('raft', { clients: 0, requests: 1, states: 5 }),
    ],
    ['explore with many requests', /has only \d default request/, () => explore('raft', { requests: 99, states: 5 })],
    [
      'fuzz with an idle line',
      /"1ms restart n1" had no effect in any run/,
      () => fuzz('paxos', { runs: 1, plan: '1ms restart n1' }),
    ],
    [
      'explore with an unused setting',
      /phase1 has no effect/,
      () => explore('paxos', { settings: { phase1: 2 }, states: 5 }),
    ],
    [
      'fuzz with an unused setting',
      /phase1 has no effect/,
      () => fuzz('paxos', { settings: { quorums: 'majority', phase1: 2 }, runs: 1 }),
    ],
    ['fuzz with a remark', /no place for the plan’s remarks/, () => fuzz('paxos', { runs: 1, plan: REMARK })],
    [
      'measure with two rates',
      /settings.rate takes precedence/,
      () => measure('balancer', { ...SHORT, settings: { rate: 9 } }),
    ],
    [
      'measure with load in its plan',
      /plan has load commands/,
      () => measure('balancer', { ...SHORT, plan: '0s request c1 load 9/s' }),
    ],
    ['measure with a remark', /no place for the plan’s remarks/, () => measure('balancer', { ...SHORT, plan: REMARK })],
    ['measure with fixed servers', /option servers has no effect/, () => measure('store', { ...SHORT, servers: 7 })],
    [
      'sweep with fixed servers',
      /option servers has no effect/,
      () => sweep('store', { ...SHORT, servers: 7 }).runs[0]!,
    ],
    [
      'place with weights',
      /jump ignores weights/,
      () => place('jump', { ...KEYS, nodes: [{ id: 'a', weight: 2 }, 'b'] }),
    ],
    [
      'place with replicas',
      /leave out the option replicas/,
      () => place('redis', { ...KEYS, nodes: ['a', 'b', 'c'], replicas: 2 }),
    ],
    [
      'place with racks',
      /racks and zones have no effect/,
      () => place('ring', { ...KEYS, nodes: [{ id: 'a', rack: 'r' }] }),
    ],
    [
      'place with positions',
      /positions of z have no effect/,
      () => place('ring', { nodes: ['1'], keys: ['2'], ringSize: 9, keyPositions: { z: 3 } }),
    ],
    ['rounds of a comparison', /further runs, which were not used/, () => rounds(files['pair.json']!)],
    ['rounds of two links', /only the first was used/, () => rounds(files['two-links.txt']!)],
    ['ask about a comparison', /further runs, which were not used/, () => ask(files['pair.txt']!, 'leader n1')],
    [
      'shrink of a comparison',
      /further runs, which were not used/,
      () => shrink(JSON.stringify({ ...JSON.parse(files['b.json']!), comparison: { b: {} } })),
    ],
  ])('%s warns: %s', async (_, said, work) => {
    const { warnings = [], notes = [] } = await work();
    expect([...warnings, ...notes].join('\n')).toMatch(said);
  });

  test.each<[what: string, call: () => Noted | Promise<Noted>]>([
    ['explore', () => explore('raft', { terms: 1, requests: 1, states: 5 })],
    ['fuzz', () => fuzz('paxos', { runs: 1, plan: '1ms crash n1' })],
    ['fuzz with a setting that some seeds use', () => fuzz('paxos', { runs: 1, settings: { gridColumns: 2 } })],
    ['measure', () => measure('balancer', { ...SHORT, settings: { algorithm: 'random' } })],
    ['sweep', () => sweep('balancer', { duration: 200, vary: { rate: [5] } }).runs[0]!],
    ['place', () => place('ring', { ...KEYS, nodes: [{ id: 'a', weight: 2, rack: 'r' }, 'b'], replicas: 2 })],
  ])('%s does not warn of options that it uses', async (_, work) => {
    expect((await work()).warnings ?? []).toEqual([]);
  });

  test.each<[what: string, said: RegExp, call: () => unknown]>([
    ['fuzz without faults', /list of faults is empty/, () => fuzz('paxos', { faults: [] })],
    ['replay of two links', /links to several runs/, () => replay(files['two-links.txt']!)],
    ['replay of two pages', /links to several runs/, () => replay(files['two-pages.html']!)],
    ['replay of a damaged run B', /^run B: /, () => replay(files['damaged-pair.json']!)],
    ['checklist with buckets', /buckets/, () => checklist('store', { buckets: true } as object)],
  ])('%s is refused: %s', async (_, said, work) => {
    await expect(async () => work()).rejects.toThrow(said);
  });

  test.each(['pair.json', 'pair.txt'])('replay checks both runs of %s', async (name) => {
    expect(await replay(files[name]!)).toMatchObject({
      ok: false,
      reason: 'violation',
      outcome: { state: 'holds' },
      next: [{ ok: false, properties: { LeaderCompleteness: 'violated' } }],
    });
  });

  test('explore stops at a limit if the heap is nearly full', async () => {
    setMemoryGuard(() => requireMemory(Infinity));
    onTestFinished(() => setMemoryGuard(requireMemory));
    expect(await explore('paxos')).toMatchObject({
      ok: false,
      reason: 'limit',
      outcome: { state: 'not-checked', text: expect.stringContaining('more memory than Node allows') },
    });
  });

  test('replay plays the plan of a scenario', async () => {
    expect((await replay(files['scenario.json']!)).violation).toMatch(/^VoteOnce: /);
  });
});
