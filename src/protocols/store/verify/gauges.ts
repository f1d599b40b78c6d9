/** What a measured run records about each node. */
import type { Gauges } from '#model/load.ts';
import type { Millis } from '#model/protocol.ts';
import { workGauges } from '#protocols/load/node/work.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import type { State } from '#protocols/store/node/state.ts';

export const STORE_COUNTERS = ['hits', 'misses', 'chunksPut', 'duplicateChunks'];

/**
 * A storage node adds the levels `keys` and `leader` (1 or 0), and the monitor has `suspected`. With deduplication,
 * routers count `chunksPut` and `duplicateChunks`, and storage nodes have the level `chunksStored`.
 */
export function gaugesOf(state: State, clock: Millis): Gauges | null {
  if (state.kind === 'client') return null;
  switch (state.role) {
    case 'balancer':
      return { open: state.requests.size, waiting: state.queue.size };
    case 'router': {
      const { jobs, chunksPut, duplicateChunks, env } = state;
      return storeConfig(env).deduplication ? { open: jobs.size, chunksPut, duplicateChunks } : { open: jobs.size };
    }
    case 'cache':
      return { hits: state.hits, misses: state.misses };
    case 'monitor':
      return { suspected: Object.values(state.beliefs).filter(({ isUp }) => !isUp).length };
    case 'storage': {
      const { log, tenure } = state.work.inner;
      const { items, chunks } = logOf(state.env).machine(log);
      const gauges = { ...workGauges(state.work, clock), keys: items.size, leader: tenure === null ? 0 : 1 };
      return storeConfig(state.env).deduplication ? { ...gauges, chunksStored: chunks.size } : gauges;
    }
  }
}
