import { expect, test } from 'vitest';
import { loadSource } from '#app/play/diagram/source.ts';
import { parsePlan } from '#model/text.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import raft from '#protocols/raft/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { flightsWithin, frameTimes, pacingOf, spanOfRounds, suggestedSeconds } from './frames.ts';

test('without rounds, frames are evenly spaced and include both ends', () => {
  const times = frameTimes({ from: 100, to: 200 }, 3, pacingOf([]));
  expect([times.length, times[0], times[1], times.at(-1)]).toEqual([51, 100, 102, 200]);
});

test('rounds share the frames equally, and a long wait gets a third of its round’s', () => {
  const times = frameTimes({ from: 0, to: 3_010 }, 5.4, { stops: [10, 10, 3_000, 9_000], delay: 10 });
  const count = (from: number, to: number) => times.filter((time) => time >= from && time < to).length;
  expect([count(0, 10), count(10, 3_000), count(3_000, 3_010), count(20, 2_990)]).toEqual([30, 30, 30, 10]);
});

test('an animation covers a crash and the election, although traffic goes on', { tags: 'slow' }, async () => {
  const plan = parsePlan('600ms request c1 traffic 120ms\n1s crash leader');
  const source = await loadSource(playedBranch(raft, 'election-and-write', { plan, until: 4_000 }), 'en');
  const { from, to } = spanOfRounds([source], 4_000);
  const names = source.rounds.filter(({ at }) => at > from && at <= to).map(({ name }) => name);
  expect(names.join()).toMatch(/.,Crash,.*Leader elected/);
  expect(to).toBeLessThan(3_000);
});

test('every message of a lock’s first scenario is in a frame', { tags: 'slow' }, async () => {
  const branch = playedBranch(etcdLock, 'two-clients');
  const sources = [await loadSource(branch, 'en')];
  const range = spanOfRounds(sources, branch.moments.at(-1)!.world.now);
  const pacing = pacingOf(sources);
  const flights = flightsWithin(sources, range).filter(([sent, ended]) => ended > sent);
  const missedIn = (times: readonly number[]) =>
    flights.filter(([sent, ended]) => !times.some((time) => time >= sent && time < ended));
  const seconds = suggestedSeconds(range, pacing);
  expect(missedIn(frameTimes(range, seconds, pacing))).not.toEqual([]);
  expect(missedIn(frameTimes(range, seconds, pacing, flights))).toEqual([]);
});
