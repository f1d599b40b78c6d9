/** English strings for the store's form and live picture. */
import { formatNumber, groupedQuantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';

const MOST_NAMED = 3;

function list(nodes: readonly NodeId[]): string {
  if (nodes.length > MOST_NAMED) return `${nodes.length} nodes`;
  return nodes.length === 1 ? nodes[0]! : `${nodes.slice(0, -1).join(', ')} and ${nodes.at(-1)}`;
}

const are = (nodes: readonly NodeId[]) => `${list(nodes)} ${nodes.length === 1 ? 'is' : 'are'}`;

const en = {
  groups: {
    users: 'Users and workload',
    storage: 'Shards and replication',
    zones: 'Zones',
    services: 'Services',
    front: 'Balancer and routers',
    work: 'Storage nodes',
    clients: 'Timeouts and retries',
    monitor: 'Monitor',
  },
  placement: {
    title: 'Placement',
    text: 'Where the routers and the copies of each shard are. Each choice sets the number of zones and the delay between them.',
    titles: { 'one-rack': 'One rack', 'three-zones': 'Three zones', 'three-regions': 'Three regions' },
  },
  details: {
    actual: 'Actually',
    believed: 'According to the monitor',
    belief: 'Belief',
    zone: 'Zone',
    load: 'Load',
    fault: 'Fault',
  },
  work: (percent: number, queued: number) => `${percent}% busy, ${formatNumber(queued)} queued`,
  noMajority: 'no majority',
  doesNotLead: 'but it does not',
  states: { up: 'up', leader: 'the leader', down: 'down', paused: 'paused', 'cut-off': 'cut off' },
  monitor: {
    allUp: 'Thinks that all nodes are up, which is true.',
    someDown: (nodes: readonly NodeId[]) => `Thinks that ${are(nodes)} down, which is true.`,
    mistakes: (node: NodeId, believed: string, actual: string, others: readonly NodeId[]) =>
      `Thinks ${node} is ${believed}, but it is ${actual}.${others.length > 0 ? ` Also wrong about ${list(others)}.` : ''}`,
  },
  actions: {
    partition: (node: string) => `Partition ${node}`,
    delay: (links: number) => `Delay ${groupedQuantity(links, 'link')}`,
    endDelay: 'End the delay',
    slowDisk: (node: string, latency: number) => `Slow disk ${node && `at ${node} `}(${latency} ms)`,
    transferFrom: (node: string) => `Transfer leadership${node && ` from ${node}`}`,
    transferTo: (node: string) => `Transfer leadership to ${node}`,
    endSlowdown: (node: string) => `End the slowdown of ${node}`,
    endSlowDisk: (node: string) => `Repair the disk of ${node}`,
    heal: 'Heal the network',
    addShards: (count: number) => (count === 1 ? 'Add a shard' : `Add ${count} shards`),
    rebalance: 'Rebalance',
    restartCache: 'Restart the cache',
    backup: 'Back up',
    restore: 'Restore',
    restoreTo: (time: string) => `Restore to ${time.replace(/(\d)(?=[a-z])/, '$1 ')}`,
    deleteAll: 'Delete all keys',
  },
  aliases: {
    leader: (shard: string) => `the leader of ${shard}`,
    follower: (shard: string) => `a follower of ${shard}`,
    zone: (zone: string) => `zone ${zone}`,
    paused: (shard: string) => `the paused node of ${shard}`,
    crashed: (shard: string) => `the crashed node of ${shard}`,
  },
  facts: {
    cuts: 'Some links are cut',
    moving: 'Keys are moving',
    backedUp: (seconds: number) => `Last backup at ${seconds} s`,
    chunks: (count: number) => `${groupedQuantity(count, 'chunk')} stored`,
    duplicates: (percent: number) => `${percent}% of new ones are duplicates`,
  },
  obstacles: {
    noTransfer: 'In this store, only Raft leaders and primaries can transfer their leadership.',
    noCache: 'This design has no cache. Turn it on in All settings.',
    noMonitor: 'The monitor does this, and it is not running.',
    noBackup: 'There is no backup at this time. Back up first.',
    tooManyNodes: 'There is no room for more nodes. Use fewer shards or copies.',
  },
  changes: {
    suspects: (nodes: readonly NodeId[]) => `The monitor concludes that ${are(nodes)} down`,
    hears: (nodes: readonly NodeId[]) => `The monitor hears from ${list(nodes)} again`,
    moved: (shards: number) => `The keys have moved, and ${groupedQuantity(shards, 'shard')} now own them`,
    backedUp: 'The backup is complete',
    restored: 'The backup has been restored',
  },
  wrongAnswers: {
    NoStaleReads: 'Stale reads',
    AcknowledgedWritesSurvive: 'Lost writes',
    NoLostUpdates: 'Lost updates',
    ValidResponses: 'Invalid responses',
  },
};

export const storeLiveStrings = defineStrings('storeLive', en);
