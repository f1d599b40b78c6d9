/** In every protocol whose fsyncs take time, a write that arrives during one waits for the next. */
import { expect, test } from 'vitest';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';

/** The second write arrives 10 ms into the first one's fsync of 40 ms. Returns when each was acknowledged. */
function runWrites({ protocol }: ProtocolPlugin, strictFsync: boolean) {
  const scenario: Scenario = {
    protocol: protocol.name,
    servers: ['n1'],
    clients: ['c1', 'c2'],
    config: { diskLatency: 40, sessions: false, strictFsync },
    off: [],
    seed: 1,
    network: { ...DEFAULT_NETWORK, latency: [0, 0] },
    plan: parsePlan('1000 request c1 put x 1\n1010 request c2 put y 2'),
    disks: {},
  };
  const moments = [...play(protocol, scenario, clockSchedulerUntil(scenario, 1_100), 2_000)];
  const replies = moments.filter(({ effects }) => effects.some(({ type }) => type === 'reply'));
  return {
    acknowledged: replies.map(({ world }) => world.now),
    isSecondSyncedByFirst: JSON.stringify(replies[0]!.world.nodes['n1']!.durable).includes('"y"'),
  };
}

test.each([raft, zab, primaryBackup].map((plugin) => [plugin.protocol.name, plugin] as const))(
  '%s syncs a later write with the next fsync, except in older saved runs',
  (_name, plugin) => {
    expect(runWrites(plugin, true)).toEqual({ acknowledged: [1_040, 1_080], isSecondSyncedByFirst: false });
    expect(runWrites(plugin, false)).toEqual({ acknowledged: [1_040, 1_040], isSecondSyncedByFirst: true });
  },
);
