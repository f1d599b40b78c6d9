import { defineStrings } from '#model/language.ts';
import type { QueuedRequest } from '#model/panels/queues-panel.ts';

const en = {
  columns: { server: 'Server', working: 'Working', waiting: 'Waiting', received: 'Received' },
  picks: 'Latest picks',
  picksText: (servers: readonly string[]) => `Latest picks, oldest first: ${servers.join(', ')}`,
  more: (count: number) => `+${count}`,
  key: 'Circles are workers (dashed if idle). Blocks are waiting requests.',
  legend: 'Legend',
  states: {
    fresh: 'request',
    slow: 'over half of its timeout used',
    abandoned: 'its sender has stopped waiting',
  } satisfies Record<QueuedRequest['state'], string>,
};

export const queuesStrings = defineStrings('queues', en);
