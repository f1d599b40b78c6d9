/** The words that newcomers try for protocols, commands and flags. They count only where the word itself is unknown. */
import { locateComparison } from '#model/manual.ts';
import type { PluginSource } from '#model/plugin.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

type Synonyms = { readonly [name: string]: readonly string[] };

/** A protocol's title is accepted too. */
const PROTOCOLS: Synonyms = {
  raft: ['etcd'],
  paxos: ['basic-paxos', 'single-decree-paxos', 'synod'],
  zab: ['zookeeper', 'zk'],
  'two-phase': ['2pc'],
  'three-phase': ['3pc'],
  'primary-backup': ['primary-replica', 'master-slave'],
  'multi-primary': ['multi-master', 'multi-leader'],
  ring: ['dynamo', 'hash-ring', 'consistent-hashing'],
  sharded: ['sharding'],
  balancer: ['load-balancer'],
};

const PRODUCTS: Synonyms = { ZooKeeper: ['zk'], MongoDB: ['redis-cluster'], MariaDB: ['galera'] };

const COMMANDS: Synonyms = {
  run: ['simulate', 'sim', 'play', 'demo'],
  trace: ['log', 'logs', 'export'],
  explore: ['model-check'],
  compare: ['diff'],
  new: ['init', 'create'],
  scenarios: ['list', 'ls', 'examples'],
  serve: ['start', 'open', 'ui', 'web'],
  store: ['bench', 'benchmark'],
  help: ['protocols', 'commands'],
  '--version': ['version'],
};

/** The flags of one row mean about the same. Commands differ in which of them they have. */
const FLAGS: readonly (readonly string[])[] = [
  ['until', 'for', 'time-limit', 'seconds', 'duration', 'time', 'timeout', 'at', 't'],
  ['servers', 'nodes', 'node-count', 'replicas', 'size', 'n'],
  ['save', 'output', 'out', 'o'],
  ['off', 'disable', 'without'],
  ['set', 'setting', 'config', 'option'],
  ['rounds', 'verbose', 'explain', 'v'],
  ['events', 'steps'],
  ['faults', 'plan', 'fault', 'nemesis', 'crash', 'kill', 'partition'],
  ['seeds', 'runs', 'iterations'],
  ['latency', 'delay'],
  ['loss', 'drop'],
];

function isAmong(typed: string, words: readonly string[]): boolean {
  const simplify = (word: string): string => word.toLowerCase().replace(/[-_ ]/g, '');
  return words.map(simplify).includes(simplify(typed));
}

export function suggestCommand(typed: string): string | undefined {
  return Object.keys(COMMANDS).find((name) => isAmong(typed, COMMANDS[name]!));
}

/** `known` and the result have no dashes. */
export function suggestFlag(typed: string, known: readonly string[]): string | undefined {
  return FLAGS.find((row) => isAmong(typed, row))?.find((name) => known.includes(name));
}

interface ProtocolMatch {
  /** The protocol of which the word is a name. */
  readonly name: string | undefined;
  /** The protocols that the word only has to do with, as `mysql` has with primary-backup. */
  readonly related: readonly string[];
}

export async function matchProtocol(plugins: readonly PluginSource[], typed: string): Promise<ProtocolMatch> {
  const named = plugins.find(({ name }) => isAmong(typed, [name, ...(PROTOCOLS[name] ?? [])]));
  if (named !== undefined) return { name: named.name, related: [] };
  const related: string[] = [];
  for (const { name, describe } of plugins) {
    if (describe === undefined) continue;
    const { title, aliases } = (await describe()).strings[LANGUAGE];
    if (isAmong(typed, [title])) return { name, related: [] };
    if (isAmong(typed, [...aliases, ...name.split('-')])) related.push(name);
  }
  return { name: undefined, related };
}

/** If the word names a product, says where the manual lists its differences from the lab. */
export async function pointToComparisons(plugins: readonly PluginSource[], typed: string): Promise<readonly string[]> {
  const pointers: string[] = [];
  for (const { name, describe } of plugins) {
    const product = (await describe?.())?.comparedWith;
    if (product === undefined || !isAmong(typed, [product, ...(PRODUCTS[product] ?? [])])) continue;
    const [page, anchor] = locateComparison(name, product);
    pointers.push(cli.wrong.differsFrom(name, product, `docs/${page}.md#${anchor}`));
  }
  return pointers;
}
