/** Each scenario shows what its description and its guide say, including the figures in the captions. */
import { expect, test } from 'vitest';
import { varied } from '#app/learn/guide/variation.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { pluginFor } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import store from '#protocols/store/index.ts';
import { runLogOf } from '#protocols/store/view/run-log.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { notesNamed, type StoreMoment } from '#testing/subjects/store-run.ts';

function run(id: string, variation?: string) {
  const preset = presetOf(store, id).scenario;
  const scenario = variation === undefined ? preset : varied(preset, variation);
  const plugin = pluginFor(store, scenario);
  const branch = playedBranch(plugin, id, scenario);
  const { moments } = branch;
  const { requests, byId } = runLogOf(moments);
  const worldAt = (time: Millis) => moments.findLast(({ world }) => world.now <= time)!.world;
  const results = moments.flatMap(({ effects }) => effects.flatMap((one) => (one.type === 'reply' ? [one] : [])));
  return {
    requests,
    latencyOf: (request: string) => byId.get(request)!.latency,
    resultOf: (request: string) => results.find(({ op }) => op === request)!.result,
    outcomes: (from: Millis, to = Infinity) => [
      ...new Set(requests.filter(({ at }) => at >= from && at < to).map(({ outcome }) => outcome)),
    ],
    notes: (name: string) => notesNamed(moments as readonly StoreMoment[], name),
    systemAt: (time: Millis, window = 1_000) =>
      plugin.views.en.system!(scenario, worldAt(time), worldAt(time - window)),
    failed: outcomeAt(branch, moments.length - 1, 'en').results.flatMap(({ name, state }) =>
      state === 'violated' || state === 'failed-not-guaranteed' ? [`${name} ${state}`] : [],
    ),
  };
}

test('one-request: a write takes 110 ms, only its shard stores it, and a read through the other router returns it', () => {
  const { latencyOf, resultOf, notes, systemAt, failed } = run('one-request');
  expect([latencyOf('c1.1'), failed]).toEqual([110, []]);
  expect(resultOf('c2.1')).toMatchObject({ value: 'c1.1' });
  expect(notes('picks-server').map(({ server }) => server)).toEqual(['r1', 'r2', 'r1']);
  expect(notes('redirects-call')).toEqual([{ id: 'c3.1', leader: 's1c' }]);
  expect(systemAt(1_100).shards.map(({ contents }) => contents)).toEqual(['photo', '0 keys', 'cart']);
});

test('one-request: the crash of a follower does not slow a write down', () => {
  expect(run('one-request', 'at 400 crash s3c').latencyOf('c1.1')).toBe(110);
});

test('leader-crash: only the requests for s1 wait, none fails, and the monitor notices last', { tags: 'slow' }, () => {
  const { requests, outcomes, notes, systemAt, failed } = run('leader-crash');
  expect([outcomes(0), failed]).toEqual([['ok'], []]);
  const slow = requests.filter(({ latency }) => latency > 200).map(({ id }) => id);
  const shards = notes('routes-call').flatMap(({ id, shard }) => (slow.includes(id as string) ? [shard] : []));
  expect(shards).toEqual(Array(5).fill('s1'));
  expect(systemAt(2_219).shards.map(({ mood }) => mood)).toEqual(['bad', 'plain', 'plain']);
  expect(systemAt(2_300).shards[0]!.mood).toBe('plain');
  expect(systemAt(2_500).monitor).toMatchObject({ mood: 'warn', lines: ['thinks s1c is up', 'but it is down'] });
  expect(systemAt(2_700).monitor).toMatchObject({ mood: 'plain', lines: ['s1c is down'] });
});

test('hot-key: keys move to the new shards, and then only the shard of k1 falls behind', { tags: 'slow' }, () => {
  const { outcomes, notes, systemAt, failed } = run('hot-key');
  expect([outcomes(0), failed]).toEqual([['ok'], []]);
  expect(systemAt(3_400).shards.map(({ isSpare }) => isSpare)).toEqual([false, false, false, true, true, true]);
  const inTransit = Array.from({ length: 20 }, (_, i) => systemAt(3_500 + 25 * i).shards.map(({ state }) => state));
  expect(inTransit.flat()).toContainEqual(expect.stringMatching(/^\+\d keys?$/));
  const calls = notes('routes-call');
  expect(calls.filter(({ key }) => key === 'k1').length / calls.length).toBeCloseTo(1 / 3, 1);
  const { shards } = systemAt(10_000, 5_000);
  expect(shards.filter(({ waiting }) => waiting > 2)).toMatchObject([{ name: 's2', contents: 'k1', mood: 'warn' }]);
  expect(shards.filter(({ busy }) => busy! > 0.8).map(({ name }) => name)).toEqual(['s2']);
});

test('hot-key: with reads from any copy, no queue grows', { tags: 'slow' }, () => {
  const queues = run('hot-key', 'set readFrom any').notes('work-queued');
  expect(Math.max(...queues.map(({ waiting }) => waiting as number))).toBeLessThan(6);
});

test('retry-storm: the retries triple the load for good, unless the queue is bounded', { tags: 'slow' }, () => {
  const storm = run('retry-storm');
  expect([storm.outcomes(0, 2_000), storm.outcomes(3_000)]).toEqual([['ok'], ['unknown']]);
  expect(storm.systemAt(7_000).shards[0]!.rate).toBeCloseTo(3 * 18, -1);
  expect(run('retry-storm', 'set queueLimit 5').outcomes(4_500)).toEqual(['ok']);
  expect(run('retry-storm', 'set clientRetries 0').outcomes(5_000)).toEqual(['ok']);
});

test('cold-cache: the cache stays at 8 keys, unless the queue is bounded', { tags: 'slow' }, () => {
  const cold = run('cold-cache');
  expect(cold.outcomes(0, 7_000)).toEqual(['ok']);
  expect(cold.systemAt(6_900, 500)).toMatchObject({ cache: { lines: ['30 keys cached, 100% hits'] } });
  for (const time of [8_000, 10_900]) expect(cold.systemAt(time).cache!.lines[0]).toMatch(/^8 keys cached/);
  const cured = run('cold-cache', 'set queueLimit 5');
  expect(cured.systemAt(10_900).cache!.lines[0]).toMatch(/^30 keys cached/);
  expect(cured.outcomes(10_000)).toEqual(['ok']);
});

test('lost-write: asynchronous replication is faster and loses the write, which Raft keeps', () => {
  const [lossy, raft] = [run('lost-write'), run('lost-write', 'set replication raft')];
  expect([lossy.latencyOf('c1.1'), lossy.resultOf('c2.1')]).toEqual([90, null]);
  expect(lossy.failed).toContain('AcknowledgedWritesSurvive failed-not-guaranteed');
  expect(raft.latencyOf('c1.1')).toBeGreaterThan(90);
  expect([raft.resultOf('c2.1'), raft.failed]).toMatchObject([{ value: 'c1.1' }, []]);
});

test('unfenced-lock: an update is lost, unless the shard checks the token', () => {
  const [unfenced, fenced] = [run('unfenced-lock'), run('unfenced-lock', 'rule check-fencing-token on')];
  expect([unfenced.outcomes(0), unfenced.failed]).toEqual([['ok'], ['NoLostUpdates violated']]);
  expect([fenced.outcomes(0), fenced.failed, fenced.notes('write-fenced').length]).toEqual([['ok'], [], 1]);
});

test('restore-backup: a backup brings back only the older key, and an archived log both', () => {
  const keysAt = ({ systemAt }: ReturnType<typeof run>, time: Millis) =>
    systemAt(time).shards.flatMap(({ contents }) => (contents === '0 keys' ? [] : [contents]));
  const restored = run('restore-backup');
  expect([keysAt(restored, 1_900), keysAt(restored, 2_900), restored.resultOf('c2.1')]).toEqual([[], ['cart'], null]);
  const replayed = run(
    'restore-backup',
    'set backup continuous; without request monitor restore; at 2000 request monitor restore to 1500ms',
  );
  expect(keysAt(replayed, 2_900)).toEqual(keysAt(replayed, 1_500));
  expect(replayed.resultOf('c2.1')).toMatchObject({ value: 'c1.2' });
});

test('the guides link to full-size experiments that exist', async () => {
  const links = Object.values((await store.guides!()).en).flatMap(({ end }) => end.next.map(({ opens }) => opens));
  const named = links.flatMap((link) => /experiment=(.+)/.exec(link)?.[1] ?? []);
  expect(named).toHaveLength(6);
  expect(store.measurable!.experiments.map(({ id }) => id)).toEqual(expect.arrayContaining(named));
});
