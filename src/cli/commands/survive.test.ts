/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { decodeLink } from '#app/share/codec.ts';
import { findPeriods } from '#checks/summary/periods.ts';
import { lengthOf } from '#checks/summary/waits.ts';
import { roughDuration } from '#base/english.ts';
import { sum } from '#base/numbers.ts';
import { replay } from '#kernel/replay.ts';
import { survive, type SurviveResult } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { ETCD_SETTINGS, MEASUREMENTS, median } from '#testing/real-systems/measurements.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';

const call = (line: string) => commandLine(line, { plugins });
const SLOW = { electionTimeout: 1000, heartbeat: 100 };
const FORWARDING = { ...SLOW, followers: 'forward' };
const cellOf = ({ cells }: SurviveResult, failure: string, leaderIn: string | null) =>
  cells.find((cell) => cell.failure === failure && cell.leaderIn === leaderIn)!;

describe.each([
  ['raft', { ...THREE_REGIONS, settings: FORWARDING }],
  ['zab', THREE_REGIONS],
  ['multi-paxos', { ...THREE_REGIONS, settings: SLOW }],
  ['raft', { servers: 3, clients: 0 }],
  ['zab', { servers: 3 }],
] as const)('%s (%#)', (protocol, options) => {
  test('every cell opens a run whose summary has the cell’s figures', async () => {
    const { cells } = await survive(protocol, { ...options, seeds: 3 });
    for (const { failure, leaderIn, verdict, outageMs, writeMs, link } of cells) {
      const { plugin, shared, loadError } = await decodeLink(plugins, link!);
      expect(loadError).toBeNull();
      const { trace } = shared!;
      const { outages, periods } = findPeriods(plugin!, trace.scenario, replay(plugin!.protocol, trace));
      const name = `${failure}, leader in ${leaderIn}`;
      if (verdict === 'unstable') expect(outages.length, name).toBeGreaterThan(1);
      else expect(sum(outages.map(lengthOf)), name).toBe(outageMs!.median);
      if (writeMs === null) continue;
      expect(periods.at(-1)!.writeMs, name).toBeGreaterThanOrEqual(writeMs.min);
      expect(periods.at(-1)!.writeMs, name).toBeLessThanOrEqual(writeMs.max);
    }
  });
});

test('three regions survive any site, and write times follow the distances', async () => {
  const result = await survive('raft', { ...THREE_REGIONS, settings: FORWARDING, seeds: 3 });
  expect(result).toMatchObject({ headline: 'Survives the loss of any site.', survives: true, client: 'c1' });
  const expectWrite = (failure: string, leaderIn: string, ms: number) =>
    expect(Math.abs(cellOf(result, failure, leaderIn).writeMs!.min - ms)).toBeLessThanOrEqual(0.05 * ms);
  expectWrite('No failure', 'Frankfurt', 2 + 25);
  expectWrite('No failure', 'Virginia', 90 + 70);
  expectWrite('Dublin goes down', 'Frankfurt', 2 + 90);
  expectWrite('Frankfurt–Dublin is cut', 'Dublin', 90 + 70 + 70);
  expect(cellOf(result, 'Frankfurt goes down', 'Dublin').outageMs).toEqual({ median: 0, worst: 0 });
  expect(cellOf(result, 'Frankfurt goes down', 'Frankfurt').outageMs!.median).toBeGreaterThan(900);
  expect(cellOf(result, 'The leader’s disk gets stuck', 'Dublin').outageMs!.median).toBeGreaterThan(900);
  expect(cellOf(result, 'Frankfurt is cut off', 'Dublin')).toMatchObject({ verdict: 'no-client', writeMs: null });
  expect(result.markdown).not.toContain('up to');
});

test('the text says what its figures measure, and what the table assumes', async () => {
  const { cells, markdown } = await survive('zab', { ...THREE_REGIONS, seeds: 3 });
  const healthy = cells.filter(({ kind }) => kind === 'none').flatMap(({ writeMs }) => Object.values(writeMs!));
  const [slowest] = cells.toSorted((a, b) => b.outageMs!.median - a.outageMs!.median);
  const lines = markdown.split('\n');
  expect(lines[0]).toContain(
    `With no failure, a write from Frankfurt takes ${Math.min(...healthy)} to ${Math.max(...healthy)} ms, depending on where the leader is.`,
  );
  expect(lines[0]!.toLowerCase()).toContain(
    `if ${slowest!.failure.toLowerCase()}, with a median outage of about ${roughDuration(slowest!.outageMs!.median)}.`,
  );
  expect(markdown).toMatch(
    /^\| Frankfurt is cut off \| [\d.]+ s.* · c1 is cut off \| c1 is cut off \| c1 is cut off \|$/m,
  );
  expect(lines.at(-1)).toMatch(
    /round trips Frankfurt–Dublin 25 ms, Frankfurt–Virginia 90 ms, Dublin–Virginia 70 ms\..*simulated times.*clients stay up/,
  );
  const withoutSites = await survive('raft', { servers: 3, seeds: 3 });
  expect(withoutSites.markdown).toMatch(/a write takes \d+ to \d+ ms\..*one-way latency 8–20 ms\./s);
});

test('ZAB notices a crash at once and a lost site late, and writes past a stuck disk', async () => {
  const result = await survive('zab', { ...THREE_REGIONS, seeds: 3 });
  const outage = (failure: string) => cellOf(result, failure, 'Virginia').outageMs!.median;
  expect(outage('The leader crashes')).toBeLessThan(600);
  expect(outage('Virginia goes down')).toBeGreaterThan(1_000);
  expect(outage('The leader’s disk gets stuck')).toBe(0);
});

test.each([
  ['raft --servers "East: e1 e2 e3; West: w1 w2" --round-trips 20ms', 'Writes stop for good if East goes down.'],
  ['zab --servers "A: a1 a2; B: b1 b2" --round-trips 20ms', 'Writes stop for good if A goes down or B goes down.'],
  ['raft --servers 2', 'Writes stop for good if the leader crashes.'],
  ['multi-paxos --servers "A: a1 a2; B: b1 b2; C: c3" --round-trips 20ms', 'Writes never settle if A–B is cut.'],
  ['raft --servers "A: a1; B: b1; C: c3" --round-trips 2s', 'No server stays the leader, even without a failure.'],
])('survive %s exits with 1 and names the row', async (options, headline) => {
  const { code, out } = await call(`survive ${options} --seeds 2`);
  expect([code, out.slice(0, headline.length + 4)]).toEqual([1, `**${headline}**`]);
});

test('a site that cannot lead is shown, but passes', async () => {
  const cluster = '--servers "A: a1; B: b1; C: c3; D: d1" --round-trips 10ms --set voters=a1,b1,c3 --set learners=d1';
  const { code, out } = await call(`survive raft ${cluster} --seeds 1 --json`);
  expect([code, cellOf(JSON.parse(out), 'No failure', 'D').verdict]).toEqual([0, 'cannot-lead']);
});

test('names stay text in the Markdown', async () => {
  const { out } = await call('survive raft --servers "dc_1_a: a1; B: b1; C: c3" --round-trips 10ms --seeds 1');
  expect(out).toContain('| Leader in dc\\_1\\_a |');
});

test('of a scenario, only the cluster counts, and the command says so', async () => {
  expect(await call('survive raft new-leader --seeds 1')).toMatchObject({
    code: 0,
    err: expect.stringContaining('only the cluster'),
  });
});

test.each(['paxos', 'ring', 'multi-paxos --set variant=basic'])('survive %s is refused', async (subject) => {
  expect(await call(`survive ${subject}`)).toMatchObject({ code: 2, err: expect.stringContaining('one leader') });
});

test.each([
  ['1+1+1', { A: ['a1'], B: ['b1'], C: ['c3'] }, { 'A-B': 25, 'A-C': 90, 'B-C': 70 }],
  ['3+2', { A: ['a1', 'a2', 'a3'], B: ['b1', 'b2'] }, 20],
])(
  'in %s, a crash of the leader stops writes for as long as in etcd, within 25%%',
  async (name, servers, roundTrips) => {
    const { cells } = await survive('raft', { servers, roundTrips, settings: ETCD_SETTINGS });
    const lab = median(cells.filter(({ kind }) => kind === 'leader-crashes').map(({ outageMs }) => outageMs!.median));
    const kills = MEASUREMENTS.filter((row) => row['kind'] === 'kill' && row['case']!.startsWith(name));
    const real = median(kills.map((row) => Number(row['write_gap'])));
    expect(Math.abs(lab / real - 1)).toBeLessThanOrEqual(0.25);
  },
);
