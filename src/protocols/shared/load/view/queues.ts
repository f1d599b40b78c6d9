/** The requests at a node with a queue, for the picture of the queues. */
import { valuesOf } from '#base/sorted-map.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { QueuedRequest, QueueRow } from '#model/panels/queues-panel.ts';
import type { World } from '#model/world.ts';
import { workConfig } from '#protocols/shared/load/node/settings.ts';
import type { Job, Working } from '#protocols/shared/load/node/work-state.ts';
import type { LoadViewStrings } from '#protocols/shared/load/strings/view.ts';
import { unreadRequests } from '#protocols/shared/load/verify/received.ts';

const MOST_SHOWN = { waiting: 80, workers: 16 } as const;

type Item = Pick<Job, 'arrived'> & { readonly task: Pick<Job['task'], 'id' | 'deadline'> };

function requestOf({ arrived, task: { id, deadline } }: Item, now: Millis, strings: LoadViewStrings): QueuedRequest {
  const left = (deadline ?? Infinity) - now;
  const state = left < 0 ? 'abandoned' : left < now - arrived ? 'slow' : 'fresh';
  return { id, state, text: strings.queued(id, now - arrived, left < 0) };
}

export function queueOf(
  world: World,
  node: NodeId,
  strings: LoadViewStrings,
): Pick<QueueRow, 'working' | 'waiting' | 'length'> {
  const { state } = world.nodes[node]!;
  if (state === null) return { working: [], waiting: [], length: 0 };
  const { running, queue, env } = state as Working<unknown>;
  const outside = unreadRequests(world, node);
  const waiting = [...valuesOf(queue, MOST_SHOWN.waiting), ...outside].slice(0, MOST_SHOWN.waiting);
  return {
    working: Array.from({ length: Math.min(MOST_SHOWN.workers, workConfig(env).workers) }, (_, worker) => {
      if (worker >= running.length) return null;
      const { job, isCancelled } = running[worker]!;
      return requestOf(isCancelled ? { ...job, task: { ...job.task, deadline: -1 } } : job, world.now, strings);
    }),
    waiting: waiting.map((item) => requestOf(item, world.now, strings)),
    length: queue.size + outside.length,
  };
}
