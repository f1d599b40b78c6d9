import consulLock from '#protocols/consul-lock/index.ts';
import type { ReplicaState } from '#protocols/shared/locks/node/replicated.ts';
import { correctionPair, type PlanResults } from '#testing/runs/correction-pair.ts';
import { expect, test } from 'vitest';
import { consulLog } from './store.ts';

test(
  'lost responses leave no unused sessions, which a new leader would all have to take over in one step',
  { tags: 'slow' },
  () => {
    const plan = '0s cut n1>c1; 2s mend n1>c1; 2s request c1 lock x';
    const { fixed, old } = correctionPair(consulLock, 'session-created-once', plan, {
      servers: 2,
      network: { latency: '2ms' },
      settings: { ttl: 60_000, retryAfter: 20 },
    });
    expect(fixed).toMatchObject({ results: [expect.any(Number)], violated: [] });
    const count = ({ world }: PlanResults): number =>
      Object.keys(consulLog.machine((world.nodes['n1']!.state as ReplicaState<unknown>).log).sessions).length;
    expect(count(fixed)).toBe(1);
    expect(count(old)).toBeGreaterThan(50);
  },
);

test('a client gets past a deposed leader and the follower that redirects to it', { tags: 'slow' }, () => {
  const plan = '0s fire n1 election; 500ms partition n1,n2 | n3,n4,n5; 2s request c1 lock x';
  const { fixed, old } = correctionPair(consulLock, 'rotate-past-redirects', plan, {
    servers: 6,
    settings: { forwarding: false, checkQuorum: false },
  });
  expect(fixed).toMatchObject({ results: [expect.any(Number)], violated: [] });
  expect(old.results).toEqual([null]);
});
