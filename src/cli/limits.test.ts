/**
 * Whatever stops at a limit without a violation has no verdict.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { explore, measure, replay, run } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const call = (line: string) => commandLine(line, { plugins });
/** The stale read comes after the limit. */
const LATE_READ = '1s write x = 1; 1200s isolate n5; 1201s write x = 2; 1202s read x from n5';

test.each([
  `run raft --set reads=local --plan "${LATE_READ}"`,
  'run raft --until 2000s --save -',
  'compare raft --b-servers 1 --until 2000s',
  'ask raft "leader n9" --servers 9 --until 2000s',
])('%s exits with 4 at the limit on events', async (line) => {
  expect(await call(line)).toMatchObject({ code: 4, err: expect.stringContaining('limited to 200000 events') });
});

test('no property holds in a run that is cut short', async () => {
  const { limit, outcome, properties } = JSON.parse((await call('run raft --until 2000s --json')).out);
  expect([limit, outcome.state, properties.ElectionSafety]).toEqual(['events', 'not-checked', 'not-checked']);
});

test.each([{ plan: LATE_READ }, { events: 200_001 }])('run() with %j is not ok', (options) => {
  const result = run('raft', options);
  expect(result).toMatchObject({ ok: false, reason: 'limit', complete: false, outcome: { state: 'not-checked' } });
});

test.each([
  ['run raft --events 200000', 0],
  ['run raft --until 1s --plan "5s crash n1"', 0],
  ['run raft figure-8-broken --until 2000s --save -', 1],
  ['explore 2pc', 0],
  ['explore raft --off vote-once --states 1000', 1],
])('%s is decided, and exits with %i', async (line, code) => {
  expect((await call(line)).code).toBe(code);
});

test('the library passes a run with as many events as it asked for', () => {
  expect(run('raft', { events: 200_000 })).toMatchObject({ ok: true, complete: true, examined: 200_000 });
});

test.each([
  ['raft --off vote-once --states 10', 'states'],
  ['2pc --states 10', 'states'],
  ['2pc --depth 3', 'depth'],
  ['2pc --servers 8 --memory 1', 'bytes'],
  ['2pc --order random --states 50', 'states'],
])('explore %s exits with 4', async (line, end) => {
  const { code, out } = await call(`explore ${line} --json`);
  const document = JSON.parse(out);
  expect([code, document.end, document.outcome.state]).toEqual([4, end, 'not-checked']);
  expect(Object.values(document.properties)).not.toContain('holds');
  expect(document.answer).toContain('There is no verdict');
});

test.each([{ states: 10 }, { memory: 1 }])('explore() with %j is not ok', async (limit) => {
  expect(await explore('raft', { off: ['current-term-commit'], ...limit })).toMatchObject({
    ok: false,
    reason: 'limit',
    outcome: { state: 'not-checked' },
  });
});

test('a history that is too long to check its guarantee has no verdict', async () => {
  const { plan: staleRead } = JSON.parse((await call('run zab stale-read --save -')).out);
  const reads = Array.from({ length: 200 }, (_, index) => `${2_000 + 25 * index}ms request c1 get y`);
  const plan = [...staleRead, ...reads].join('\n');
  const result = run('zab', { scenario: 'stale-read', plan });
  expect(result).toMatchObject({ ok: false, reason: 'limit', properties: { 'sequential-consistency': 'not-checked' } });
  expect((await replay(result.trace)).reason).toBe('limit');
  const files = { 'plan.txt': plan };
  for (const line of ['run zab stale-read --plan plan.txt --save run.json', 'replay run.json', 'trace run.json']) {
    const { code, out, err } = await commandLine(line, { plugins, files });
    expect([code, out + err]).toEqual([4, expect.stringContaining('no verdict: the clients’ operations')]);
  }
});

test('no property holds in a measured run that has stopped', () => {
  const result = measure('balancer', {
    users: 10_000,
    think: 1,
    network: { latency: '1-1ms' },
    settings: { serviceTime: 0 },
  });
  expect([result.stopped, result.outcome.state]).toEqual(['eventsPerSecond', 'not-checked']);
});
