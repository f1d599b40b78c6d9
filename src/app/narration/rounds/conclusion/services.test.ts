/**
 * The conclusions of the locks, multi-primary replication, recovery, the file store, the balancer and the store.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import balancer from '#protocols/balancer/index.ts';
import chubby from '#protocols/chubby/index.ts';
import consulLock from '#protocols/consul-lock/index.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import fileStore from '#protocols/file-store/index.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import recovery from '#protocols/recovery/index.ts';
import redisLock from '#protocols/redis-lock/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import store from '#protocols/store/index.ts';
import zookeeperLock from '#protocols/zookeeper-lock/index.ts';
import { goldenAsync, playVariation } from '#testing/runs/golden-runs.ts';
import { Future } from '#testing/narration/outlook-check.ts';
import { sample } from '#testing/vitest/sample.ts';
import { loadConclusions } from './conclude.ts';

const PLUGINS = [
  balancer,
  chubby,
  consulLock,
  etcdLock,
  fileStore,
  multiPrimary,
  recovery,
  redisLock,
  rowLock,
  store,
  zookeeperLock,
];

async function conclude(plugin: ProtocolPlugin, run: string) {
  const branch = playVariation(plugin, run);
  const { moments, scenario, checkStates } = branch;
  const conclusions = await loadConclusions(await loadVoice(branch.plugin, scenario, 'en'));
  const { text, facts } = conclusions.at(branch, moments.length - 1, { name: '', text: '' }).conclusion;
  const said = [text, ...facts.map((fact) => fact.text)].join('\n');
  const count = (pattern: RegExp): number => Number(pattern.exec(said)?.[1] ?? 0);
  return { said, count, moments, scenario, world: moments.at(-1)!.world, observed: checkStates.at(-1)!.observed };
}

const idsOf = ({ scenarios }: ProtocolPlugin) => scenarios.map(({ id }) => id);

test('each kind of conclusion reads as recorded', () =>
  goldenAsync(new URL('testdata/services.txt', import.meta.url), async (line) => {
    const [name, run] = line.split(': ');
    return (
      await conclude(
        PLUGINS.find(({ protocol }) => protocol.name === name)!,
        run!,
      )
    ).said;
  }));

test.each(idsOf(recovery))('recovery/%s concludes with the measured rows and losses', async (id) => {
  const { said, count, world, observed } = await conclude(recovery, id);
  const recoveries = recovery.measurements!(observed, world, 'en').values['recoveries'];
  const { rows, rtoMs } = (recoveries as readonly { rows: {}; rtoMs: number | null }[]).at(-1)!;
  expect(said.includes(' recovered ')).toBe(rtoMs !== null);
  expect(count(/recovered (\d+) row/)).toBe(rtoMs === null ? 0 : Object.keys(rows).length);
  expect(count(/lost (\d+) acknowledged/)).toBe(recovery.lostWrites!(observed, () => true).length);
});

test.each([
  ...idsOf(fileStore),
  'upload-and-read until 3000ms / 2s cut c1-m1,c1-m2,c1-m3',
  'upload-and-read until 3000ms / 2s crash m1,m2',
])('file-store/%s calls a file readable exactly if a read then succeeds', async (run) => {
  const { said, scenario, world, observed } = await conclude(fileStore, run);
  const files = fileStore.measurements!(observed, world, 'en').values['files'] as readonly { name: string }[];
  const isRead = (name: string): boolean =>
    scenario.clients.some((node) => {
      const future = new Future(fileStore, scenario, world);
      future.do({ type: 'request', node, command: `read ${name}` });
      future.wait(3_000, () => future.replies.length > 0);
      return future.replies[0]?.outcome === 'ok' && !said.includes(`read of ${name} returned different bytes`);
    });
  expect(/The files? (.+) can be read/.exec(said)?.[1]!.split(/, | and /) ?? []).toEqual(
    files.map(({ name }) => name).filter(isRead),
  );
});

const UNDER_LOAD = [balancer, store].flatMap((plugin) =>
  sample(`conclusions of ${plugin.protocol.name}`, idsOf(plugin), { oneIn: 3 }).map(
    (id) => [plugin.protocol.name, id, plugin] as const,
  ),
);

test.each(UNDER_LOAD)('%s/%s counts the requests as their clients noted them', async (_name, id, plugin) => {
  const { said, count, moments } = await conclude(plugin, id);
  const outcomes = moments.flatMap(({ effects }) =>
    effects.flatMap((one) => (one.type === 'note' && one.note === 'load-ends' ? [one.with['outcome']] : [])),
  );
  expect([
    said.includes('Both requests') ? 2 : count(/(?:All|requests,) (\d+) (?:finished|requests|succeeded)/),
    count(/(\d+) \w+ rejected/),
    count(/(\d+) got an error/),
    count(/(\d+) got no response/),
  ]).toEqual(['ok', 'refused', 'failed', 'unknown'].map((kind) => outcomes.filter((one) => one === kind).length));
});
