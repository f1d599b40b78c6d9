/** @module-tag slow */
import { expect, test } from 'vitest';
import { rounds, run, summary } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const call = (line: string, files = {}) => commandLine(line, { plugins, files });
const REGIONS =
  '--servers "Frankfurt: fra-1 fra-2; Dublin: dub-1 dub-2; Virginia: iad-1" --round-trips "Frankfurt-Dublin 25ms; Frankfurt-Virginia 90ms; Dublin-Virginia 70ms"';
const LIKE_ETCD = '--set electionTimeout=1000 --set heartbeat=100 --set followers=forward --set retryAfter=1000';
const INCIDENT = `run raft ${REGIONS} ${LIKE_ETCD} --until 30s --plan "0ms fire fra-1 election; 1s request c1 traffic 200ms; 6s crash Frankfurt; 14s restart Frankfurt; 20s pause leader"`;

test('an incident has a row for each period, and replays with the same summary', async () => {
  const { code, out } = await call(`${INCIDENT} --summary`);
  expect(code).toBe(0);
  expect(out).toMatchInlineSnapshot(`
    "**Writes stopped twice, for 2.6 s in total.** The longest wait for a write was 2 s, at c1. No acknowledged write was lost.

    | From | To | What happened | Leader | Writes | Write time |
    | --- | --- | --- | --- | --- | --- |
    | 0.1 s | 6.0 s | The cluster starts | fra-1 | Possible | 27 ms |
    | 6.0 s | 7.5 s | Frankfurt goes down | none | **Stopped for 1.5 s** | c1 waited 2 s |
    | 7.5 s | 14.0 s | iad-1 is elected | iad-1 | Possible | 161 ms |
    | 14.0 s | 20.0 s | Frankfurt restarts | iad-1 | Possible | 162 ms |
    | 20.0 s | 21.2 s | iad-1 is paused | none | **Stopped for 1.2 s** | c1 waited 1.5 s |
    | 21.2 s | 30.0 s | fra-1 is elected | fra-1 | Possible | 75 ms through dub-1 |

    Raft · Frankfurt 2, Dublin 2, Virginia 1 · timeout 1 s · round trips Frankfurt–Dublin 25 ms, Frankfurt–Virginia 90 ms, Dublin–Virginia 70 ms. These are simulated times.
    "
  `);
  const files = { 'run.lab.json': (await call(`${INCIDENT} --save -`)).out };
  expect((await call('replay run.lab.json --summary', files)).out).toBe(out);
  expect(`${(await summary(files['run.lab.json'])).markdown}\n`).toBe(out);
});

test('--json adds the figures', async () => {
  const { headline, outages, periods } = JSON.parse((await call(`${INCIDENT} --summary --json`)).out).summary;
  expect(headline).toMatch(/^Writes stopped twice/);
  expect(outages).toMatchObject([6_000, 20_000].map((from) => ({ from, isOngoing: false })));
  expect(periods[1]).toMatchObject({
    leader: 'fra-1',
    epoch: 1,
    writes: 'possible',
    writeMs: 27,
    via: null,
    wait: null,
  });
  expect(periods[2]).toMatchObject({ cause: 'Frankfurt goes down', wait: { client: 'c1', isServed: true } });
  expect(JSON.parse((await call(`${INCIDENT} --json`)).out).summary).toBeUndefined();
});

test('the conclusion, a comparison and the summary give the same figures', async () => {
  const options =
    '--servers 3 --until 4s --plan "500ms request c1 traffic 100ms; 1s crash leader; 3s request c1 traffic off"';
  const { headline, periods } = JSON.parse((await call(`run raft ${options} --summary --json`)).out).summary;
  expect(headline).toMatch(/^Writes stopped for \d+ ms\.$/);
  expect((await call(`run raft ${options} --rounds`)).out).toContain(headline);
  const { wait } = periods.find((period: { wait: unknown }) => period.wait !== null);
  const { runs } = JSON.parse((await call(`compare raft zab ${options} --json`)).out);
  expect(runs[0].withoutService).toBe(wait.to - wait.from);
});

test.each([
  ['raft --servers 3 --until 50ms', '**There is no leader yet.**'],
  ['raft --servers 3 --plan "1s write x = 1"', '**Writes never stopped.** No acknowledged write was lost.'],
  ['zab --servers 3 --plan "1s crash n1,n2"', '**Writes stopped at 1.0 s, and have not resumed.**'],
  ['zab --servers 3 --plan "1s crash n1,n2"', '| n1 and n2 crash | none | **Stopped: no majority** |'],
  ['raft --servers 3 --plan "1s partition n1,c1 | n2,n3"', 'The network splits into n1, c1 \\| n2, n3'],
  ['raft --servers 3 --plan "1s slow disk n1,n2 200ms"', 'The disks of n1 and n2 slow down to 200 ms per sync'],
  [`raft ${REGIONS} --plan "1s isolate Dublin; 2s heal; 3s cut Dublin-Virginia"`, '| Dublin is cut off |'],
  [`raft ${REGIONS} --plan "3s cut Dublin-Virginia"`, '| Dublin–Virginia is cut |'],
  [`raft ${REGIONS} --plan "3s crash iad-1"`, '| iad-1 crashes |'],
  [
    `raft ${REGIONS} ${LIKE_ETCD} --plan "0ms fire fra-1 election; 1s request c1>dub-1 put x 1; 2s request c1>dub-1 put x 2; 3s request c1>dub-1 put x 3"`,
    ' ms through dub-1 |',
  ],
  [
    'two-phase --servers 3 --plan "1s crash n1; 1100ms write x = 1; 2s restart n1"',
    '| From | To | What happened | Write time |',
  ],
  ['raft figure-8 --off current-term-commit', 'The run violates a property.'],
])('run %s --summary says: %s', async (options, text) => {
  expect((await call(`run ${options} --summary`)).out).toContain(text);
});

test('a flapping leader’s periods share a row', async () => {
  const line = `run multi-paxos ${REGIONS} --until 10s --plan "0ms fire fra-1 election; 1s cut Frankfurt-Dublin" --summary`;
  const { outages, markdown } = JSON.parse((await call(`${line} --json`)).out).summary;
  expect(outages.length).toBeGreaterThan(5);
  expect(markdown).toContain(`| The leader is lost ${outages.length} times | several |`);
  expect(markdown.split('\n').length).toBeLessThan(12);
});

test('names and remarks stay text', async () => {
  const { out } = await call(
    'run raft --servers a_b_c,n2,n3 --plan "1s crash a_b_c; 1s remark *See* <b>[x](y) | z" --summary',
  );
  expect(out).toContain('| a\\_b\\_c crashes |');
  expect(out).toContain('\\*See\\* \\<b\\>\\[x\\](y) \\| z');
});

test('the library summarises a result', async () => {
  const { outages } = await summary(run('zab', { servers: 3, plan: '1s crash leader' }));
  expect(outages).toMatchObject([{ from: 1_000, isOngoing: false }]);
});

test('--summary is not dropped for --save -', async () => {
  expect(await call('run raft --summary --save -')).toMatchObject({
    code: 2,
    err: expect.stringContaining('--summary'),
  });
});

test('the library plays a scenario file before it summarises it', async () => {
  const file = JSON.stringify({ consensusLab: 16, protocol: 'raft', servers: 3, plan: ['1s crash leader'] });
  expect((await summary(file)).outages).toMatchObject([{ from: 1_000, isOngoing: false }]);
});

test('the library plays a scenario file before it tells its rounds', async () => {
  const file = JSON.stringify({ consensusLab: 16, protocol: 'raft', servers: 3, plan: ['1s crash leader'] });
  expect((await rounds(file)).rounds.map(({ name }) => name)).toContain('Crash');
});

test('the library does not summarise a run that differs from its recording', async () => {
  const saved = JSON.parse((await call('run raft --until 1s --save -')).out);
  await expect(summary(JSON.stringify({ ...saved, checksum: '00000000' }))).rejects.toThrow(/differ/);
});
