/** What the user can do to the running store. Each action becomes lines of the plan. */
import type { Language } from '#model/language.ts';
import type { LiveAction } from '#model/load/live-picture.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { SystemZone } from '#model/system-view.ts';
import { KEEPING_CUTS } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { loadFormStrings } from '#protocols/shared/load/strings/en-form.ts';
import { MAX_NODES, MAX_SHARDS, storeConfig } from '#protocols/store/node/settings.ts';
import { CACHE, MONITOR, shardName, shardOfNode, topologyOf } from '#protocols/store/node/topology.ts';
import { canTransfer, SLOW_DISK_MS } from '#protocols/store/view/nodes.ts';
import type { StoreFrame } from './frame.ts';
import { storeLiveStrings } from './strings/en.ts';

/** How far the monitor's menu offers to go back with continuous backup. */
const REWIND_MS = 3_000;

/** The slowdown that a node's menu offers. */
const SLOWDOWN = 10;

/** `name` can be an alias or a zone. The nodes that it stands for then leave the second group. */
export function partitionLine(name: NodeId, { servers, clients }: Scenario): string {
  return `partition ${name} | ${[...servers, ...clients].filter((node) => node !== name).join()}${KEEPING_CUTS}`;
}

interface Situation {
  readonly scenario: Scenario;
  readonly frame: StoreFrame;
  readonly time: Millis;
  readonly language: Language;
}

const isRunning = (node: NodeId, { troubles }: StoreFrame) => troubles[node] !== 'down' && troubles[node] !== 'paused';

const command = (text: string, label: string): LiveAction => ({
  id: text.split(' ')[0]!,
  label,
  lines: [`request ${MONITOR} ${text}`],
});

/** A copy is named by its role if possible, so that the fault means the same in a design that this one is compared with. */
function nameOf(node: NodeId, isOnlyLeader: boolean, { scenario, frame: { troubles } }: Situation): string {
  const shard = shardOfNode(node);
  if (shard === null) return node;
  const role = troubles[node] === 'down' ? 'crashed' : troubles[node] === 'paused' ? 'paused' : null;
  const alike = topologyOf(scenario.config).shards[shard]!.filter((copy) => troubles[copy] === troubles[node]);
  if (role !== null && alike.length === 1) return `${role}:${shardName(shard)}`;
  return isOnlyLeader ? `leader:${shardName(shard)}` : node;
}

export function nodeActions(node: NodeId, isOnlyLeader: boolean, situation: Situation): readonly LiveAction[] {
  const { scenario, frame, language } = situation;
  const [faults, { actions }] = [loadFormStrings[language], storeLiveStrings[language]];
  const status = frame.troubles[node] ?? 'up';
  const name = nameOf(node, isOnlyLeader, situation);
  const verbs =
    status === 'down' ? (['restart'] as const) : (['crash', status === 'paused' ? 'resume' : 'pause'] as const);
  const partition = { id: 'partition', label: actions.partition(node), lines: [partitionLine(name, scenario)] };
  return [
    ...verbs.map((id) => ({ id, label: faults[id](node), lines: [`${id} ${name}`] })),
    ...(status === 'cut-off' ? [] : [partition]),
    ...(frame.cuts.length > 0 ? [{ id: 'heal', label: actions.heal, lines: ['heal'] }] : []),
    ...(shardOfNode(node) !== null && isRunning(node, frame) ? storageActions(node, name, situation) : []),
    ...(node === MONITOR && isRunning(node, frame) ? mistakes(situation) : []),
  ];
}

function storageActions(node: NodeId, name: string, { scenario, frame, language }: Situation): readonly LiveAction[] {
  const [faults, { actions, obstacles }] = [loadFormStrings[language], storeLiveStrings[language]];
  const { slowdown = 1, diskLatency = null } = frame.slowed[node] ?? {};
  const request = (id: string, label: string, target: string, text: string): LiveAction => ({
    id,
    label,
    lines: [`request ${target} ${text}`],
  });
  const config = storeConfig(scenario);
  const leader = `leader:${shardName(shardOfNode(node)!)}`;
  const transfer =
    name === leader
      ? request('transfer', actions.transferFrom(node), leader, 'transfer')
      : request('transfer', actions.transferTo(node), leader, `transfer ${node}`);
  return [
    slowdown === 1
      ? request('slowdown', faults.slow(node, SLOWDOWN), name, `slowdown ${SLOWDOWN}`)
      : request('slowdown-off', actions.endSlowdown(node), node, 'slowdown off'),
    diskLatency === null
      ? request('disk', actions.slowDisk(node, SLOW_DISK_MS), name, `disk ${SLOW_DISK_MS}ms`)
      : request('disk-off', actions.endSlowDisk(node), node, 'disk off'),
    ...(config.copies === 1 ? [] : [canTransfer(config) ? transfer : { ...transfer, obstacle: obstacles.noTransfer }]),
  ];
}

export function zoneAction({ name, isDown, action }: SystemZone): LiveAction {
  const id = isDown ? 'restart' : 'crash';
  return { id, label: action, lines: [`${id} zone:${name}`] };
}

/** The kind of mistake that backups are for, and a restore to just before it. */
function mistakes({ scenario, time, language }: Situation): readonly LiveAction[] {
  const { actions } = storeLiveStrings[language];
  const to = `${(time - REWIND_MS) / 1000}s`;
  const canRewind = storeConfig(scenario).backup === 'continuous' && time > REWIND_MS;
  return [
    command('delete-keys *', actions.deleteAll),
    ...(canRewind ? [command(`restore to ${to}`, actions.restoreTo(to))] : []),
  ];
}

export function systemActions(situation: Situation): readonly LiveAction[] {
  const { scenario, frame, language } = situation;
  const { actions, obstacles } = storeLiveStrings[language];
  const { shards, spareShards, copies, sharding, cache } = storeConfig(scenario);
  const unless = (obstacle: string | false, action: LiveAction): LiveAction => ({
    ...action,
    ...(obstacle && { obstacle }),
  });
  const noMonitor = !isRunning(MONITOR, frame) && obstacles.noMonitor;
  const spares = shards + spareShards - frame.shards;
  const added = Math.max(1, spares);
  const isFull = spares === 0 && (spareShards === MAX_SHARDS || scenario.servers.length + copies > MAX_NODES);
  const restart = [...(frame.troubles[CACHE] === 'down' ? [] : [`crash ${CACHE}`]), `restart ${CACHE}`];
  return [
    unless(noMonitor || (isFull && obstacles.tooManyNodes), command(`add-shards ${added}`, actions.addShards(added))),
    ...(sharding === 'directory' ? [unless(noMonitor, command('rebalance', actions.rebalance))] : []),
    unless(!cache && obstacles.noCache, { id: 'restart-cache', label: actions.restartCache, lines: restart }),
    unless(noMonitor, command('backup', actions.backup)),
    unless(noMonitor || (frame.backedUp === 0 && obstacles.noBackup), command('restore', actions.restore)),
  ];
}
