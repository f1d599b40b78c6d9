/** What a measured run records about each node. */
import { valuesOf } from '#base/sorted-map.ts';
import type { Gauges } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import { workGauges } from '#protocols/shared/load/node/work.ts';
import { refusalFor } from '#protocols/store/node/handover.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import type { Job } from '#protocols/store/node/router-state.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import type { State } from '#protocols/store/node/state.ts';

export const STORE_COUNTERS = ['hits', 'misses', 'chunksPut', 'duplicateChunks'];

const waitsForLock = ({ call, sends, isPaused }: Job): boolean => call.command.op === 'lock' && (isPaused || sends > 1);

/**
 * A storage node adds the levels `keys`, `leader` (1 or 0) and `ownsHotKey` (1 if it serves k1), and the monitor has
 * `suspected`. With locks, routers have the level `lockWaiters`. With deduplication,
 * they count `chunksPut` and `duplicateChunks`, and storage nodes have the level `chunksStored`.
 */
export function gaugesOf(state: State, clock: Millis): Gauges | null {
  if (state.kind === 'client') return null;
  switch (state.role) {
    case 'balancer':
      return { open: state.requests.size, waiting: state.queue.size };
    case 'router': {
      const { jobs, chunksPut, duplicateChunks, env } = state;
      const { locks, deduplication } = storeConfig(env);
      return {
        open: jobs.size,
        ...(locks !== 'none' && { lockWaiters: valuesOf(jobs).filter(waitsForLock).length }),
        ...(deduplication && { chunksPut, duplicateChunks }),
      };
    }
    case 'cache':
      return { hits: state.hits, misses: state.misses };
    case 'monitor':
      return { suspected: Object.values(state.beliefs).filter(({ isUp }) => !isUp).length };
    case 'storage': {
      const { log, tenure, shard } = state.work.inner;
      const machine = logOf(state.env).machine(log);
      const { items, chunks } = machine;
      const ownsHotKey = refusalFor(machine, shard, 'k1', state.env) === null ? 1 : 0;
      const { queue, active, served, wasted, rejected, busyMs } = workGauges(state.work, clock);
      const leader = tenure === null ? 0 : 1;
      const gauges = { queue, active, served, wasted, rejected, busyMs, keys: items.size, leader, ownsHotKey };
      return storeConfig(state.env).deduplication ? { ...gauges, chunksStored: chunks.size } : gauges;
    }
  }
}
