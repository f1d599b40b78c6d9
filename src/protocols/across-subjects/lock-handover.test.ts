import { expect, test } from 'vitest';
import zookeeperLock from '#protocols/zookeeper-lock/index.ts';
import redisLock from '#protocols/redis-lock/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';

test.each([
  ['too-few-replicas', redisLock, { waitReplicas: 5, giveUpAfter: 60_000 }],
  ['slow-disks', zookeeperLock, { diskLatency: 6_000, giveUpAfter: 60_000 }],
])('a timely handover is not guaranteed with %s', { tags: 'slow' }, (kind, plugin, settings) => {
  const { properties, propertyDetails } = planOutcome(plugin, '100ms request c1 cycle x; 8s heal', { settings });
  expect(properties['HandedOn']).toBe('failed-not-guaranteed');
  expect(propertyDetails['HandedOn']?.cause?.kind).toBe(kind);
});
