import { expect, test } from 'vitest';
import { decodeLink } from '#app/share/codec.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import { isOrdinaryCluster, needsOrdinaryCluster } from './ordinary-cluster.ts';

test.each([
  ['the defaults', raft, {}, true],
  ['two servers', raft, { servers: ['n1', 'n2'] }, false],
  ['one voter', raft, { config: { voters: 'n1' } }, false],
  ['a heartbeat that is slower than the election timeout', raft, { config: { heartbeat: 500 } }, false],
  ['a quorum that cannot be reached', ring, { servers: ['n1', 'n2', 'n3'], config: { writeQuorum: 4 } }, false],
])('whether a cluster with %s is ordinary', (_, plugin, change, expected) => {
  expect(isOrdinaryCluster(plugin, { ...plugin.scenarios[0]!.scenario, ...change })).toBe(expected);
});

test('the stored runs that students watch have ordinary clusters', { tags: 'slow' }, async () => {
  const verdicts = new Map<string, boolean>();
  for (const { protocol, rule, fragment } of VIOLATIONS) {
    const { plugin, shared } = await decodeLink(plugins, fragment);
    if (needsOrdinaryCluster(plugin!, rule))
      verdicts.set(`${protocol}/${rule}`, isOrdinaryCluster(plugin!, shared!.trace.scenario));
  }
  expect(verdicts.has('raft/vote-once')).toBe(true);
  expect([...verdicts].filter(([, isOrdinary]) => !isOrdinary)).toEqual([]);
});
