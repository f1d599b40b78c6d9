import { percent } from '#base/english.ts';
import type { MoveDocument, PlaceDocument } from '#cli/documents.ts';
import type { Loss } from '#placement/copies.ts';
import type { Measures } from '#placement/measures.ts';

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;
const who = (name: string | null): string => name ?? 'none';

export const placeEnglish = {
  move: {
    step: (from: string | null, to: string | null) => `${who(from)} -> ${who(to)}`,
    copies: (share: number) => `Counting every replica, ${percent(share, 2)} of the copies move.`,
    owners: (moved: number, keys: number) => `The owner changes for ${moved} of ${count(keys, 'key')}.`,
    answer: (
      scheme: string,
      moved: number,
      keys: number,
      share: number,
      least: number,
      modulo: number | null,
      survivors: number,
    ) =>
      `${scheme} moves ${moved} of ${count(keys, 'key')}, ${percent(share, 2)}; the minimum for a load proportional to weight is ${percent(least, 2)}${modulo === null ? '' : `, and hash % n over the running nodes would move ${percent(modulo, 2)}`}; ${survivors} moved away from a node that is still in service`,
  },
  givenRing: (size: number, nodes: string, after: string = nodes) =>
    `On this ring of size ${size}, a key goes to the first node at or after its position.\nNodes: ${nodes}\n${after === nodes ? '' : `After: ${after}\n`}`,
  at: (position: number) => `at ${position}`,
  hashedPositions: 'the nodes and keys are hashed; if their numbers are positions on the ring, add --ring-size N',
  nobody: 'none',
  load: (keys: number, share: number) => `${count(keys, 'key')}, ${percent(share, 2)}`,
  owns: (load: string) => `owns ${load}`,
  stores: (load: string) => `stores ${load}`,
  partition: (partition: number) => `partition ${partition}`,
  slot: (slot: number) => `slot ${slot}`,
  lost: ({ someCopy, majority, everyCopy }: Loss, keys: number) =>
    `Of ${count(keys, 'key')}, ${someCopy} lost a copy, ${majority} lost their majority, and ${everyCopy} lost every copy. A failure moves no data.`,
  bothMeasures: (copies: number, owners: string) => `stored copies: max/mean ${copies.toFixed(3)}\nowners: ${owners}`,
  hidden: (hidden: number) => `… ${hidden} more; use --json to list them all`,
  measures: ({ maxOverMean, cv, efficiency, memory, probes }: Measures) =>
    `max/mean ${maxOverMean.toFixed(3)}, coefficient of variation ${cv.toFixed(4)}, efficiency ${efficiency.toFixed(3)}; ${count(memory, 'byte')}, ${count(Number(probes.toFixed(2)), 'probe')} per lookup`,
  wrong: {
    noScheme: (known: readonly string[]) => `no scheme was given; use one of: ${known.join(', ')}`,
    nothingHashed: 'with --ring-size nothing is hashed; leave out --hash and --set',
    aScheme: 'a scheme',
    noSettings: (scheme: string) => `${scheme} has no settings`,
    emptyName: (flag: string) => `${flag}: a node name is missing; write the list like a,b:2,10.0.1.1:11211:600`,
    noNodeFile: (flag: string, path: string) =>
      `${flag}: there is no file ${path}; for a node with this name, write ${path}=1`,
    noNodes: 'the file lists no nodes; write one per line',
    twoInputs: 'the nodes and the keys cannot both come from stdin; put one of them in a file',
    noDomain: (flag: string, entry: string) => `${flag}: '${entry}' is not a valid assignment; write NAME=RACK`,
    unknownNode: (flag: string, name: string, known: readonly string[]) =>
      `${flag}: unknown node '${name}'; use one of: ${known.join(', ')}`,
    noApart: (name: string, known: readonly string[]) =>
      `--apart: unknown value '${name}'; use one of: ${known.join(', ')}`,
    noChange: 'specify --to or --down; otherwise the nodes do not change',
  },
};

const ASSUMES = 'the variant of the real program that the answer assumes, in one sentence, or null';
const LOST =
  'if cassandra, kafka or redis has a node down: the number of keys that lost at least one copy (someCopy), that have at most half of their copies left (majority), and that have none left (everyCopy)';

export const placeHelpEnglish = {
  placeFields: {
    scheme: 'the name of the scheme',
    assumes: ASSUMES,
    lost: LOST,
    settings: 'all settings of the scheme',
    owners: 'the owner of each key, as in {"key-1": "a"}; null if no running node stores it',
    partitions: 'for kafka: the partition of each key',
    slots: 'for redis: the hash slot of each key',
    replicas:
      'with --replicas: the nodes that store each key, starting with the owner; the list is shorter if too few nodes are up',
    copies: 'with --replicas: loads and maxOverMean as below, but counting every copy on a running node',
    points:
      'with --points: sorted [position, node] pairs for the ring positions, table slots or lower bounds of ranges; positions are strings, because a JSON number cannot hold 64 bits; null if the scheme has none',
    measures:
      'maxOverMean and cv (of the keys per unit of weight), efficiency (mean divided by maximum), memory (in bytes), probes (per lookup)',
    loads: 'the number of keys that each node owns; a key that is repeated in the file counts each time',
  } satisfies Record<keyof PlaceDocument, string>,
  moveFields: {
    scheme: 'the name of the scheme',
    assumes: ASSUMES,
    lost: LOST,
    moved: 'the number of keys that move',
    share: 'the fraction of all keys that move',
    copiesShare: 'with --replicas: the fraction of all copies that move',
    replicas: 'with --ring-size and --replicas: the old and new replicas of each key for which they change',
    least: 'the minimum fraction that must move to keep each node’s load proportional to its weight',
    modulo: 'the fraction of these keys that hash % n over the running nodes would move',
    fromSurvivors: 'the number of keys that move away from a node that is still in service',
    pairs:
      'the number of keys that move between each pair of nodes, largest first: {from, to, keys}; null means no node',
    keys: 'the old and new node of each key that moves: [from, to]',
  } satisfies Record<keyof MoveDocument, string>,
  nodesNotes: [
    'Separate nodes with commas. Write each as `NAME`, `NAME:WEIGHT` or `NAME=WEIGHT`. A weight is a number above 0, and is 1 by default.',
    'Names may contain colons, so in `HOST:PORT:WEIGHT` the weight is the second number. A number after `=` is always a weight.',
    'In `NAME:N`, the number is a port if two nodes would otherwise have the same name. All other such numbers in a command are ports if each is 80, 443 or 1024 to 65535, and weights if none is. A mixture is refused, unless no name is an address and all numbers are below 1024.',
    'Instead of a list, give a file with one node per line, or a count: `3` means n1,n2,n3. The file may be a YAML list, have a weight after each name, or be a table with the columns name, port and weight. Put a name that contains spaces in double quotes.',
    'A list of keys has one key per line, or is a single line with commas. Empty lines, list markers and the spaces around a key are ignored. To keep them, write the key as a JSON string, such as `" a"`.',
  ],
  nodesLines: [
    ['a,b:2', 'b has weight 2'],
    ['10.0.1.1:11211:600', '10.0.1.1:11211 has weight 600'],
    ['10.0.1.1:600', '10.0.1.1 has weight 600'],
    ['10.0.1.1:80,cache:11211', 'two nodes with these names'],
    ['127.0.0.1:90,127.0.0.1:91', 'two nodes with these names'],
    ['a:80,b:20', 'a has weight 80, and b has weight 20'],
    ['127.0.0.1:90=1', '127.0.0.1:90 has weight 1'],
    ['beta=2048', 'beta has weight 2048'],
    ['[::1]:6379', '[::1]:6379 has weight 1'],
  ] as const,
};
