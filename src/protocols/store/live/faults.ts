/** The faults that the store's form can schedule, their targets, and the labels of the plan's lines. */
import { joinPhrases } from '#base/prose.ts';
import { parseAlias, zoneIn, type Choice } from '#model/choice.ts';
import type { Language } from '#model/language.ts';
import type { FaultStep, FaultTarget, FaultTemplate, LineLabel } from '#model/load/load-form.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { loadFormStrings } from '#protocols/shared/load/strings/en-form.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import { MONITOR, shardName, shardOfNode, topologyOf } from '#protocols/store/node/topology.ts';
import { SLOW_DISK_MS } from '#protocols/store/view/nodes.ts';
import { occupiedZones } from '#protocols/store/view/zones.ts';
import { partitionLine } from './actions.ts';
import { storeLiveStrings } from './strings/en.ts';

/** Puts a node, an alias, a zone or a list of them into words. */
function nameOf(target: string, language: Language): string {
  const { aliases } = storeLiveStrings[language];
  const name = (node: NodeId): string => {
    const [alias, zone] = [parseAlias(node), zoneIn(node)];
    if (zone !== null) return aliases.zone(zone);
    return alias?.shard == null ? node : aliases[alias.role](alias.shard);
  };
  return joinPhrases(target.split(',').map(name));
}

/** Roles come first, because they mean the same in every design. */
export function faultTargets({ servers, config }: Scenario, language: Language): readonly FaultTarget[] {
  const { shards } = topologyOf(config);
  const roles = shards[0]!.length > 1 ? ['leader', 'follower'] : ['leader'];
  const inUse = shards.slice(0, storeConfig({ config }).shards).map((_, shard) => shardName(shard));
  return [
    ...inUse.flatMap((shard) => roles.map((role) => `${role}:${shard}`)),
    ...occupiedZones(config).map(({ name }) => `zone:${name}`),
    ...servers.toSorted((a, b) => Number(shardOfNode(a) === null) - Number(shardOfNode(b) === null)),
  ].map((node) => ({ node, name: null, label: nameOf(node, language) }));
}

const hasStorage = (target: string): boolean => target.includes(':') || shardOfNode(target) !== null;

/** A role can pass to another node while a fault lasts, so the end of the fault names the node by its state instead. */
function inState(state: 'crashed' | 'paused', target: string): string {
  const shard = parseAlias(target)?.shard ?? null;
  return shard === null ? target : `${state}:${shard}`;
}

/** A slow node has no alias, so the end of its fault goes to all copies of its shard. */
function withPeers(target: string, { config }: Scenario): string {
  const shard = parseAlias(target)?.shard;
  return (
    topologyOf(config)
      .shards.find((_, index) => shardName(index) === shard)
      ?.join() ?? target
  );
}

export function faultTemplates(language: Language): readonly FaultTemplate[] {
  const [faults, { actions }] = [loadFormStrings[language], storeLiveStrings[language]];
  const step = (label: (name: string) => string, line: (node: NodeId, scenario: Scenario) => string): FaultStep => ({
    label: (node) => label(nameOf(node, language)),
    lines: (node, scenario) => [line(node, scenario)],
  });
  const slow = (label: (name: string) => string, verb: 'slowdown' | 'disk', amount: string): FaultTemplate => ({
    start: step(label, (node) => `request ${node} ${verb} ${amount}`),
    end: step(
      verb === 'disk' ? actions.endSlowDisk : actions.endSlowdown,
      (node, scenario) => `request ${withPeers(node, scenario)} ${verb} off`,
    ),
    accepts: hasStorage,
  });
  return [
    {
      start: step(faults.crash, (node) => `crash ${node}`),
      end: step(faults.restart, (node) => `restart ${inState('crashed', node)}`),
    },
    {
      start: step(faults.pause, (node) => `pause ${node}`),
      end: step(faults.resume, (node) => `resume ${inState('paused', node)}`),
    },
    {
      start: step(actions.partition, partitionLine),
      end: step(
        () => actions.heal,
        () => 'heal',
      ),
    },
    ...[3, 10].map((factor) => slow((name) => faults.slow(name, factor), 'slowdown', String(factor))),
    ...[SLOW_DISK_MS, 500].map((latency) => slow((name) => actions.slowDisk(name, latency), 'disk', `${latency}ms`)),
    {
      start: step(actions.transferFrom, (node) => `request ${node} transfer`),
      accepts: (node) => parseAlias(node)?.role === 'leader',
    },
  ];
}

function describeStorageCommand(
  name: string,
  verb: string,
  value: string | undefined,
  language: Language,
): LineLabel | null {
  const [faults, { actions }] = [loadFormStrings[language], storeLiveStrings[language]];
  if (verb === 'transfer')
    return { kind: 'change', label: value === undefined ? actions.transferFrom(name) : actions.transferTo(value) };
  if (verb !== 'disk' && verb !== 'slowdown') return null;
  if (value === 'off')
    return { kind: 'repair', label: (verb === 'disk' ? actions.endSlowDisk : actions.endSlowdown)(name) };
  if (verb === 'slowdown') return Number(value) > 1 ? { kind: 'fault', label: faults.slow(name, Number(value)) } : null;
  return /^\d+ms$/.test(value ?? '') ? { kind: 'fault', label: actions.slowDisk(name, Number.parseInt(value!)) } : null;
}

function describeMonitorCommand([verb, first, second]: readonly string[], language: Language): string | null {
  const { actions } = storeLiveStrings[language];
  if (verb === 'add-shards') return actions.addShards(Number(first));
  if (verb === 'delete-keys' && first === '*') return actions.deleteAll;
  if (verb === 'restore' && second !== undefined) return actions.restoreTo(second);
  return verb === 'backup' || verb === 'restore' || verb === 'rebalance' ? actions[verb] : null;
}

export function describeLine(choice: Choice, language: Language): LineLabel | null {
  const { actions } = storeLiveStrings[language];
  const labelled = (label: string | null) => (label === null ? null : { label });
  if (choice.type === 'crash' || choice.type === 'restart' || choice.type === 'pause' || choice.type === 'resume')
    return Object.keys(choice).length > 2
      ? null
      : { label: loadFormStrings[language][choice.type](nameOf(choice.node, language)) };
  if (choice.type === 'slow')
    return { label: choice.latency === null ? actions.endDelay : actions.delay(choice.links.length) };
  if (choice.type === 'heal') return { label: actions.heal };
  if (choice.type === 'partition') return { label: actions.partition(nameOf(choice.groups[0]!.join(), language)) };
  if (choice.type !== 'request') return null;
  const words = choice.command.trim().split(/\s+/);
  if (choice.node === MONITOR) return labelled(describeMonitorCommand(words, language));
  return describeStorageCommand(nameOf(choice.node, language), words[0]!, words[1], language);
}
