/** The English conclusion of a run of the ring. */
import { capitalise, joinList, plural, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList, shortList, writesDo } from '#model/strings/en-phrases.ts';
import { withCause } from '#model/wording.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];
type Keys = readonly string[];

/** Of `all` keys, `keys` have the `fewest` copies. The `others` have more than that, but also lack some. */
export interface Shortage {
  readonly keys: Keys;
  readonly all: number;
  readonly fewest: number;
  readonly others: Keys;
}

type Away = { readonly [status in 'cut off' | 'down' | 'paused']: Nodes };

const REPAIR_WAYS = { hint: 'hinted handoff', read: 'read repair', sync: 'background repair' };
export type RepairWay = keyof typeof REPAIR_WAYS;

const share = (keys: number, all: number): string =>
  all > 1 ? `${keys} of ${all} keys` : keys === 1 ? 'the key' : 'no key';
/** One key is named, and several are counted. */
const someOf = (keys: Keys, all: number): string =>
  keys.length === 1 ? `the key ${keys[0]}` : share(keys.length, all);
const keyCount = (keys: Keys): string => (keys.length === 1 ? keys[0]! : quantity(keys.length, 'key'));
const moreLacking = (keys: Keys): string =>
  keys.length === 0 ? '' : `, and ${keys.length === 1 ? `${keys[0]} is` : `${keys.length} more are`} under-replicated`;
const copyCount = (count: number, kind = ''): string => quantity(count, `${kind}copy`, `${kind}copies`);
const itsCopies = (count: number, all: number): string => `${count < all ? `${count} of ` : ''}its ${copyCount(all)}`;
const onDisks = (nodes: Nodes): string =>
  `is still on the ${plural(nodes.length, 'disk', 'disks')} of ${nodeList(nodes)}`;
const butNotOn = (nodes: Nodes): string => (nodes.length === 0 ? '' : `, but not on ${nodeList(nodes, 'or')}`);

function shortageText({ keys, all, fewest, others }: Shortage, kind: string): string {
  return `${someOf(keys, all)} ${plural(keys.length, 'has', 'have')} ${fewest === 0 ? 'no live copy' : `only ${copyCount(fewest, kind)}`}${moreLacking(others)}`;
}

const en = {
  noRing: 'No server is on the ring.',
  joined: (node: NodeId) => `${node} has joined the ring.`,
  left: (node: NodeId) => `${node} is no longer on the ring.`,
  tookOver: (node: NodeId, keys: number, all: number) => `${node} joined and took over ${share(keys, all)}.`,
  alsoStores: (node: NodeId, others: number, moved: number, all: number) =>
    `${node} also stores ${plural(others, 'a copy', 'copies')} of ${quantity(others, 'other key')}, so ${moved} of ${all} copies moved.`,
  leftTo: (node: NodeId, heirs: Nodes, keys: number, all: number) =>
    `${node} left, and ${keys === 0 ? 'no key changed owner' : `${nodeList(heirs)} took over ${share(keys, all)}`}.`,
  handed: (node: NodeId, copies: number, to: Nodes) => `${node} handed its ${copyCount(copies)} to ${nodeList(to)}.`,
  removed: (node: NodeId) => `${node} was removed from the ring.`,
  rebuilt: (node: NodeId, copies: number, on: Nodes, all: number) =>
    `${node} was removed, and repair rebuilt ${itsCopies(copies, all)} on ${nodeList(on)}.`,
  replaced: (node: NodeId, copies: number, on: Nodes, all: number) =>
    `${node} was removed, and ${itsCopies(copies, all)} ${plural(copies, 'is', 'are')} now on ${nodeList(on)}.`,
  reassigned: (keys: number, all: number) => `${capitalise(share(keys, all))} changed owner.`,
  modulo: (keys: number) => `Hash mod N would move ${keys}.`,
  complete: (copies: number) => `Every key has its ${copies} copies.`,
  tooFewServers: (copies: number, wanted: number) =>
    `Every key has only ${copyCount(copies)}, because there are too few servers for ${wanted}.`,
  short: (shortage: Shortage) => `${capitalise(shortageText(shortage, 'live '))}.`,
  removedShort: (node: NodeId, shortage: Shortage) => `${node} was removed, so ${shortageText(shortage, '')}.`,
  stopped: (nodes: Nodes, status: 'down' | 'paused', shortage: Shortage) =>
    `${does(nodes, 'is', 'are')} ${status}, so ${shortageText(shortage, 'live ')}.`,
  cutOffShort: (nodes: Nodes, shortage: Shortage) =>
    `${does(nodes, 'is', 'are')} cut off, and ${shortageText(shortage, 'live ')}.`,
  splitWithHints: (cutOff: Nodes, keys: Keys) =>
    `${cutOff.length === 0 ? 'The network is split' : `${does(cutOff, 'is', 'are')} cut off`}, and the missed writes to ${keyCount(keys)} are kept as hints.`,
  cutOffWith: (nodes: Nodes, keys: Keys, all: number) =>
    `${does(nodes, 'is', 'are')} cut off, with copies of ${someOf(keys, all)}.`,
  unreachable: (away: Away, keys: Keys, all: number) =>
    `${joinList(Object.entries(away).flatMap(([status, nodes]) => (nodes.length === 0 ? [] : `${does(nodes, 'is', 'are')} ${status}`)))}, so the other servers cannot reach ${someOf(keys, all)}.`,
  stillOnRing: (nodes: Nodes) => `No key moves, because ${does(nodes, 'is', 'are')} still on the ring.`,
  hintsWait: (keys: Keys) => `Other servers keep the missed writes to ${keyCount(keys)} as hints.`,
  keysLost: (keys: Keys, all: number, others: Keys) =>
    `${capitalise(someOf(keys, all))} ${plural(keys.length, 'is', 'are')} lost, with no copy on any disk${moreLacking(others)}.`,
  back: (nodes: Nodes, keys: number) =>
    `${does(nodes, 'is', 'are')} back, and ${plural(nodes.length, 'its', 'their')} ${quantity(keys, 'key')} ${plural(keys, 'is', 'are')} up to date.`,
  backOutside: (node: NodeId) => `${node} is running again, but it stays off the ring until it is added.`,
  forgotRing: (node: NodeId) => `${node} restarted with an older version of the ring.`,
  repairIsOff: 'Background repair is off in this run.',
  notRepaired: (nodes: Nodes) => `Repair has not brought ${nodeList(nodes)} up to date.`,
  nothingToRepairFrom: 'Repair needs a live copy to start from.',
  caughtUp: (nodes: Nodes, hasLostDisk: boolean, keys: number, ways: readonly RepairWay[]) =>
    `${nodeList(nodes)} ${hasLostDisk ? 'lost its disk, and recovered' : 'caught up on'} ${quantity(keys, 'key')} through ${joinList(ways.map((way) => REPAIR_WAYS[way]))}.`,
  sloppyRead: (standIns: Nodes, needs: number, silent: Nodes) =>
    `${does(silent, 'was', 'were')} out of reach, so ${nodeList(standIns)} stood in to make up R = ${needs}. Such a read can miss a write.`,
  enoughToRead: (nodes: Nodes, needs: number, silent: Nodes) =>
    `${does(nodes, 'was', 'were')} enough for R = ${needs}, so the read did not need ${nodeList(silent, 'or')}.`,
  noValue: (key: string) => `No server stores ${key}.`,
  version: (key: string, values: readonly string[]) =>
    values.length === 1
      ? `${key} = ${values[0]}`
      : `${values.length === 0 ? 'The deletion' : 'The full set of versions'} of ${key}`,
  upToDate: (version: string, replicas: Nodes) =>
    `${version} is on ${replicas.length === 1 ? 'its only replica,' : replicas.length === 2 ? 'both replicas:' : `all ${replicas.length} replicas:`} ${nodeList(replicas)}.`,
  onStoppedReplicas: (version: string, stopped: Nodes, behind: Nodes) =>
    `${version} ${onDisks(stopped)}${butNotOn(behind)}.`,
  liveCopies: (version: string, live: Nodes, stopped: Nodes, behind: Nodes) =>
    `${version} has ${copyCount(live.length, 'live ')}, on ${nodeList(live)}${stopped.length === 0 ? '' : `, and ${onDisks(stopped)}`}${butNotOn(behind)}.`,
  behind: (version: string, current: Nodes, behind: Nodes) =>
    current.length === 0
      ? `${version} is on none of its replicas.`
      : `${version} is on ${nodeList(current)}${butNotOn(behind)}.`,
  /** `key` is null if the same statement has named it. */
  keepsHint: (node: NodeId, key: string | null, home: NodeId, hasCopy: boolean) =>
    `${node} keeps a hint${key === null ? '' : ` of ${key}`}${hasCopy ? `, because ${home}’s copy was not confirmed` : ` for ${home}`}.`,
  conflict: (key: string, values: readonly string[], isCauseKnown: boolean) =>
    `${shortList(values.map((value) => `${key} = ${value}`))} conflict${isCauseKnown ? `, because each was written without having read the ${values.length === 2 ? 'other' : 'others'}` : ''}.`,
  readFailed: (client: NodeId, key: string, node: NodeId, count: number, needs: number) =>
    `${client}’s read of ${key} failed, because ${node} got ${count} of the R = ${needs} responses that it needs.`,
  writeUnconfirmed: (client: NodeId, key: string, needs: number) =>
    `${client}’s write to ${key} missed its quorum: fewer than W = ${needs} replicas confirmed it.`,
  succeeded: (client: NodeId) => `${client}’s write succeeded all the same.`,
  resolve: 'They are all kept until a client reads them and writes a new value.',
  cameBack: (write: string, node: NodeId) =>
    withCause(`The acknowledged write ${write} was on no disk for a while`, `, after ${node} lost the last copy.`),
  stored: (writes: Writes, owners: Nodes, hinted: Nodes) =>
    `${writesDo(writes)} stored ${[...(owners.length === 0 ? [] : [`on ${nodeList(owners)}`]), ...(hinted.length === 0 ? [] : [`as a hint on ${nodeList(hinted)}`])].join(', and ')}`,
  overwritten: (writes: Writes) => `${writesDo(writes, 'has', 'have')} been overwritten`,
  inTransit: (writes: Writes) => `${writesDo(writes)} still open: on no disk, but still being passed on`,
  lost: (writes: Writes) => `${writesDo(writes)} lost, because no server has a copy`,
  questions: {
    crash: 'Does the request succeed?',
    isolate: 'Where do the copies go?',
    write: 'Which servers store it?',
  },
};

export const ringConclusionStrings = defineStrings('ring-conclusion', en);
