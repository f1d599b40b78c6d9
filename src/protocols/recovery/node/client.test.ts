import { valueAt } from '#base/key-table.ts';
import { expect, test } from 'vitest';
import plugin from '#protocols/recovery/index.ts';
import { planResults } from '#testing/runs/correction-pair.ts';
import type { ServerState } from './state.ts';

test('a client finds the restored primary although the replica still names the dead one', () => {
  const writes = [1, 2, 3].map((value) => `2s request c1 put x ${value}`).join('; ');
  const plan = `0s request n1 basebackup; 1s crash n1; 1s cut n2-n4; 1s request n4 restore; ${writes}`;
  const run = (settings = {}) => planResults(plugin, plan, { servers: 4, network: { latency: '10ms' }, settings });
  expect(run().results).toEqual(['unknown', 'unknown', null]);
  expect(valueAt((run().world.nodes['n4']!.state as ServerState).db.rows, 'x')).toBe('3');
  expect(run({ rotateServers: false }).results).toEqual(['unknown', 'unknown', 'unknown']);
});
