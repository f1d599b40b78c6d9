/** Tests the library's public API. `e2e/package.spec.ts` runs the documented examples on the installed package. */
import { describe, expect, test } from 'vitest';
import {
  BadInput,
  checklist,
  explore,
  fuzz,
  judge,
  link,
  measure,
  place,
  replay,
  run,
  shrink,
  sweep,
  type Result,
} from './index.ts';

/** A run that violates a property after a few seconds, because of the messages lost with its seed. */
const broken = () => run('raft', { off: ['vote-once'], clients: 2, network: { loss: '5%' }, until: 5_000 });

test('run returns the cluster’s results and final states', () => {
  const result = run('raft', { servers: 3, until: 3_000, plan: '1s request c1 put x 1\n1500ms crash leader' });
  expect(result).toMatchObject({ ok: true, reason: 'passed', violation: null, steps: [], complete: true });
  expect(result.committed).toContain('put x 1');
  expect(result.properties).toMatchObject({ VoteOnce: 'holds', linearizability: 'holds' });
  expect(Object.keys(result.servers)).toEqual(['n1', 'n2', 'n3']);
  expect(result.now).toBeLessThanOrEqual(3_000);
  expect(run('raft', { events: 40 }).examined).toBe(40);
});

test('run applies options to a built-in scenario', () => {
  const whole = run('raft', { scenario: 'first-election' });
  const changed = run('raft', { scenario: 'first-election', seed: 3, until: 500 });
  expect([whole.ok, changed.now <= 500, changed.trace.scenario.seed]).toEqual([true, true, 3]);
});

test('run checks the client history against the guaranteed model and for linearizability', { tags: 'slow' }, () => {
  const repeated = run('raft', { scenario: 'duplicate-request-broken' });
  expect([repeated.ok, repeated.linearizable, repeated.properties['linearizable']]).toEqual([false, false, undefined]);
  expect(repeated.properties).toMatchObject({ ExactlyOnce: 'violated', linearizability: 'violated' });
  const stale = run('zab', { scenario: 'stale-read' });
  expect([stale.ok, stale.linearizable]).toEqual([true, false]);
  expect(stale.properties['sequential-consistency']).toBe('holds');
  const skewed = run('ring', { scenario: 'clock-skew' });
  expect(skewed).toMatchObject({ ok: true, linearizable: false, lostWrites: ['c2.2'] });
  expect(skewed.properties).toMatchObject({ TreesEqual: 'not-applicable' });
  expect(run('raft', { scenario: 'figure-7' })).toMatchObject({ linearizable: 'unknown', undecided: 'starting-disks' });
});

test('run reaches a verdict despite many operations with an unknown outcome', { tags: 'slow' }, () => {
  const load = [1, 2, 3, 4, 5].map((client) => `300ms request c${client} workload 100ms`).join('\n');
  const settings = { giveUpAfter: 200 };
  const result = run('raft', { servers: 3, clients: 5, network: { loss: '20%' }, settings, plan: load, until: 8_000 });
  expect(result.operations.filter(({ outcome }) => outcome === 'unknown').length).toBeGreaterThan(20);
  expect(result).toMatchObject({ linearizable: true, undecided: null, properties: { linearizability: 'holds' } });
});

test(
  'measure and sweep count the store’s wrong answers, and leave the balancer’s fields as they are',
  { tags: 'slow' },
  () => {
    const load = { users: 2, think: 20, duration: 600 };
    const result = measure('store', { ...load, design: 'consensus', settings: { shards: 1 }, buckets: true });
    expect(result).toMatchObject({ wrongAnswers: 0, begun: result.ok + result.refused + result.unknown + result.open });
    expect(result.buckets!.reduce((sum, { ok }) => sum + ok, 0)).toBe(result.ok);
    expect(sweep('store', { ...load, vary: { shards: [1] } }).runs[0]!.checksum).toBe(result.checksum);
    expect(sweep('balancer', { duration: 200, vary: { rate: [10, 20] } }).runs).toMatchObject([
      { values: { rate: 10 }, load: { rate: 10 }, failed: 0 },
      { values: { rate: 20 }, load: { rate: 20 }, failed: 0 },
    ]);
  },
);

test('sweep and checklist reject bad options before they measure', () => {
  expect(() => sweep('store', { vary: { shards: [3, 99] } })).toThrow('with shards=99: ');
  expect(() => sweep('store', { vary: { shards: [] } })).toThrow('no values for shards');
  expect(() => sweep('store', { users: 5, vary: { users: [1] } })).toThrow('both set and swept');
  expect(() => checklist('store', { design: 'concensus' })).toThrow('did you mean consensus?');
  expect(() => measure('balancer', { design: 'consensus' })).toThrow('no ready-made designs');
});

test('shrink, link and replay reproduce the violation with a smaller run', { tags: 'slow' }, async () => {
  const long = broken();
  expect(long).toMatchObject({ ok: false, reason: 'violation', properties: { VoteOnce: 'violated' } });
  const short = await shrink(long.trace, { law: 'VoteOnce' });
  expect(short.examined).toBeLessThan(long.examined);
  expect(short.violation).toMatch(/^VoteOnce: /);
  const address = `https://example.org/lab/${await link(short.trace)}`;
  const same = { ...short, trace: expect.objectContaining({ length: short.examined }) };
  expect(await replay(address)).toEqual(same);
  expect(await replay(JSON.parse(JSON.stringify(short.trace)))).toEqual(same);
});

test('explore searches everything within its bounds, or finds the shortest violation', { tags: 'slow' }, async () => {
  const found = await explore('raft', { off: ['vote-once'] });
  expect(found).toMatchObject({
    ok: false,
    reason: 'violation',
    complete: false,
    properties: { VoteOnce: 'violated' },
  });
  expect(found.steps).toHaveLength(3);
  expect((await replay(found.trace!)).violation).toBe(found.violation);
  const all = await explore('two-phase', { crashes: 0, timeouts: 0 });
  expect(all).toMatchObject({ ok: true, reason: 'passed', complete: true, trace: null });
  const some = await explore('two-phase', { states: 50 });
  expect(some).toMatchObject({ ok: false, reason: 'limit', complete: false });
  expect(Object.values(some.propertyDetails).map(({ unchecked }) => unchecked)).toContain('timed');
});

test('fuzz makes the requested number of runs, or returns a shrunk violation', { tags: 'slow' }, async () => {
  expect(await fuzz('paxos', { runs: 5 })).toMatchObject({ ok: true, reason: 'passed', examined: 5, complete: true });
  const found: Result = await fuzz('raft', { off: ['vote-once'], runs: 100 });
  expect(found).toMatchObject({ ok: false, reason: 'violation' });
  expect((await replay(found.trace!)).violation).toBe(found.violation);
});

const WRITE = '{"process":0,"type":"invoke","f":"write","value":1}\n{"process":0,"type":"ok","f":"write","value":1}\n';
const read = (value: number) =>
  `{"process":1,"type":"invoke","f":"read"}\n{"process":1,"type":"ok","f":"read","value":${value}}\n`;

test('judge reports transaction anomalies and the models that they rule out', () => {
  const txn = (process: number, type: string, value: unknown): string =>
    JSON.stringify({ process, type, f: 'txn', value });
  const [write, read] = [
    [
      ['append', 'x', 1],
      ['append', 'y', 1],
    ],
    [
      ['r', 'x', [1]],
      ['r', 'y', []],
    ],
  ];
  const history = [txn(0, 'invoke', write), txn(1, 'invoke', read), txn(0, 'ok', write), txn(1, 'ok', read)].join('\n');
  expect(judge(history)).toMatchObject({
    ok: false,
    reason: 'violation',
    violation: "G-single-item: T1 read y without T2's append of 1; T1 read T2's append of 1 to x",
    examined: 2,
    model: 'list-append',
    consistency: 'strict-serializable',
    anomalies: [{ name: 'G-single-item', count: 1 }],
    not: ['consistent-view', 'repeatable-read'],
  });
  expect(judge(history, { consistency: 'read-committed' })).toMatchObject({ ok: true, violation: null });
  expect(judge(txn(0, 'ok', write))).toMatchObject({ ok: false, reason: 'nothing-to-judge' });
});

test('judge distinguishes a pass, a violation, a limit and an empty history', () => {
  expect(judge(WRITE + read(1))).toMatchObject({ ok: true, reason: 'passed', examined: 2, model: 'cas-register' });
  expect(judge(WRITE + read(2))).toMatchObject({
    ok: false,
    reason: 'violation',
    violation: 'linearizable: p1 read 2 ok',
  });
  expect(judge(WRITE + read(2), { budget: 0 })).toMatchObject({ ok: false, reason: 'limit', complete: false });
  expect(judge(WRITE.replace(/\bok\b/, 'info'))).toMatchObject({ ok: false, reason: 'nothing-to-judge', unchecked: 1 });
  expect(judge('[]', { format: 'edn' })).toMatchObject({ ok: false, reason: 'nothing-to-judge', examined: 0 });
  expect(judge(WRITE + read(2), { consistency: 'sequential' })).toMatchObject({ ok: false, violation: 'sequential' });
});

test('place returns the owners, replicas and balance', () => {
  const nodes = ['a', { id: 'b', weight: 2 }, { id: 'c', up: false }];
  const { owners, replicas, loads, measures } = place('ring', { nodes, keys: ['x', 'y', 'z'], replicas: 2 });
  expect(Object.keys(owners)).toEqual(['x', 'y', 'z']);
  for (const key of ['x', 'y', 'z']) expect(replicas![key]!.toSorted()).toEqual(['a', 'b']);
  expect([loads['c'], measures.maxOverMean >= 1]).toEqual([0, true]);
});

describe('bad input gets a one-line message', () => {
  const any = (value: unknown) => value as never;
  test.each<[() => unknown, string | RegExp]>([
    [() => run(any('rafft')), /^there is no protocol 'rafft'; use one of: raft, .*; did you mean raft\?$/],
    [() => run('raft', any({ server: 3 })), "run: there is no field 'server'"],
    [() => run('raft', any({ until: '10s' })), /^run: until is "10s", but should be /],
    [() => run('raft', { off: ['pre-vot'] }), /^there is no rule 'pre-vot'; .*; did you mean pre-vote\?$/],
    [() => run('raft', { scenario: 'nothing-of-ours' }), /^unknown scenario 'nothing-of-ours'; use one of: [^?]*$/],
    [() => run('raft', { settings: { electionTimeout: -1 } }), /^-1 is not a valid value for electionTimeout; /],
    [() => run('raft', { plan: '1s heal\n1s explode' }), /^line 2 of the plan: 'explode' is not an action; /],
    [() => place('ketma', { nodes: ['a'], keys: [] }), /did you mean ketama\?$/],
    [() => place('ketama', any({ nodes: ['a'] })), "place: the field 'keys' is missing"],
    [() => judge(Buffer.from('[]') as never), /^judge: the history must be a string; /],
    [() => judge([] as never), /^judge: the history must be a string; /],
    [() => judge('Dear diary'), /^this is not a history /],
    [() => explore('raft', { requests: ['sing'] }), /^'sing' is not a command; /],
    [() => explore('raft', { variant: 'storm' }), /'storm'.*default, crash/],
    [() => fuzz('raft', { runs: 0 }), /^fuzz: runs is 0, but should be >=1$/],
    [() => replay('hello'), /^it cannot be read: /],
    [() => replay(any(null)), /^this is not a run; /],
    [() => link(any({ version: 1 })), /^trace: the field 'scenario' is missing$/],
    [() => shrink(run('raft', { until: 100 }).trace), 'this run does not violate any property'],
    [
      () => shrink(broken().trace, { law: 'LogMatching' }),
      "this run does not violate 'LogMatching'; it violates VoteOnce",
    ],
  ])('%s', async (call, message) => {
    const error: unknown = await (async () => call())().then(
      () => null,
      (thrown: unknown) => thrown,
    );
    expect(error).toBeInstanceOf(BadInput);
    const text = (error as Error).message;
    if (typeof message === 'string') expect(text).toBe(message);
    else expect(text).toMatch(message);
  });
});

describe('a setting that is not in force', { tags: 'slow' }, () => {
  const stored = <T>(value: T): T => JSON.parse(JSON.stringify(value));

  test('gets the same warning from run and from replaying its trace or link', async () => {
    const { trace, warnings } = run('zookeeper-lock', { settings: { sessionTimeout: 30_000 }, events: 3 });
    expect(warnings).toEqual([expect.stringContaining('the run uses 4 s')]);
    for (const saved of [stored(trace), await link(trace)]) expect((await replay(saved)).warnings).toEqual(warnings);
  });

  test('gets no warning if a random test chose it', async () => {
    const { trace } = run('zookeeper-lock', { settings: { sessionTimeout: 30_000 }, events: 3 });
    const found = { ...trace, hasRandomSettings: true };
    for (const saved of [found, await link(found), (await replay(found)).trace])
      expect((await replay(saved)).warnings).toBeUndefined();
  });
});
