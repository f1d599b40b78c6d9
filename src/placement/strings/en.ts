import { formatNumber } from '#base/english.ts';
import type { Params } from '#model/protocol.ts';
import { assumptionsEnglish } from './en-assumptions.ts';
import { schemesEnglish } from './en-schemes.ts';

const quoted = (value: Params[string] | undefined): string => `“${String(value)}”`;

const settings: { readonly [key: string]: { readonly title: string; readonly text: string } } = {
  hash: { title: 'Hash function', text: 'The function that turns server names and keys into numbers.' },
  bits: { title: 'Bits', text: 'Use all bits of the hash, or only 15 of them, as nginx does with CRC-32.' },
  keys: {
    title: 'Keys',
    text: 'auto: integers below 2⁶⁴ are used directly, as in the paper, and other keys are hashed. hashed: all keys are hashed. numbers: no key is hashed.',
  },
  points: {
    title: 'Virtual nodes',
    text: 'The number of ring positions for a server of weight 1. More of them even out the load but use more memory.',
  },
  tokens: { title: 'Tokens per server', text: 'The number of random tokens for a server of weight 1.' },
  allocation: {
    title: 'Allocation',
    text: 'random: each server picks random tokens. even: each server has one token, evenly spaced.',
  },
  initial: {
    title: 'Initial tokens',
    text: 'Each server’s tokens as in cassandra.yaml, in the order of joining. Separate tokens with commas and servers with semicolons.',
  },
  seed: { title: 'Seed', text: 'The seed for random tokens.' },
  minimumRingSize: { title: 'Minimum ring size', text: 'The minimum number of virtual nodes on the ring.' },
  maximumRingSize: { title: 'Maximum ring size', text: 'The maximum number of virtual nodes on the ring.' },
  probes: { title: 'Probes', text: 'How many times a key is hashed. The hash that lands closest to a point wins.' },
  epsilon: { title: 'Slack ε', text: 'No server gets more than 1 + ε times the mean load.' },
  partitions: {
    title: 'Partitions',
    text: 'The number of equal parts into which the keys are divided. Whole parts are assigned to servers.',
  },
  deal: { title: 'Assignment', text: 'Whether partitions are assigned to servers at random or in turn (round-robin).' },
  start: {
    title: 'Start',
    text: 'The broker that leads partition 0, and the offset of its second replica. Kafka picks both at random.',
  },
  reading: {
    title: 'Interpretation',
    text: 'nearest: hashes are compared as numbers. written: they are subtracted as hexadecimal text, which fails in Python.',
  },
  skip: {
    title: 'Second hash',
    text: 'The hash that sets a server’s step through the table. The first hash sets its starting slot.',
  },
  size: { title: 'Table size', text: 'A prime number. The paper recommends at least 100 slots per server.' },
  most: { title: 'Split above', text: 'A range with more keys than this splits at its median.' },
  least: { title: 'Merge below', text: 'Two adjacent ranges merge if together they have fewer keys than this.' },
  shards: {
    title: 'Shards',
    text: 'The number of shards into which keys are hashed. A table records the owner of each.',
  },
  threshold: {
    title: 'Rebalance threshold',
    text: 'Shards move while the highest and lowest load differ by more than this fraction of the mean.',
  },
  moves: { title: 'Moves at a time', text: 'The maximum number of shards that move when servers or loads change.' },
};

const values: { readonly [value: string]: string } = {
  all: 'all',
  auto: 'auto',
  hashed: 'hashed',
  numbers: 'numbers',
  random: 'random',
  even: 'even',
  'round-robin': 'round-robin',
  nearest: 'nearest',
  written: 'written',
};

const steps: { readonly [step: string]: (params: Params) => string } = {
  hash: ({ key, hash, value }) => `${String(hash)} of ${quoted(key)} is ${String(value)}.`,
  given: ({ key, value }) => `The key ${quoted(key)} is at ${String(value)}.`,
  'next-server': ({ member, point }) =>
    `The first server clockwise from there is ${String(member)}, at ${String(point)}.`,
  number: ({ key }) => `The key is the number ${String(key)}.`,
  tag: ({ key, tag }) => `Only the hash tag of ${quoted(key)} is hashed: ${quoted(tag)}.`,
  positive: ({ value }) => `Clearing the sign bit gives ${String(value)}.`,
  modulo: ({ count, slot }) => `Taking it modulo ${String(count)} gives ${String(slot)}.`,
  table: ({ slot, member }) => `The table maps slot ${String(slot)} to ${String(member)}.`,
  'kafka table': ({ slot, member }) =>
    `The key is in partition ${String(slot)}, whose preferred leader is ${String(member)}.`,
  bucket: ({ bucket, member }) => `The key starts in bucket ${String(bucket)} (${String(member)}).`,
  jump: ({ bucket, from, member }) =>
    `It stays in bucket ${String(from)} until there are ${Number(bucket) + 1} buckets, and then jumps to bucket ${String(bucket)} (${String(member)}).`,
  scores: ({ count }) => `Each of the ${String(count)} servers scores the key. The highest scores are:`,
  score: ({ member, score }) => `${String(member)}: ${scoreText(Number(score))}`,
  compare: ({ key, bound, before }) =>
    `${quoted(key)} ${before === true ? 'comes before' : 'does not come before'} ${quoted(bound)}.`,
  range: ({ range, from, to }) =>
    `It is in range ${String(range)}, from ${quoted(from)} ${to === null ? 'onwards' : `up to but excluding ${quoted(to)}`}.`,
  point: ({ point, member, points, comparisons }) =>
    `The next of the ${String(points)} virtual nodes is at ${String(point)} and belongs to ${String(member)} (found in at most ${String(comparisons)} comparisons).`,
  'seed-ring point': ({ point, member, points }) =>
    `The nearest of the ${String(points)} points is at ${String(point)} and belongs to ${String(member)}.`,
  wrap: ({ value }) =>
    `There is no virtual node after ${String(value)}, so the search wraps around to the start of the ring.`,
  probe: ({ probe, value, member, gap }) =>
    `Probe ${String(probe)} lands at ${String(value)}. The next point belongs to ${String(member)} and is ${(100 * Number(gap)).toPrecision(3)}% of the ring away.`,
  'nearest-probe': ({ value }) => `The probe at ${String(value)} is closest to a point.`,
  full: ({ member, load, most }) =>
    `${String(member)} is full (${String(load)} of at most ${String(most)} keys), so the next server is tried.`,
  'seed-fails': ({ member }) =>
    `The code subtracts the hash of ${String(member)} from the hash of the key. Both are strings, so Python raises a TypeError (unsupported operand types for -: 'str' and 'str').`,
  down: ({ member }) => `${String(member)} is down, so the next server is tried.`,
  'not-replaced': ({ member }) => `${String(member)} is down, and no other server takes over its copy.`,
  owner: ({ member }) => `${String(member)} stores the key.`,
  nobody: () => 'No server is up.',
};

const errors: { readonly [id: string]: (params: Params) => string } = {
  'no-members': () => 'there are no nodes to place keys on',
  'taken-name': ({ member }) => `two nodes are named '${String(member)}'`,
  'no-weight': ({ member, weight }) =>
    `the weight of '${String(member)}' must be a number above 0, not ${String(weight)}`,
  'not-a-node': ({ text }) =>
    `'${String(text)}' cannot be read as a node; write NAME or NAME=WEIGHT, separate nodes with commas or line breaks, and put a name with spaces in double quotes`,
  'invalid-node': ({ text }) =>
    `'${String(text)}' is not a valid node; write NAME, NAME:WEIGHT or NAME=WEIGHT, with a weight above 0`,
  'second-list': ({ text }) => `'${String(text)}' starts a second list; keep only one list, or remove this heading`,
  'outside-the-list': ({ text }) =>
    `'${String(text)}' has no list marker, unlike other lines; add one if it is a node, or else remove the line`,
  'other-columns': ({ text }) =>
    `'${String(text)}' looks like a heading; remove it, or give the table only the columns name, port and weight`,
  'misplaced-heading': ({ text }) =>
    `'${String(text)}' looks like a heading; keep one heading above the nodes, or write ${String(text)}=1 for a node with this name`,
  'total-row': ({ text }) => `'${String(text)}' looks like a total; remove this line`,
  'unlike-the-heading': ({ text }) =>
    `'${String(text)}' does not match the heading; fill in each column, and write numbers as in 300 or 1.5`,
  'number-among-names': ({ text }) =>
    `'${String(text)}' is a number among names; write a weight as in a=1.5, or ${String(text)}=1 for a node with this name`,
  'port-or-weight': ({ name, number }) =>
    `${String(number)} could be a port or a weight; write ${String(name)}:${String(number)} for a port, or ${String(name)}=${String(number)} for a weight`,
  'ports-and-weights': ({ port, text, name, number }) =>
    `'${String(port)}' looks like a port, but '${String(text)}' like a weight; write weights with =, as in ${String(name)}=${String(number)}, or ${String(text)}=1 if that number is a port too`,
  'address-or-weight': ({ text, name, number }) =>
    `'${String(text)}' could be an IPv6 address or have a weight; write ${String(text)}=1 or ${String(name)}=${String(number)}`,
  'no-ring-size': ({ text }) =>
    `'${String(text)}' is not a ring size; write a whole number such as 64 or 2^6, up to 2^48`,
  'no-entries': () => 'the list is empty; write positions as in 0, 16 or A=0, B=16',
  'too-many-entries': ({ most, length }) =>
    `a list may have up to ${String(most)} positions, and names of up to ${String(length)} characters; the command line has no such limit`,
  'list-too-long': ({ most, length }) =>
    `a list may have up to ${String(most)} positions and ${formatNumber(Number(length))} characters; the command line has no such limit`,
  'no-position': ({ name }) => `'${String(name)}' has no position; write it as NAME=POSITION, or remove it`,
  'no-position-in-row': ({ text }) => `the row '${String(text)}' needs a name and a number such as 1500 or 0.5`,
  'not-a-position': ({ text }) =>
    `'${String(text)}' cannot be read; write only numbers, as in 0, 16, or name each one, as in A=0, B=16`,
  'comma-in-number': ({ text }) =>
    `a comma in '${String(text)}' may be part of a number; write numbers as in 1500 or 0.5, and put a space after other commas`,
  'two-columns': ({ text }) =>
    `the row '${String(text)}' is unclear; give a table two columns, headed name and position, or write a list on one line`,
  'off-the-ring': ({ name, position, size }) =>
    `position ${String(position)}${name === String(position) ? '' : ` of '${String(name)}'`} is not on the ring; positions must be at least 0 and less than its size, ${String(size)}`,
  'taken-position': ({ position, member, other }) =>
    `'${String(other)}' and '${String(member)}' are both at ${String(position)}; give each server its own position`,
  'repeated-position': ({ position }) =>
    `position ${String(position)} is taken twice; give each server its own position`,
  'several-positions': ({ name }) =>
    `the key '${String(name)}' has several positions; give each key one, as in x=5, y=20`,
  'not-prime': ({ size }) => `${String(size)} is not a prime number, and a table of that size would never fill`,
  'not-a-number': ({ key }) =>
    `'${String(key)}' is not a valid numeric key for jump hash; use a whole number below 2^64`,
  'too-many-points': ({ most }) =>
    `the ring would have more than ${String(most)} virtual nodes; use fewer servers or fewer virtual nodes each`,
  'ring-sizes': ({ least, most }) => `the minimum ring size ${String(least)} is above the maximum ${String(most)}`,
  'not-a-token': ({ token }) => `'${String(token)}' is not a valid token; use a whole number from -2^63 to 2^63 - 1`,
  'tokens-of-members': ({ tokens, members }) =>
    `tokens are given for ${String(tokens)} servers, but the cluster has ${String(members)}`,
  'seed-fails': () => 'hexadecimal strings cannot be subtracted, so Python raises a TypeError; try reading=nearest',
};

export const en = {
  schemes: schemesEnglish,
  assumptions: assumptionsEnglish,
  assumes: (clauses: readonly string[]) => `Assumes ${clauses.join('; ')}.`,
  /** Keyed by setting. A key means the same in all schemes. */
  settings,
  /** The values of settings. Names of hash functions are not translated. */
  values,
  /** Keyed by step, or by 'SCHEME STEP' if the step has a special meaning in one scheme. */
  steps,
  doubts: {
    oneServer: 'all positions belong to one server; for separate servers, write only the numbers',
    numberedNames: 'each numbered name is a separate server; for virtual nodes, repeat a name, as in A=10, A=35',
  },
  /** Keyed by the ID of a PlacementError. Each is one line without a full stop. */
  errors,
  onLine: (line: number, error: string) => `line ${line}: ${error}`,
};

/** Formats a 32-bit integer score or a weighted one. */
function scoreText(score: number): string {
  return Number.isInteger(score) ? String(score) : score.toPrecision(6);
}
