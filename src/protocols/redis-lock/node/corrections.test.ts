/** What clients see with each correction, and without it. */
import { expect, test } from 'vitest';
import plugin from '#protocols/redis-lock/index.ts';
import { correctionPair } from '#testing/runs/correction-pair.ts';

const network = { latency: '10ms' };

test('a client finds the new master although a replica still names the dead one', () => {
  const plan = '0s crash n1; 0s cut n2-n3; 100ms request n3 promote; 1s request c1 lock x';
  const { fixed, old } = correctionPair(plugin, 'seek-master-everywhere', plan, { servers: 4, network });
  expect(fixed.world.nodes['c1']!.state).toHaveProperty('beliefs.x');
  expect(old.world.nodes['c1']!.state).toHaveProperty('beliefs', {});
});

test('a client pauses while two replicas name each other as the master', () => {
  const plan = '100ms request n2 promote; 200ms crash n2; 200ms restart n2 empty; 1s request c1 lock x';
  const { fixed, old } = correctionPair(plugin, 'seek-master-everywhere', plan, { servers: 3, network });
  expect(fixed.world.nodes['c1']!.sent).toBeLessThan(16);
  expect(old.world.nodes['c1']!.sent).toBeGreaterThan(45);
});
