import etcdLock from '#protocols/etcd-lock/index.ts';
import type { ReplicaState } from '#protocols/shared/locks/node/replicated.ts';
import { correctionPair, type PlanResults } from '#testing/runs/correction-pair.ts';
import { expect, test } from 'vitest';
import { etcdLog } from './store.ts';

test(
  'lost responses leave no unused leases, which a new leader would all have to take over in one step',
  { tags: 'slow' },
  () => {
    const plan = '0s cut n1>c1; 2s mend n1>c1; 2s request c1 lock x';
    const { fixed, old } = correctionPair(etcdLock, 'lease-granted-once', plan, {
      servers: 2,
      network: { latency: '2ms' },
      settings: { ttl: 60_000, retryAfter: 20 },
    });
    expect(fixed).toMatchObject({ results: [expect.any(Number)], violated: [] });
    const count = ({ world }: PlanResults): number =>
      Object.keys(etcdLog.machine((world.nodes['n1']!.state as ReplicaState<unknown>).log).leases).length;
    expect(count(fixed)).toBe(1);
    expect(count(old)).toBeGreaterThan(50);
  },
);
