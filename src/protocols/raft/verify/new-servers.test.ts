/** @module-tag slow */
import { expect, test } from 'vitest';
import { readShape } from '#app/tool-pages/explore/shape.ts';
import { Fuzzer } from '#checks/fuzz/fuzzer.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Protocol } from '#model/protocol.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { checkRandomTest, consecutiveSeeds } from '#testing/checkers/random-checks.ts';
import { withNewServers } from './new-servers.ts';
import type { RaftObserved } from './observer.ts';
import { raftTests } from './random-tests.ts';

function findViolation(plugin: ProtocolPlugin, last: number): string | undefined {
  const fuzzer = new Fuzzer(plugin, raftTests, { off: [], from: 1, step: 1, shape: { newServers: true } });
  fuzzer.last = last;
  return fuzzer.advance(Infinity)?.verdict.property;
}

test('random tests with new servers violate no property', () => {
  expect(findViolation(raft, 12)).toBeUndefined();
});

test('new servers become leaders in some of them', () => {
  const leaders = consecutiveSeeds(20).flatMap((seed) => {
    const { observed } = checkRandomTest(raft, withNewServers(raftTests(seed, []), seed));
    return Object.values((observed as RaftObserved).leaders);
  });
  expect(leaders).toContain('new-1');
});

test('they catch a new server that takes itself for the whole cluster', () => {
  const boot: Protocol['boot'] = (env, disk, clock) => {
    const config = env.addedServers?.includes(env.self) ? { ...env.config, voters: env.self } : env.config;
    return raft.protocol.boot({ ...env, config }, disk, clock);
  };
  expect(findViolation({ ...raft, protocol: { ...raft.protocol, boot } }, 20)).toBeDefined();
});

test('another subject refuses them', async () => {
  expect(readShape(zab, await zab.randomTests(), { newServers: true }).loadErrors).toEqual([
    { kind: 'no-new-servers' },
  ]);
});
