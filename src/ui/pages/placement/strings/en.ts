import { formatNumber, groupedQuantity } from '#base/english.ts';
import type { ExampleId } from '#app/tool-pages/placement/examples.ts';
import { defineStrings } from '#model/language.ts';
import type { KeyPlan } from '#placement/lab/keys.ts';
import type { Change, Plan } from '#placement/lab/plan.ts';
import { conclusionEnglish, keyShare, location } from './en-conclusion.ts';

const en = {
  text: 'See how real systems assign keys to servers with hash rings, tables and ranges. Add a server and watch which keys move.',
  /** `why` is a clause that follows a colon. */
  badLink: (why: string) =>
    `The link could not be opened: ${why}. Nothing on screen has changed. Ask the sender for the link again.`,
  conclusion: conclusionEnglish,
  examples: 'Examples',
  ownPlan: 'Your own placement',
  hints: {
    dots: 'Each dot is a key.',
    newest: 'The bold ones are the newest.',
    moved: 'The bold ones moved.',
    lost: 'Bold ones lost a copy, and crosses mark lost majorities.',
    unavailable: 'Crosses mark those with no live copy.',
    click: 'Click a server to change it.',
  },
  pointsEach: (points: number) => `${groupedQuantity(points, 'virtual node')} each`,
  onePoint: 'A key goes to the next server clockwise.',
  noAnswer: {
    title: 'No answer yet',
    noKeys: 'Enter at least one key.',
    range: (min: number, max: number, isWhole: boolean) =>
      `Enter a ${isWhole ? 'whole ' : ''}number from ${formatNumber(min)} to ${formatNumber(max)}.`,
  },
  exercise: {
    virtualNodes: 'For virtual nodes, repeat a name: A=10, A=35.',
    rule: 'A key goes to the first server at or after its position.',
    fields: { size: 'Ring size', servers: 'Server positions', keys: 'Key positions' },
    joinsAt: 'Position, such as 24 or E=24',
    add: 'Add',
    rows: { key: 'Key', position: 'Position', owner: 'Owner', replicas: 'Replicas', before: 'Before' },
  },
  example: {
    first: {
      title: 'Hash ring versus hash mod N',
      watch: 'When a server joins the ring, keys move only to that server. With mod N, nearly all keys move.',
    },
    exercise: {
      title: 'Type in a ring exercise',
      watch:
        'Servers and keys are at the positions that you give. A key after the last server wraps around to the first.',
    },
    'article-ring': {
      title: 'A ring that picks the nearest server',
      watch:
        'This ring has two bugs: a key goes to the nearest virtual node in either direction, and the ring does not wrap around. The second ring has the same virtual nodes but searches clockwise.',
    },
    'article-modulo': {
      title: 'MD5 mod 100 becomes mod 101',
      watch: 'Adding one shard moves 99% of all keys. Jump hash moves 1%.',
    },
    'virtual-nodes': {
      title: '1 versus 100 virtual nodes',
      watch:
        'With one virtual node per server, the largest share is several times the smallest. With many, the long and short arcs average out.',
    },
    weights: {
      title: 'Servers of different sizes',
      watch: 'The servers have weights of 1, 2 and 3. The mark on each bar shows that server’s fair share.',
    },
    memcached: {
      title: 'Memcached: two clients, two rings',
      watch: 'The two libraries name their virtual nodes differently, so they send the same key to different servers.',
    },
    cassandra: {
      title: 'Cassandra: tokens and racks',
      watch:
        'There are six servers on three racks. Follow a key to see that each of its three replicas is on a different rack.',
    },
    redis: {
      title: 'Redis Cluster: 16,384 slots',
      watch:
        'A fourth server takes a quarter of the slots, and no other slot moves. Keys with the same {tag} share a slot.',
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
      watch: 'The new server takes its share from all the others. Removing any server but the last moves extra keys.',
    },
    rendezvous: {
      title: 'Rendezvous: the highest score wins',
      watch: 'When a server leaves, its keys are spread evenly over the others. No other keys move.',
    },
    bounded: {
      title: 'Bounded loads',
      watch: 'No server exceeds its load limit. Extra keys go to the next server on the ring that has room.',
    },
    dynamo: {
      title: 'Dynamo: random tokens or equal partitions',
      watch: 'A seventh server joins. Strategy 3 takes whole partitions from each of the others.',
    },
    sequential: {
      title: 'Sequential keys: ranges or hashes',
      watch:
        'Ranges split as they fill up. New sequential keys all go to the last range, whereas a hash ring spreads them out.',
    },
    directory: {
      title: 'Hot keys get most requests',
      watch: 'A directory can move hot shards to idle servers. A hash function cannot.',
    },
    racks: {
      title: 'Replicas on three racks',
      watch: 'When a server is down, its replicas go to the next server on the ring whose rack does not have one yet.',
    },
  } satisfies Record<ExampleId, { readonly title: string; readonly watch: string }>,
  form: 'Settings',
  first: 'Scheme',
  second: 'Compare with',
  nobody: 'Nothing',
  source: (source: string) => `Based on ${source}.`,
  keys: {
    title: 'Keys',
    kinds: {
      uniform: (count: number) => groupedQuantity(count, 'random key'),
      sequential: (count: number) => groupedQuantity(count, 'sequential key'),
      padded: (count: number) => groupedQuantity(count, 'padded key'),
      zipf: (count: number) => groupedQuantity(count, 'skewed request'),
      pasted: (): string => 'Your own keys',
    } satisfies Record<KeyPlan['kind'], (count: number) => string>,
    given: 'Given positions',
    count: 'Count',
    seed: 'Seed',
    distinct: 'Distinct keys',
    exponent: 'Exponent (Zipf)',
    pasted: 'Keys, one per line',
    tooMany: (limit: number) =>
      `Only the first ${formatNumber(limit)} keys are used. The command line has no such limit.`,
    privacy: 'Your keys are not in the address bar, but “Copy link” includes them.',
    missing:
      'This address does not hold its author’s own keys, so generated keys are shown. Ask for the link from “Copy link”.',
    pastedHint: 'user:1\nuser:2',
  },
  replicas: 'Copies',
  singleCopy: 'Redis masters never store each other’s keys, so one copy is counted. Set Copies to 1.',
  apart: 'Spread across',
  aparts: { nothing: 'servers', rack: 'racks', zone: 'zones', hdfs: 'racks, as in HDFS' } satisfies Record<
    Plan['apart'],
    string
  >,
  members: {
    title: (count: number) => `Servers (${formatNumber(count)})`,
    add: 'Add a server',
    fail: 'Fail a server',
    remove: 'Remove a server',
    choose: {
      add: 'Type the new server’s position.',
      fail: 'Choose the server to fail.',
      remove: 'Choose the server to remove.',
    },
    down: 'down',
    taken: (name: string) => `There is already a server named ${name}.`,
    addNamed: 'Add a server with this name',
    many: 'Servers',
    own: 'Your own servers',
    count: 'Servers',
    manyHint:
      'Separate the names with commas or line breaks. b=2 gives b a weight of 2. The default names are n1, n2, …',
    names: 'Names',
    exampleNames: 'For example: cache-a, cache-b',
    twice: (name: string) => `The name ${name} appears twice.`,
    tooLong: (name: string, limit: number) => `“${name.slice(0, 20)}…” has more than ${limit} characters.`,
    tooMany: (limit: number) => `There can be at most ${formatNumber(limit)} servers.`,
    tooHeavy: (name: string, limit: number) =>
      `The weight of ${name} is above ${limit}. Divide all weights by the same number.`,
    noRoom: (limit: number) =>
      `The list of changes has room for ${groupedQuantity(limit, 'more server')}. “Start from here” clears it.`,
    nameHint: 'Name of the new server',
    racks: 'Racks',
    set: 'Replace servers',
  },
  selected: {
    none: 'Choose a server to change its weight or rack, or to fail, restore or remove it.',
    title: (id: string) => `Server ${id}`,
    weight: 'Weight',
    lighter: 'Decrease weight',
    heavier: 'Increase weight',
    rack: 'Rack',
    zone: 'Zone',
    fail: 'Fail',
    restore: 'Restore',
    remove: 'Remove',
    load: (keys: number, requests: number) =>
      `${groupedQuantity(keys, 'key')} stored, ${groupedQuantity(requests, 'request')} served`,
  },
  work: { undo: 'Undo', redo: 'Redo', addRemark: 'Add a remark', leave: 'Exit presentation' },
  saved: {
    text: 'Save this placement as a PNG image.',
    open: 'Scan the code to open this placement in Consensus Lab.',
  },
  history: {
    title: 'Changes',
    beginning: (count: number) => `Start with ${groupedQuantity(count, 'server')}`,
    back: 'Back',
    on: 'Next',
    change: (change: Change): string => {
      switch (change.type) {
        case 'add':
          return `Add ${change.member.id}`;
        case 'remove':
          return `Remove ${change.id}`;
        case 'weigh':
          return `Give ${change.id} weight ${change.weight}`;
        case 'fail':
          return `Fail ${change.id}`;
        case 'restore':
          return `Restore ${change.id}`;
        case 'move':
          return `Put ${change.id} in ${location(change.rack, change.zone)}`;
      }
    },
    restart: 'Start from here',
    full: 'The list of changes is full. “Start from here” clears it and keeps the current servers.',
  },
  charts: {
    bar: (server: string, load: number) => `${server}: ${formatNumber(load)}`,
    kinds: {
      keys: 'Where each key is stored',
      owners: 'Owner of each key, moved keys first',
      newest: 'Newest keys on each server',
      copies: 'Copies stored on each server',
      requests: 'Requests to each server',
      histogram: 'Servers by their share of requests',
    },
    moreKeys: (count: number, moved: number) =>
      `Not shown: ${groupedQuantity(count, 'more key')}, of which ${formatNumber(moved)} moved. “Follow a key” finds any of them.`,
    legend: { owner: 'As owner', replica: 'As another replica', theory: 'Theory', fair: 'Fair share' },
  },
  numbers: {
    title: 'Figures',
    changeOwner: 'Keys that change owner',
    ideal: 'Ideal',
    least: 'Minimum to reach these loads',
    modulo: 'Hash mod N',
    moduloOfRunning: 'Hash mod N of the running servers',
    needless: 'Moved between unchanged servers',
    lost: 'Keys on failed servers',
    someCopy: 'Lost a copy',
    majority: 'Lost their majority',
    everyCopy: 'Lost every copy',
    nothingYet: 'Add, remove or change a server to see how many keys move.',
    maxStored: 'Max / mean of stored copies',
    max: 'Max / mean of requests',
    cv: 'Variation of requests (CV)',
    theory: 'Variation in theory',
    memory: 'Memory',
    probes: 'Lookup cost',
    times: 'Computed in',
    timesOf: (build: string, assign: string) => `${build} + ${assign}`,
    histogramOf: (members: number) =>
      `Histogram of the load on ${formatNumber(members)} servers, as a multiple of each server’s fair share`,
  },
  picture: (scheme: string, shape: string, members: number, keys: number) =>
    `${scheme}: ${shape}, ${groupedQuantity(members, 'server')}, ${formatNumber(keys)} distinct keys`,
  shapes: {
    ring: (points: number) => `a ring of ${groupedQuantity(points, 'virtual node')}`,
    slots: (slots: number) => groupedQuantity(slots, 'slot'),
    ranges: (ranges: number) => groupedQuantity(ranges, 'range'),
    scores: 'a score for every server and key',
  },
  follow: {
    title: 'Follow a key',
    label: 'Key',
    hint: 'user:42',
    none: 'Type a key to see how it is looked up, step by step.',
    copies: (ids: readonly string[]) =>
      ids.length === 0 ? 'No running server stores this key.' : `Replicas: ${ids.join(', ')}`,
    given: (size: number) => `Type one of the exercise’s keys, or a position below ${size}.`,
    stop: 'Stop following',
  },
  lit: 'Highlight moved keys',
  unlit: 'Stop highlighting moved keys',
  /** The label under the percentage in the middle of a picture. */
  badges: {
    moved: 'of keys moved',
    someCopy: 'lost a copy',
    majority: 'lost their majority',
    everyCopy: 'have no live copy',
  },
  working: 'Computing…',
  failed: (why: string) => `The placement could not be computed: ${why}.`,
  percent: keyShare,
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
