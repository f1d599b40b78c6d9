/**
 * An operator's commands: `slowdown 3` for a storage node, `drain r2` and the like for the balancer, and `add-shards 3`,
 * `rebalance`, `backup` and `restore` for the monitor.
 */
import type { Env } from '#model/protocol.ts';
import { isSlowdown, parseSlowdown } from '#protocols/load/text/commands.ts';
import { isOperatorCommand, parseOperatorCommand } from '#protocols/proxy/text/commands.ts';
import type { MonitorCommand } from '#protocols/store/node/monitor-state.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import { roleOf, type Role } from '#protocols/store/node/topology.ts';
import { storeError } from '#protocols/store/strings/errors.ts';

function roleFor(text: string): Role | null {
  if (/^\s*(?:add-shards|rebalance|backup|restore)(?:\s|$)/.test(text)) return 'monitor';
  if (isSlowdown(text)) return 'storage';
  return isOperatorCommand(text) ? 'balancer' : null;
}

/** For `Protocol.operates`. */
export function isOperation(text: string): boolean {
  return roleFor(text) !== null;
}

export function parseMonitorCommand(text: string, env: Env): MonitorCommand {
  const { sharding, spareShards, replication } = storeConfig(env);
  const line = text.trim();
  if (line === 'backup' || line === 'restore') return { op: line };
  const count = line === 'rebalance' ? 0 : Number(/^add-shards\s+([1-9]\d*)$/.exec(line)?.[1]);
  if (Number.isNaN(count)) throw storeError((strings) => strings.monitorUsage);
  if (replication === 'primary-async') throw storeError((strings) => strings.movesNeedDurability());
  if (count === 0 && sharding !== 'directory') throw storeError((strings) => strings.rebalanceNeedsDirectory);
  if (count > spareShards) throw storeError((strings) => strings.tooFewSpares(count, spareShards));
  return { op: 'add-shards', count };
}

/** For `Protocol.checkOperation`. */
export function checkOperation(text: string, env: Env): unknown {
  const { self } = env;
  if (roleFor(text) !== roleOf(self)) throw storeError((strings) => strings.notForNode(text, self));
  if (roleOf(self) === 'monitor') return parseMonitorCommand(text, env);
  return parseSlowdown(text) ?? parseOperatorCommand(text);
}
