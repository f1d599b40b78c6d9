/**
 * Raft in sites is as fast as real etcd behind a proxy that adds the same distances.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { ETCD_SETTINGS, MEASUREMENTS, median, toleranceFor } from '#testing/real-systems/measurements.ts';
import raft from './index.ts';

const LAYOUTS = {
  '1+1+1': { servers: { A: ['a1'], B: ['b1'], C: ['c1'] }, roundTrips: { 'A-B': 25, 'A-C': 90, 'B-C': 70 } },
  '3+2': { servers: { A: ['a1', 'a2', 'a3'], B: ['b1', 'b2'] }, roundTrips: 20 },
};

const casesOf = (kind: string) => [
  ...Map.groupBy(
    MEASUREMENTS.filter((row) => row['kind'] === kind),
    (row) => row['case']!,
  ),
];

function parseCase(name: string) {
  const [, layout, leaderSite, clientSite = 'A'] = /^(\S+); leader in (\w)(?:; client in (\w))?/.exec(name)!;
  const [leader, local] = [leaderSite!, clientSite].map((site) => `${site.toLowerCase()}1`);
  const cluster = { ...LAYOUTS[layout as keyof typeof LAYOUTS], clients: { [clientSite]: ['app'] } };
  return { cluster, leader, local };
}

/** The times at which writes were acknowledged. */
function acknowledgements({ cluster, leader }: ReturnType<typeof parseCase>, lines: string[], seed = 1) {
  const plan = [`0ms fire ${leader} election`, ...lines];
  const settings = { ...ETCD_SETTINGS, waitForLeader: true };
  const { scenario, loadErrors } = assemble(raft, { ...cluster, settings, plan, seed });
  expect(loadErrors).toEqual([]);
  return [...play(raft.protocol, scenario, clockSchedulerUntil(scenario, 12_000), 20_000)]
    .filter(({ effects }) => effects.some((effect) => effect.type === 'reply' && effect.outcome === 'ok'))
    .map(({ world }) => world.now);
}

test('every place of the leader and the client was measured', () => {
  const places = new Set(casesOf('distance').map(([name]) => name.split('; ').slice(0, 3).join()));
  expect(places.size).toBe(3 * 3 + 2 * 2);
});

test.each(casesOf('distance'))('a write: %s', (name, repeats) => {
  const parsed = parseCase(name);
  const server = name.endsWith('directly to the leader') ? parsed.leader : parsed.local;
  const starts = Array.from({ length: 21 }, (_, index) => 1_000 + 330 * index);
  const ends = acknowledgements(
    parsed,
    starts.map((at) => `${at}ms request app>${server} put x ${at}`),
  );
  expect(ends).toHaveLength(starts.length);
  const lab = median(ends.map((end, index) => end - starts[index]!));
  const real = median(repeats.map((row) => Number(row['write_median'])));
  expect(Math.abs(lab - real)).toBeLessThanOrEqual(toleranceFor(real));
});

test.each(casesOf('kill'))('the outage after a crash of the leader: %s', (name, repeats) => {
  const parsed = parseCase(name);
  const outages = Array.from({ length: 15 }, (_, seed) => {
    const at = 2_000 + 7 * seed;
    const lines = [`${at}ms crash ${parsed.leader}`, `${at}ms request app>leader put x 1`];
    return acknowledgements(parsed, lines, seed)[0]! - at;
  });
  const real = repeats.map((row) => Number(row['write_gap']));
  expect(Math.min(...outages)).toBeLessThanOrEqual(Math.max(...real));
  expect(Math.max(...outages)).toBeGreaterThanOrEqual(Math.min(...real));
});
