/** What a measured run records about each node. */
import type { Gauges } from '#model/load.ts';
import type { Millis } from '#model/protocol.ts';
import { workGauges } from '#protocols/load/node/work.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import type { State } from '#protocols/store/node/state.ts';

export const STORE_COUNTERS = ['hits', 'misses'];

/** A storage node adds the levels `keys` and `leader` (1 or 0), and the monitor has `suspected`. */
export function gaugesOf(state: State, clock: Millis): Gauges | null {
  if (state.kind === 'client') return null;
  switch (state.role) {
    case 'balancer':
      return { open: state.requests.size, waiting: state.queue.size };
    case 'router':
      return { open: state.jobs.size };
    case 'cache':
      return { hits: state.hits, misses: state.misses };
    case 'monitor':
      return { suspected: Object.values(state.beliefs).filter(({ isUp }) => !isUp).length };
    case 'storage': {
      const { log, tenure } = state.work.inner;
      const keys = logOf(state.env).machine(log).items.size;
      return { ...workGauges(state.work, clock), keys, leader: tenure === null ? 0 : 1 };
    }
  }
}
