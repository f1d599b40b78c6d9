/** The store's audit: every key can be read and written through the balancer, and holds its last protected write. */
import { entriesOf, lookUp } from '#base/persistent-map.ts';
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { leavesMajority } from '#protocols/shared/client/verify/audit.ts';
import { clockCorrections, countRequests, loadResets, request } from '#protocols/shared/kit/verify/audit.ts';
import { possibleEndings } from '#protocols/shared/kit/verify/final-values.ts';
import { workConfig } from '#protocols/shared/load/node/settings.ts';
import { shardTimeout } from '#protocols/store/node/calls.ts';
import type { MonitorDisk } from '#protocols/store/node/monitor-state.ts';
import type { Replica } from '#protocols/store/node/replica.ts';
import { delayBetweenZones, hasPrimaries, storeConfig } from '#protocols/store/node/settings.ts';
import { BALANCER, CACHE, MONITOR, proxyConfigOf, roleOf, topologyOf } from '#protocols/store/node/topology.ts';
import type { Item, Operation } from '#protocols/store/node/wire.ts';
import { monitorCommandIn } from '#protocols/store/text/commands.ts';
import { machineOf, replicaAt } from './leaders.ts';

const LATENCY_MS = 2;

export function storeAudit(run: AuditedRun): AuditPlan {
  const { env, operations, began } = run;
  const config = storeConfig(env);
  const mayHaveUndone = mayHaveUndoneWrites(run);
  const leavesMajorities = (down: readonly NodeId[]): boolean =>
    down.every((id) => roleOf(id) === 'storage') &&
    topologyOf(env.config).shards.every((copies) => leavesMajority(copies, down));
  const writesOf = (key: string) =>
    operations.flatMap((operation) => {
      const command = operation.command as Operation;
      if (command.op === 'get' || command.key !== key) return [];
      const isProtected = !mayHaveUndone || operation.invoked.seq > began;
      return [
        { operation, replaces: true, value: operation, isCertain: isProtected && operation.returned?.outcome === 'ok' },
      ];
    });
  return {
    obstacle: hasTightTimeouts(run) || hasShortQueues(run) ? 'settings' : null,
    patience: 10_000 + (config.cache ? 2 * config.cacheTtl : 0),
    servers: [BALANCER],
    tolerates: (down) => !hasPrimaries(config) && !needsEveryCopy(run) && leavesMajorities(down),
    resets: [{ type: 'latency', latency: [1, LATENCY_MS] }, ...loadResets(run, 'disk', 'slowdown', 'fail')],
    repairs: [...clockCorrections(run), ...repeatedUploads(run)],
    isReady: () => !isResetPending(run),
    failover: {
      // The cache would answer in place of the new leaders.
      leaders: () => [...currentLeaders(run).map((leader) => leader.env.self), ...(config.cache ? [CACHE] : [])],
      // A router tries a silent cache again every few seconds, and that read waits for the router's timeout.
      survives: (down) =>
        !needsEveryCopy(run) &&
        !(down.includes(CACHE) && hasTightTimeouts(run, config.routerTimeout)) &&
        (config.replication === 'primary-async' || leavesMajorities(down)),
    },
    keys: [...new Set(['k1', ...operations.map(({ command }) => (command as Operation).key)])],
    read: (key) => `get /${key}`,
    write: (key) => `post /${key}`,
    correctResult(key, result) {
      const all = writesOf(key);
      const isRewritten = all.some(({ operation, isCertain }) => isCertain && operation.invoked.seq > began);
      if (result === null && !isRewritten && mayHaveDeleted(run, key)) return undefined;
      // A write stores its own id, and returns the item that it has stored.
      const writes = possibleEndings(all).map(({ base }) => base);
      return writes.some((write) => write?.op === (result as Item | null)?.value)
        ? undefined
        : (writes[0]?.returned?.result ?? null);
    },
  };
}

/** An asynchronous failover, or a restore that had a backup, may have undone the writes before the audit. */
function mayHaveUndoneWrites(run: AuditedRun): boolean {
  const { replication, backup } = storeConfig(run.env);
  const hasBackup = backup !== 'none' || countRequests(run, 'backup') > 0;
  return replication === 'primary-async' || (hasBackup && countRequests(run, 'restore') > 0);
}

function mayHaveDeleted({ actions }: AuditedRun, key: string): boolean {
  return actions.some((action) => {
    const command = action.type === 'request' ? monitorCommandIn(action.command) : null;
    if (command?.op !== 'delete-keys') return false;
    return command.pattern.endsWith('*') ? key.startsWith(command.pattern.slice(0, -1)) : key === command.pattern;
  });
}

/** A restore or a deletion that the monitor has not finished could undo the audit's own writes. */
function isResetPending({ world }: AuditedRun): boolean {
  const disk = world.nodes[MONITOR]!.durable as MonitorDisk | null;
  return disk?.queue.some(({ op }) => op === 'restore' || op === 'delete-keys') ?? false;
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
  if (!storeConfig(env).deduplication || !mayHaveUndoneWrites(run) || isResetPending(run)) return [];
  const machines = currentLeaders(run).map(machineOf);
  const isSettled = machines.length === topologyOf(env.config).shards.length;
  if (!isSettled || machines.some(({ awaited }) => awaited.length > 0)) return [];
  const isIntact = ({ chunks = [], value }: Item): boolean =>
    chunks.every((chunk) => machines.some((machine) => lookUp(machine.chunks, chunk)?.holders.includes(value)));
  const files = machines.flatMap(({ items }) => entriesOf(items));
  return files.filter(([, file]) => !isIntact(file)).map(([key]) => request(env.clients[0]!, `post /${key}`));
}

/**
 * A router whose timeout is shorter than a write resends every write, which uses up its retry budget. If it reads from any
 * copy, it then cannot retry a read of one that is down.
 */
function needsEveryCopy({ env }: AuditedRun): boolean {
  const { readFrom, routerRetryBudget } = storeConfig(env);
  return readFrom === 'any' && routerRetryBudget > 0 && shardTimeout(env) < callTime(env);
}

/** How long an idle shard may take to answer one call. */
function callTime(env: AuditedRun['env']): Millis {
  const config = storeConfig(env);
  const work = 2 * (config.diskLatency + Number(env.config['serviceTime']));
  return work + config.linger + 6 * Math.max(LATENCY_MS, delayBetweenZones(config));
}

/** Whether the balancer or the client may give up on a write before an idle store has finished it, after `delay`. */
function hasTightTimeouts({ env }: AuditedRun, delay: Millis = 0): boolean {
  const { deduplication, workload, locks } = storeConfig(env);
  const calls = 1 + (deduplication ? 2 : 0) + (workload === 'ycsb-f' ? 1 : 0) + (locks === 'none' ? 0 : 2);
  const timeout = Math.min(proxyConfigOf(env).pool.responseTimeoutMs || Infinity, Number(env.config['clientTimeout']));
  return delay + calls * callTime(env) > timeout;
}

/** Whether the chunks of one file, which are sent together, can overflow an idle shard's queue. */
function hasShortQueues({ env }: AuditedRun): boolean {
  const { deduplication, chunksPerFile } = storeConfig(env);
  const { workers, queueLimit } = workConfig(env);
  return deduplication && queueLimit > 0 && chunksPerFile > workers + queueLimit;
}
