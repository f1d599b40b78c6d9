import { formatNumber, groupedQuantity } from '#base/english.ts';
import type { ExampleId } from '#app/tool-pages/placement/examples.ts';
import { defineStrings } from '#model/language.ts';
import type { KeyPlan } from '#placement/lab/keys.ts';
import type { Change, Plan } from '#placement/lab/plan.ts';

const percent = (share: number): string => `${(100 * share).toFixed(share > 0 && share < 0.0995 ? 2 : 1)}\u00a0%`;

const en = {
  text: 'See how real systems assign keys to nodes with hash rings, tables and ranges. Add a node and watch which keys move.',
  /** `why` is a clause that follows a colon. */
  badLink: (why: string) =>
    `The link could not be opened: ${why}. Nothing on screen has changed. Ask the sender for the link again.`,
  /** Precedes the hint on what to watch for. */
  exampleTitle: (title: string) => `${title}.`,
  examples: 'Open an example',
  example: {
    first: {
      title: 'Hash ring versus hash mod N',
      watch: 'Add a node. On the ring, keys move only to the new node. With mod N, nearly all keys move.',
    },
    'article-ring': {
      title: 'A ring that picks the nearest node',
      watch:
        'This ring has two bugs: a key goes to the nearest virtual node in either direction, and the ring does not wrap around. The second ring has the same virtual nodes but searches clockwise.',
    },
    'article-modulo': {
      title: 'MD5 mod 100 becomes mod 101',
      watch: 'Adding one shard moves 99 % of all keys. Jump hash moves 1 %.',
    },
    'virtual-nodes': {
      title: '1 versus 100 virtual nodes',
      watch:
        'With one virtual node per node, the largest share is several times the smallest. The curve shows the theoretical distribution.',
    },
    weights: {
      title: 'Nodes of different sizes',
      watch: 'The nodes have weights of 1, 2 and 3. The mark on each bar shows that node’s fair share.',
    },
    memcached: {
      title: 'Memcached: two clients, two rings',
      watch: 'The two libraries name their virtual nodes differently, so they send the same key to different servers.',
    },
    cassandra: {
      title: 'Cassandra: tokens and racks',
      watch:
        'There are six nodes on three racks. Follow a key to see that each of its three replicas is on a different rack.',
    },
    redis: {
      title: 'Redis Cluster: 16,384 slots',
      watch:
        'A fourth node takes a quarter of the slots, and no other slot moves. Keys with the same {tag} share a slot.',
    },
    kafka: {
      title: 'Kafka: partitions on brokers',
      watch: 'A key always stays in the same partition, but the partition can move to another broker.',
    },
    nginx: {
      title: 'nginx: hash … consistent',
      watch: 'Remove a server, and only its keys move. The second scheme is the same without “consistent”.',
    },
    maglev: {
      title: 'Maglev: balance comes first',
      watch:
        'All backends have the same number of slots, give or take one. When a backend leaves, a few keys also move between the others.',
    },
    jump: {
      title: 'Jump hash: no lookup table',
      watch: 'The new node takes its share from all the others. Removing any node but the last moves extra keys.',
    },
    rendezvous: {
      title: 'Rendezvous: the highest score wins',
      watch: 'When a node leaves, its keys are spread evenly over the others. No other keys move.',
    },
    bounded: {
      title: 'Bounded loads',
      watch: 'No node exceeds its load limit. Extra keys go to the next node on the ring that has room.',
    },
    dynamo: {
      title: 'Dynamo: random tokens or equal partitions',
      watch: 'A seventh node joins. Strategy 3 takes whole partitions from each of the others.',
    },
    sequential: {
      title: 'Sequential keys: ranges or hashes',
      watch:
        'Ranges split as they fill up. New sequential keys all go to the last range, whereas a hash ring spreads them out.',
    },
    directory: {
      title: 'Hot keys get most requests',
      watch: 'A directory can move hot shards to idle nodes. A hash function cannot.',
    },
    racks: {
      title: 'Replicas on three racks',
      watch: 'When a node is down, its replicas go to the next node on the ring whose rack does not have one yet.',
    },
  } satisfies Record<ExampleId, { readonly title: string; readonly watch: string }>,
  form: 'Placement settings',
  first: 'Scheme',
  second: 'Compare with',
  nobody: 'Nothing',
  source: (source: string) => `Based on ${source}.`,
  promises: 'Guarantees:',
  lacks: 'Limits:',
  keys: {
    title: 'Keys',
    kinds: {
      uniform: 'Random',
      sequential: 'key-0, key-1, …',
      zipf: 'Skewed requests (hot keys)',
      pasted: 'Custom',
    } satisfies Record<KeyPlan['kind'], string>,
    count: 'Count',
    seed: 'Seed',
    distinct: 'Distinct keys',
    exponent: 'Exponent (Zipf)',
    pasted: 'Keys, one per line',
    tooMany: (limit: number) =>
      `Only the first ${formatNumber(limit)} keys are used. The command line has no such limit.`,
    pastedHint: 'user:1\nuser:2',
  },
  replicas: 'Replicas per key',
  apart: 'Spread across',
  aparts: { nothing: 'nodes', rack: 'racks', zone: 'zones', hdfs: 'racks, as in HDFS' } satisfies Record<
    Plan['apart'],
    string
  >,
  members: {
    title: (count: number) => `Nodes (${formatNumber(count)})`,
    add: 'Add a node',
    addNamed: 'Add a node with this name',
    many: 'Nodes',
    manyHint: 'Starts over with this number of nodes, named n1, n2, …',
    nameHint: 'Name of the new node',
    racks: 'Racks',
    set: 'Start over',
  },
  selected: {
    none: 'Click a node, its arc or its bar to change its weight, fail it or remove it.',
    title: (id: string) => `Node ${id}`,
    weight: 'Weight',
    lighter: 'Decrease weight',
    heavier: 'Increase weight',
    rack: 'Rack',
    zone: 'Zone',
    fail: 'Fail',
    restore: 'Restore',
    remove: 'Remove',
    load: (keys: number, times: string) => `${formatNumber(keys)} requests, ${times} × its share`,
  },
  history: {
    title: 'Changes',
    beginning: 'Start',
    back: 'Previous change',
    on: 'Next change',
    change: (change: Change): string => {
      switch (change.type) {
        case 'add':
          return `+ ${change.member.id}`;
        case 'remove':
          return `− ${change.id}`;
        case 'weigh':
          return `${change.id} weight ${change.weight}`;
        case 'fail':
          return `${change.id} fails`;
        case 'restore':
          return `${change.id} is back`;
        case 'move':
          return `${change.id} to ${[change.rack, change.zone].filter((name) => name !== '').join(', ') || 'no rack'}`;
      }
    },
    restart: 'Start from here',
    full: 'The list of changes is full. “Start from here” clears it and keeps the current nodes.',
  },
  numbers: {
    moved: 'Moved',
    movedOf: (moved: number, keys: number) => `${formatNumber(moved)} of ${formatNumber(keys)} keys.`,
    least: 'Minimum',
    /** Explains the minimum, and gives the share that would move if loads matched the weights exactly. */
    leastOf: (even: number) =>
      `The minimum is the total number of keys that nodes gained. If loads matched the weights exactly, it would be ${percent(even)}.`,
    modulo: 'Hash mod N',
    /** Counts the keys that moved between nodes that did not change. */
    needless: (keys: number) =>
      keys === 0
        ? 'No keys moved between unchanged nodes.'
        : `${formatNumber(keys)} of them moved between unchanged nodes.`,
    nothingYet: 'Add, remove or change a node to see how many keys move.',
    max: 'Max / mean',
    cv: 'Variation (CV)',
    theory: (cv: string) => `theory ${cv}`,
    memory: 'Memory',
    probes: 'Lookup cost',
    times: 'Computed in',
    timesOf: (build: string, assign: string) => `${build} + ${assign}`,
    histogram: 'Load per node',
    histogramOf: (members: number) =>
      `Histogram of the load on ${formatNumber(members)} nodes, as a multiple of each node’s fair share`,
    axis: '× fair share',
    expected: 'theory',
  },
  picture: (scheme: string, shape: string, members: number, keys: number) =>
    `${scheme}: ${shape}, ${groupedQuantity(members, 'node')}, ${formatNumber(keys)} distinct keys`,
  shapes: {
    ring: (points: number) => `a ring of ${groupedQuantity(points, 'virtual node')}`,
    slots: (slots: number) => groupedQuantity(slots, 'slot'),
    ranges: (ranges: number) => groupedQuantity(ranges, 'range'),
    scores: 'a score for every node and key',
  },
  tip: (id: string, keys: number, times: string) => `${id}: ${formatNumber(keys)} requests, ${times} × its share`,
  follow: {
    title: 'Follow a key',
    label: 'Key',
    hint: 'user:42',
    none: 'Type a key to see how it is looked up, step by step.',
    copies: (ids: readonly string[]) => (ids.length === 0 ? 'All nodes are down.' : `Replicas: ${ids.join(', ')}`),
    stop: 'Stop following',
  },
  lit: 'Highlight moved keys',
  /** The label under the percentage in the middle of a ring. */
  inRing: 'of keys moved',
  working: 'Computing…',
  failed: (why: string) => `The placement could not be computed: ${why}.`,
  percent,
  decimal: (value: number, digits: number) => value.toFixed(digits),
  bytes: (value: number) =>
    value < 1_000
      ? `${Math.round(value)} B`
      : value < 1_000_000
        ? `${(value / 1_000).toFixed(1)} kB`
        : `${(value / 1_000_000).toFixed(1)} MB`,
  milliseconds: (value: number) => `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`,
};

export type PlacementViewStrings = typeof en;

export const placementViewStrings = defineStrings('placementView', en);
