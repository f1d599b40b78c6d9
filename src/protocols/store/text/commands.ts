/**
 * An operator's commands: `slowdown 3`, `disk 500ms` and `transfer` for a storage node, `drain r2` and the like for the balancer, and `add-shards 3`,
 * `rebalance`, `backup`, `restore`, `restore to 12s` and `delete-keys k1*` for the monitor.
 */
import { parseAlias } from '#model/choice.ts';
import type { Env } from '#model/protocol.ts';
import { millisIn } from '#model/time-text.ts';
import { parseSlowdown } from '#protocols/shared/load/text/commands.ts';
import { isOperatorCommand, parseOperatorCommand } from '#protocols/shared/proxy/text/commands.ts';
import type { MonitorCommand } from '#protocols/store/node/monitor-state.ts';
import type { StorageCommand } from '#protocols/store/node/operations.ts';
import { MAX_SHARDS, storeConfig } from '#protocols/store/node/settings.ts';
import { BALANCER, MONITOR, roleOf, shardOfNode, topologyOf, type Role } from '#protocols/store/node/topology.ts';
import { storeError } from '#protocols/store/strings/errors.ts';

const MONITOR_FORMS = {
  'add-shards': ['add-shards 3'],
  rebalance: ['rebalance'],
  backup: ['backup'],
  restore: ['restore', 'restore to 12.5s'],
  'delete-keys': ['delete-keys k7', 'delete-keys k1*', 'delete-keys *'],
} as const;

type Verb = keyof typeof MONITOR_FORMS;

const STORAGE_VERBS: readonly string[] = ['slowdown', 'disk', 'transfer'];
const SLOWEST_DISK_MS = 60_000;

const wordsOf = (text: string): readonly string[] => text.trim().split(/\s+/);

function roleFor(text: string): Role | null {
  if (Object.hasOwn(MONITOR_FORMS, wordsOf(text)[0]!)) return 'monitor';
  if (STORAGE_VERBS.includes(wordsOf(text)[0]!)) return 'storage';
  return isOperatorCommand(text) ? 'balancer' : null;
}

/** For `Protocol.operates`. */
export function isOperation(text: string): boolean {
  return roleFor(text) !== null;
}

export function monitorCommandIn(text: string): MonitorCommand | null {
  const [op, ...words] = wordsOf(text);
  const rest = words.join(' ');
  if (op === 'add-shards') return /^[1-9]\d*$/.test(rest) ? { op, count: Number(rest) } : null;
  if (op === 'delete-keys') return /^(?:[^\s*]+\*?|\*)$/.test(rest) ? { op, pattern: rest.replace(/^\//, '') } : null;
  if (op === 'restore') {
    const to = millisIn(/^to (\S+)$/.exec(rest)?.[1] ?? '');
    return to !== null || rest === '' ? { op, to } : null;
  }
  if (rest !== '') return null;
  return op === 'backup' ? { op } : op === 'rebalance' ? { op: 'add-shards', count: 0 } : null;
}

export function parseMonitorCommand(text: string, env: Env): MonitorCommand {
  const { sharding, spareShards } = storeConfig(env);
  const command = monitorCommandIn(text);
  if (command === null) {
    const forms =
      roleFor(text) === 'monitor' ? MONITOR_FORMS[wordsOf(text)[0] as Verb] : Object.values(MONITOR_FORMS).flat();
    throw storeError((strings) => strings.usage(forms));
  }
  if (command.op !== 'add-shards') return command;
  const { count } = command;
  if (count === 0 && sharding !== 'directory')
    throw storeError((strings, _language, names) => strings.rebalanceNeedsDirectory(names));
  if (count > MAX_SHARDS) throw storeError((strings) => strings.tooManyShards(MAX_SHARDS));
  if (count > spareShards)
    throw storeError((strings, _language, names) => strings.tooFewSpares(count, spareShards, names));
  return command;
}

/** `env.self` can be an alias such as `leader:s1`. */
export function parseStorageCommand(text: string, env: Env): StorageCommand {
  const [op, word, extra] = wordsOf(text);
  if (op === 'slowdown') return { op, factor: parseSlowdown(text)! };
  if (op === 'disk') {
    const latency = millisIn(word ?? '');
    if (extra === undefined && (word === 'off' || (latency ?? Infinity) <= SLOWEST_DISK_MS)) return { op, latency };
    throw storeError((strings) => strings.diskUsage(SLOWEST_DISK_MS));
  }
  if (op !== 'transfer') throw storeError((strings) => strings.notAnOperation(text));
  const shard = shardOfNode(`${parseAlias(env.self)?.shard ?? 's1'}a`)!;
  const copies = topologyOf(env.config).shards[shardOfNode(env.self) ?? shard]!;
  if (copies.length === 1) throw storeError((strings, _language, names) => strings.noOtherCopy(names));
  if (extra !== undefined || (word !== undefined && !copies.includes(word)))
    throw storeError((strings) => strings.usage(['transfer', ...copies.map((copy) => `transfer ${copy}`)]));
  return { op, target: word ?? null };
}

/** For `Protocol.settingsForPlan`. The shards that a plan adds must run as spares from the start. */
export function withSparesFor(config: Env['config'], commands: readonly string[]): Env['config'] {
  const counts = commands.map(monitorCommandIn).map((command) => (command?.op === 'add-shards' ? command.count : 0));
  const added = counts.reduce((sum, count) => (count > MAX_SHARDS ? sum : sum + count), 0);
  return added > storeConfig({ config }).spareShards ? { ...config, spareShards: Math.min(added, MAX_SHARDS) } : config;
}

const EXAMPLE_NODES: { readonly [role in Role]?: string } = {
  monitor: MONITOR,
  balancer: BALANCER,
  storage: 'leader:s1',
};

/** For `Protocol.checkOperation`. */
export function checkOperation(text: string, env: Env): unknown {
  const [role, { self }] = [roleFor(text), env];
  if (role === null && self !== MONITOR) throw storeError((strings) => strings.notAnOperation(text));
  if (role !== null && role !== roleOf(self))
    throw storeError((strings) => strings.notForNode(text, self, EXAMPLE_NODES[role]!));
  if (self === MONITOR) return parseMonitorCommand(text, env);
  return role === 'storage' ? parseStorageCommand(text, env) : parseOperatorCommand(text);
}
