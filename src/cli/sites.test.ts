/** @module-tag slow */
import { expect, test } from 'vitest';
import { run } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const call = (line: string, files = {}) => commandLine(line, { plugins, files });
const SERVERS = '--servers "Frankfurt: fra-1; Dublin: dub-1 dub-2"';
const PLAN = '0ms fire dub-1 election; 1s request c1>dub-1 put x 1; 2s request c1>dub-1 put x 2';

async function secondWriteMs(line: string, files = {}): Promise<number> {
  const { invoked, returned } = JSON.parse((await call(`${line} --json`, files)).out).operations[1];
  return returned - invoked;
}

test('a write takes the client’s round trip to the leader, and the leader’s to a majority', async () => {
  const line = `run raft ${SERVERS} --round-trips "Frankfurt-Dublin 30ms" --set diskLatency=0 --plan "${PLAN}"`;
  expect(await secondWriteMs(line)).toBe(30 + 2);
  expect(await secondWriteMs(`${line} --clients "Dublin: c1"`)).toBe(2 + 2);
  expect(await secondWriteMs(`${line} --latency 5ms`)).toBe(30 + 10);

  const files = { 'saved.lab.json': (await call(`${line} --save -`)).out };
  expect(await secondWriteMs('replay saved.lab.json', files)).toBe(30 + 2);
  expect(await secondWriteMs('run saved.lab.json --round-trips 20ms', files)).toBe(20 + 2);
  expect(await call('run saved.lab.json --servers 5', files)).toMatchObject({
    code: 2,
    err: expect.stringContaining('n1 is in no site'),
  });
});

test('the library puts a built-in scenario in sites', () => {
  const servers = { A: ['a1', 'a2'], B: ['b1'] };
  const { trace } = run('raft', { scenario: 'election-and-write', servers, roundTrips: '40ms' });
  expect(trace.scenario).toMatchObject({
    network: { latency: [1, 1] },
    sites: { of: { b1: 'B', c1: 'A' }, roundTrips: { 'A>B': 40 } },
  });
});

test.each([
  [`run raft ${SERVERS}`, 'the round trip between Frankfurt and Dublin is missing'],
  ['run raft --servers "A: a1, B: b1"', '--servers: “A: a1, B: b1” is not a site with its nodes'],
  ['run raft --round-trips 5ms', 'list the servers of at least two sites'],
  [`run raft ${SERVERS} --round-trips 5ms --plan "1s crash Paris"`, 'dub-2, c1, Frankfurt, Dublin'],
  [`run raft ${SERVERS} --round-trips 5ms --plan "1s read x from Dublin"`, 'Dublin stands for several nodes'],
  [`run three-phase ${SERVERS} --round-trips 5ms`, 'can run in sites'],
  [`compare raft primary-backup ${SERVERS} --round-trips 5ms`, 'can run in sites'],
  ['fuzz three-phase --sites', 'can run in sites'],
  ['fuzz raft --sites --deep', 'cannot be combined with --sites'],
])('%s is refused', async (line, message) => {
  expect(await call(line)).toMatchObject({ code: 2, err: expect.stringContaining(message) });
});

test('the store’s plans name a zone as they name a site', async () => {
  const { out } = await call('run store --set zones=3 --plan "1s crash z2" --until 2s --save -');
  expect(JSON.parse(out).plan).toEqual(['1000ms crash zone:z2']);
});
