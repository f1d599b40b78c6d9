/** A node's state for the command line and exports. */
import type { NodeId, Plain } from '#model/protocol.ts';
import type { NodeRecord } from '#model/world.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import { roleOf } from '#protocols/store/node/topology.ts';

type Fields = { readonly [field: string]: Plain };

export const isClient = (id: NodeId): boolean => /^c\d/.test(id);

export function storeReport({ status, state }: NodeRecord<State, Durable>, id: NodeId): Fields {
  return { status, role: isClient(id) ? 'client' : roleOf(id), ...(state !== null && fieldsOf(state)) };
}

function fieldsOf(state: State): Fields {
  if (state.kind === 'client') return { requests: state.requests, open: state.open.size };
  switch (state.role) {
    case 'balancer':
      return { received: state.received, open: state.requests.size };
    case 'router':
      return { open: state.jobs.size };
    case 'cache':
      return { keys: state.entries.size, hits: state.hits, misses: state.misses };
    case 'monitor': {
      const suspected = Object.values(state.beliefs).filter(({ isUp }) => !isUp).length;
      return { shards: state.disk.layout.shards, suspected, backups: state.disk.backups.length };
    }
    case 'storage': {
      const [log, { inner, queue, served }] = [logOf(state.env), state.work];
      const { role, epoch, applied } = log.status(inner.log);
      return { role, epoch, applied, keys: log.machine(inner.log).items.size, served, waiting: queue.size };
    }
  }
}
