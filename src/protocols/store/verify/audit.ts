/** The store's audit: every key can be read and written through the balancer, and holds its last protected write. */
import { entriesOf, lookUp } from '#base/persistent-map.ts';
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Choice } from '#model/choice.ts';
import { leavesMajority } from '#protocols/shared/client/verify/audit.ts';
import {
  clockCorrections,
  countRequests,
  failoverDrill,
  loadResets,
  request,
} from '#protocols/shared/kit/verify/audit.ts';
import { possibleEndings } from '#protocols/shared/kit/verify/final-values.ts';
import { workConfig } from '#protocols/shared/load/node/settings.ts';
import type { Replica } from '#protocols/store/node/replica.ts';
import { delayBetweenZones, hasPrimaries, storeConfig } from '#protocols/store/node/settings.ts';
import { BALANCER, proxyConfigOf, roleOf, topologyOf } from '#protocols/store/node/topology.ts';
import type { Item, Operation } from '#protocols/store/node/wire.ts';
import { machineOf, replicaAt } from './leaders.ts';

const LATENCY_MS = 2;

export function storeAudit(run: AuditedRun): AuditPlan {
  const { env, operations, began } = run;
  const config = storeConfig(env);
  const hasReset = countRequests(run, 'restore', 'delete-keys') > 0;
  const writesOf = (key: string) =>
    operations.flatMap((operation) => {
      const command = operation.command as Operation;
      if (command.op === 'get' || command.key !== key) return [];
      const isProtected = !hasReset && (config.replication !== 'primary-async' || operation.invoked.seq > began);
      return [
        { operation, replaces: true, value: operation, isCertain: isProtected && operation.returned?.outcome === 'ok' },
      ];
    });
  return {
    obstacle: hasTightTimeouts(run) || hasShortQueues(run) ? 'settings' : null,
    patience: 10_000 + (config.cache ? 2 * config.cacheTtl : 0),
    servers: [BALANCER],
    tolerates: (down) =>
      !hasPrimaries(config) &&
      down.every((id) => roleOf(id) === 'storage') &&
      topologyOf(env.config).shards.every((copies) => leavesMajority(copies, down)),
    resets: [{ type: 'latency', latency: [1, LATENCY_MS] }, ...loadResets(run, 'disk', 'slowdown', 'fail')],
    repairs: [...clockCorrections(run), ...repeatedUploads(run)],
    drill: failoverDrill(() => currentLeaders(run).map((leader) => leader.env.self)),
    keys: [...new Set(['k1', ...operations.map(({ command }) => (command as Operation).key)])],
    read: (key) => `get /${key}`,
    write: (key) => `post /${key}`,
    correctResult(key, result) {
      // A write stores its own id, and returns the item that it has stored.
      const writes = possibleEndings(writesOf(key)).map(({ base }) => base);
      return writes.some((write) => write?.op === (result as Item | null)?.value)
        ? undefined
        : (writes[0]?.returned?.result ?? null);
    },
  };
}

function currentLeaders({ env, world }: AuditedRun): readonly Replica[] {
  return env.servers.flatMap((id) => replicaAt(world, id) ?? []).filter(({ tenure }) => tenure !== null);
}

/**
 * An asynchronous failover or a restore with skewed clocks can take a chunk from a file, which must then be written again.
 * With any other cause, `NoDanglingReferences` has already been violated.
 */
function repeatedUploads(run: AuditedRun): readonly Choice[] {
  const { env } = run;
  const { deduplication, replication } = storeConfig(env);
  if (!deduplication || (replication !== 'primary-async' && countRequests(run, 'restore') === 0)) return [];
  const machines = currentLeaders(run).map(machineOf);
  const isSettled = machines.length === topologyOf(env.config).shards.length;
  if (!isSettled || machines.some(({ awaited }) => awaited.length > 0)) return [];
  const isIntact = ({ chunks = [], value }: Item): boolean =>
    chunks.every((chunk) => machines.some((machine) => lookUp(machine.chunks, chunk)?.holders.includes(value)));
  const files = machines.flatMap(({ items }) => entriesOf(items));
  return files.filter(([, file]) => !isIntact(file)).map(([key]) => request(env.clients[0]!, `post /${key}`));
}

/** Whether the balancer or the client may give up on a write before an idle store has finished it. */
function hasTightTimeouts({ env }: AuditedRun): boolean {
  const config = storeConfig(env);
  const { diskLatency, linger, deduplication, workload, locks } = config;
  const call =
    2 * (diskLatency + Number(env.config['serviceTime'])) +
    linger +
    6 * Math.max(LATENCY_MS, delayBetweenZones(config));
  const calls = 1 + (deduplication ? 2 : 0) + (workload === 'ycsb-f' ? 1 : 0) + (locks === 'none' ? 0 : 2);
  return (
    calls * call > Math.min(proxyConfigOf(env).pool.responseTimeoutMs || Infinity, Number(env.config['clientTimeout']))
  );
}

/** Whether the chunks of one file, which are sent together, can overflow an idle shard's queue. */
function hasShortQueues({ env }: AuditedRun): boolean {
  const { deduplication, chunksPerFile } = storeConfig(env);
  const { workers, queueLimit } = workConfig(env);
  return deduplication && queueLimit > 0 && chunksPerFile > workers + queueLimit;
}
