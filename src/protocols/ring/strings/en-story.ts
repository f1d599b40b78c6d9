/** The English sentences of the ring's rounds. The table that uses them is in `story/`. */
import { joinList, plural, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList, withSelf } from '#model/strings/en-phrases.ts';
import type { Status } from '#protocols/ring/node/membership.ts';
import type { Cell } from '#protocols/shared/conflicts/node/items.ts';
import { itOrThem, REFUSALS } from './en-phrases.ts';

type Nodes = readonly NodeId[];
type Texts = readonly string[];

/** A client's write. The value is null for a delete, and undefined if it is not known. */
export type Write = { readonly client: NodeId; readonly key: string; readonly value: string | null | undefined };

/** What a coordinator does at a timeout: the fallback servers that it turns to, and those for which it keeps hints. */
interface Timeout {
  readonly silent: Nodes;
  readonly fallbacks: Nodes;
  readonly homes: Nodes;
  readonly answered: boolean;
}

/** Beyond this many, keys and values are counted instead of listed. */
const MOST_LISTED = 4;

const written = ({ key, value }: Omit<Write, 'client'>): string =>
  value === undefined ? `the write to ${key}` : value === null ? `the deletion of ${key}` : `${key} = ${value}`;

const request = ({ client, key, value }: Write): string =>
  `${client}’s ${value === null ? `deletion of ${key}` : value === undefined ? `write to ${key}` : `write ${key} = ${value}`}`;

function versions(key: string, values: Texts): string {
  if (values.length === 0) return `the deletion of ${key}`;
  if (values.length > MOST_LISTED) return `${values.length} concurrent versions of ${key}`;
  const all = joinList(values.map((value) => `${key} = ${value}`));
  return values.length === 1 ? all : `the concurrent versions ${all}`;
}

const result = (key: string, values: Texts): string =>
  values.length === 0 ? `finds no value for ${key}` : `returns ${versions(key, values)}`;
const keyList = (keys: Texts): string => (keys.length > MOST_LISTED ? `${keys.length} keys` : joinList(keys));
const arcs = (count: number): string => (count === 1 ? 'one arc' : `${count} arcs`);
const keyCount = (count: number): string => (count === 0 ? 'no keys' : quantity(count, 'key'));
const copies = (count: number): string => `W = ${quantity(count, 'copy', 'copies')}`;
const responses = (count: number): string => `R = ${quantity(count, 'response')}`;

const requests = {
  replicas: (key: string, replicas: Nodes, isClockwise: boolean) =>
    isClockwise
      ? `Clockwise from ${key} ${plural(replicas.length, 'comes', 'come')} ${joinList(replicas)}.`
      : `Clockwise from ${key}, and spread over the racks, come ${joinList(replicas)}.`,
  forwards: (node: NodeId, write: Write, to: NodeId, role: 'replica' | 'future' | 'fallback') =>
    `${node} is not a replica, so it forwards ${written(write)} to ${to}${
      { replica: '', future: ', which is about to become one', fallback: ', a fallback server' }[role]
    }.`,
  passesOver: (node: NodeId, suspects: Nodes) => `${node} suspects that ${does(suspects, 'is', 'are')} down.`,
  noResponse: (node: NodeId, silent: Nodes) => `${node} gets no response from ${nodeList(silent, 'or')}.`,
  forwardsAgain: (
    node: NodeId,
    write: Write,
    silent: Nodes,
    to: NodeId,
    role: 'replica' | 'future' | 'fallback' | 'again' | 'suspect',
  ) =>
    `${node} gets no response from ${nodeList(silent, 'or')}, so it forwards ${written(write)} to ${to}${
      {
        replica: ', another replica',
        future: ', which is about to become a replica',
        fallback: ', a fallback server',
        again: ' again',
        suspect: ', although it suspects every replica',
      }[role]
    }.`,
  whyFailover:
    'With each retry, the server also pings the other candidates, so that it need not wait for them one by one.',
  arrivesLate: (node: NodeId, client: NodeId) => `${node} does not know that ${client} is no longer waiting for it.`,
  continues: (node: NodeId, write: Write, others: Nodes) =>
    `${node} already has ${request(write)}. It takes over as coordinator${others.length === 0 ? '' : ` and sends it to ${nodeList(others)}`}.`,
  secondVersion: 'Another coordinator gave the same write a different version.',
  whyForward:
    'A key’s hash is its position on the ring. The first N servers clockwise from there are its replicas, or its preference list.',
  drops: (node: NodeId, write: Write) => `${node} finds no replica that can take ${request(write)}, and drops it.`,
  coordinates: (node: NodeId, write: Write, others: Nodes) =>
    `${node} stores ${request(write)}${others.length === 0 ? '' : ` and sends it to ${nodeList(others)}`}.`,
  stampTooSmall: (node: NodeId, write: Write, others: Nodes) =>
    `${node} discards ${request(write)}, because its own copy wins on timestamps${others.length === 0 ? '' : `, and sends that copy to ${nodeList(others)}`}.`,
  standIn: (nodes: Nodes, homes: Nodes) => `${does(nodes, 'stands', 'stand')} in for ${nodeList(homes)}.`,
  needsCopies: (need: number) => `It needs ${copies(need)}.`,
  whySiblings: 'A write replaces only the versions that its client has read. Any others are kept as siblings.',
  reassigned: (node: NodeId, previous: NodeId, home: NodeId) =>
    `Two copies for ${previous} count only once, so ${node} now stands in for ${home}.`,
  hasCopies: (node: NodeId, write: Write, nodes: Nodes, need: number) =>
    `${node} has confirmations of ${written(write)} from ${withSelf(nodes, node)}, but needs W = ${need}.`,
  acknowledges: (node: NodeId, write: Write, nodes: Nodes, need: number) =>
    `${does(nodes, 'has', 'have')} confirmed ${written(write)}. That meets W = ${need}, so ${node} acknowledges the write.`,
  acknowledgesAtOnce: (node: NodeId, isEarly: boolean) =>
    `${node} acknowledges the write at once, because ${isEarly ? 'the rule to wait for W copies is off' : 'W = 1'}.`,
  countsHints: (node: NodeId, write: Write) =>
    `${node} times out, counts its own hints as copies and acknowledges ${written(write)}.`,
  whySloppy: 'In a sloppy quorum, a copy on a fallback server counts towards W, although a read may not find it there.',
  givesUp: (node: NodeId, write: Write, nodes: Nodes) =>
    `${node} gives up on ${request(write)}, which only ${does(nodes, 'has', 'have')} confirmed.`,
  whyNotUndone: 'The write is not undone. It may still spread, so the client cannot be told that it failed.',

  reads: (node: NodeId, client: NodeId, key: string, to: Nodes, need: number) =>
    `${node} coordinates ${client}’s read of ${key}. It asks ${to.length === 0 ? 'no server' : withSelf(to, node)}, and needs ${responses(need)}.`,
  whyAnyReader: 'Any server can coordinate a read, because a read creates no version.',
  hasResponses: (node: NodeId, key: string, nodes: Nodes, need: number) =>
    `${node} has ${plural(nodes.length, 'a response', 'responses')} for ${key} from ${withSelf(nodes, node)}, but needs R = ${need}.`,
  returns: (node: NodeId, key: string, values: Texts, nodes: Nodes, need: number) =>
    `${node} has ${plural(nodes.length, 'a response', 'responses')} from ${withSelf(nodes, node)}. That meets R = ${need}, so it ${result(key, values)}.`,
  returnsEarly: (node: NodeId, key: string, values: Texts) =>
    `${node} ${result(key, values)} after one response, because the rule to wait for R is off.`,
  readFails: (node: NodeId, key: string, count: number, need: number) =>
    `${node} gives up on reading ${key}, with ${count === 0 ? 'none' : count} of the ${responses(need)} that it needs.`,
  repairs: (node: NodeId, key: string, to: Nodes) =>
    `The read shows that ${key} is out of date on ${nodeList(to)}, so ${node} repairs it.`,
  leavesStale: (node: NodeId, key: string, nodes: Nodes) =>
    `The read shows that ${key} is out of date on ${nodeList(nodes)}, but ${node} does not repair it.`,

  writeTimesOut(node: NodeId, write: Write, { silent, fallbacks, homes, answered }: Timeout) {
    const actions = [
      ...(fallbacks.length === 0 ? [] : [`sends ${written(write)} to ${joinList(fallbacks)}, further along the ring`]),
      ...(homes.length === 0 ? [] : [`keeps ${written(write)} as a hint for ${nodeList(homes)}`]),
    ];
    const otherwise = answered ? 'suspects a failure' : `sends ${written(write)} again`;
    return `${node} gets no response from ${nodeList(silent, 'or')}, so it ${actions.join(', and ') || otherwise}.`;
  },
  readTimesOut: (node: NodeId, key: string, { silent, fallbacks, answered }: Timeout) =>
    `${node} gets no response about ${key} from ${nodeList(silent, 'or')}, so it ${
      fallbacks.length > 0 ? `asks ${withSelf(fallbacks, node)}` : answered ? 'suspects a failure' : 'asks again'
    }.`,
  whySuspicion: 'Each server decides for itself which others seem to be down, and pings them until they respond.',
};

const repairs = {
  /** `beside` are the nodes that also keep other versions. */
  replicates: (nodes: Nodes, write: Write, beside: Nodes) =>
    `${does(nodes, 'stores', 'store')} ${written(write)}.${
      beside.length === 0 ? '' : ` ${does(beside, 'keeps', 'keep')} it beside concurrent versions.`
    }`,
  stores: (nodes: Nodes, key: string, values: Texts) =>
    `${values.length > 1 ? does(nodes, 'now holds', 'now hold') : does(nodes, 'stores', 'store')} ${versions(key, values)}.`,
  discards: (nodes: Nodes, key: string, lost: Cell, kept: Cell) =>
    `${does(nodes, 'discards', 'discard')} ${written({ key, value: lost.value })}, because ${written({ key, value: kept.value })} ${
      kept.at === lost.at
        ? 'has the same timestamp and wins the tie'
        : `has a greater timestamp (${kept.at} against ${lost.at})`
    }.`,
  forgets: (nodes: Nodes, key: string) => `${does(nodes, 'deletes', 'delete')} ${key} without leaving a tombstone.`,
  keepsFor: (node: NodeId, key: string, values: Texts, home: NodeId) =>
    `${node} stores ${versions(key, values)} with a hint that ${plural(values.length || 1, 'it belongs', 'they belong')} on ${home}.`,
  deliversHints: (node: NodeId, keys: Texts, home: NodeId) =>
    `${node} sends its hinted ${plural(keys.length, 'copy', 'copies')} of ${keyList(keys)} to ${home}.`,
  receivesHint: (node: NodeId, key: string, values: Texts, from: NodeId, isNew: boolean) =>
    isNew
      ? `${node} receives the hint from ${from} and now has ${versions(key, values)}.`
      : `The hint from ${from} tells ${node} nothing new about ${key}.`,
  deletesHint: (node: NodeId, key: string, home: NodeId) =>
    `${home} has confirmed ${key}, so ${node} deletes its hint.`,
  dropsHintEarly: (node: NodeId, key: string, home: NodeId) =>
    `${node} sends ${key} to ${home} and deletes its hint without waiting for a confirmation.`,
  rootsDiffer: (node: NodeId, peer: NodeId, differ: number, compared: number) =>
    `${node} compares hash trees with ${peer}. They differ on ${compared === 1 ? 'the one arc' : `${differ} of the ${compared} arcs`} that both store.`,
  missesDifference: (node: NodeId, peer: NodeId, keys: Texts) =>
    `${node} and ${peer} have different versions of ${keyList(keys)}, but with the rule off, the hashes that they compare match.`,
  whyTrees: 'The servers descend only into subtrees whose hashes differ, so they never send the keys that are equal.',
  exchanges: (node: NodeId, peer: NodeId, leaves: number, keys: Texts) =>
    `${node} and ${peer} narrow the difference down to ${leaves === 1 ? 'one leaf' : `${leaves} leaves`}. ${
      keys.length === 0 ? `${node} has no keys there, and asks for ${peer}’s` : `${node} sends ${keyList(keys)}`
    }.`,
  exchanged: (node: NodeId, peer: NodeId, keys: Texts) => `${node} updates ${keyList(keys)} from ${peer}’s data.`,
  moreDiscards: (count: number) => `It also discards ${quantity(count, 'other value')}.`,
};

const membership = {
  joins: (node: NodeId, neighbours: Nodes, own: number, more: number, sources: Nodes) =>
    `${node} joins the ring${neighbours.length === 0 ? '' : ` between ${joinList(neighbours)}`} and asks ${nodeList(sources)} for the keys on its ${
      own === 1 ? 'arc' : `${own} arcs`
    }.${more === 0 ? '' : ` It also fetches ${more === 1 ? 'one more arc' : `${more} more arcs`}, of which it will keep copies.`}`,
  whyJoining: 'A joining server serves no reads until it has all of its keys.',
  fetchesAgain: (node: NodeId, sources: Nodes) =>
    `${node} is still missing keys, so it asks ${nodeList(sources)} again.`,
  takesOver: (node: NodeId, from: NodeId, keys: number) =>
    `${node} takes over one arc from ${from}. ${
      keys === 0
        ? `${from} has no keys on it`
        : `Only the ${keys === 1 ? 'one key' : `${keys} keys`} on that arc ${plural(keys, 'moves', 'move')}`
    }.`,
  streamsNothing: (nodes: Nodes, to: NodeId) =>
    `${does(nodes, 'has', 'have')} no keys on the arcs that ${to} asked for.`,
  streams: (node: NodeId, to: NodeId, count: number, keys: number) =>
    `${node} sends ${arcs(count)} with ${keyCount(keys)} to ${to}.`,
  serves: (node: NodeId, owned: number, all: number, copies: number) =>
    `${node} announces that it now serves reads.${
      all === 0
        ? ''
        : ` It owns ${owned} of ${keyCount(all)}${copies === 0 ? '' : `, and is a replica of ${copies} more`}.`
    }`,
  lacksKeys: (keys: Texts) => `It has no copy of ${keyList(keys)}.`,
  servesUnready: (node: NodeId) => `${node} joins the ring and serves reads at once, without fetching any keys.`,
  refuses: (node: NodeId, other: NodeId, why: string) =>
    `${node} refuses to change the ring: ${other} ${REFUSALS[why] ?? why}.`,
  refusesToRemove: (node: NodeId, other: NodeId, status: Status) =>
    `${node} refuses to change the ring: ${
      {
        gone: `${other} is not on it`,
        joining: `${other} is still joining`,
        leaving: `${other} is already leaving`,
        normal: 'a server can leave, but cannot remove itself',
      }[status]
    }.`,
  goesBack: (node: NodeId, from: NodeId) => `${node} hears an older ring from ${from} and goes back to it.`,
  leaves: (node: NodeId, keys: Texts, to: Nodes) =>
    `${node} begins to leave the ring${keys.length === 0 ? '' : ` and hands ${keyList(keys)} over to ${nodeList(to)}`}.`,
  handsOver: (node: NodeId, keys: Texts, to: Nodes) =>
    `${node} is leaving, and sends ${keyList(keys)} to ${nodeList(to)}.`,
  passesOn: (node: NodeId, keys: Texts, to: Nodes) =>
    `Before it deletes ${keyList(keys)}, ${node} sends its latest ${plural(keys.length, 'copy', 'copies')} to ${nodeList(to)}.`,
  whyPassOn: 'The ring places these keys elsewhere, but this server may have a write that their replicas lack.',
  deletesCopies: (node: NodeId, keys: Texts) =>
    `${node} deletes ${keyList(keys)}, now that every replica has confirmed ${itOrThem(keys)}.`,
  transfersHints: (node: NodeId, keys: Texts, to: NodeId) =>
    `Before it leaves, ${node} passes its hints for ${keyList(keys)} to ${to}.`,
  stays: (node: NodeId) => `${node} stays on the ring, because too few servers would remain for a quorum.`,
  hasLeft: (node: NodeId, isAtOnce: boolean) =>
    isAtOnce
      ? `${node} has nothing to hand over, so it leaves the ring at once.`
      : `${node} has nothing more to hand over, and announces that it has left the ring.`,
  removes: (node: NodeId, other: NodeId) =>
    `${node} removes ${other} from the ring. Its arcs pass to the next servers clockwise.`,
  learnsRemoved: (node: NodeId, keys: Texts) =>
    `${node} learns that it was removed from the ring${keys.length === 0 ? '' : `, and passes on ${keyList(keys)}`}.`,
  dropsUnasked: (node: NodeId, keys: Texts) =>
    `The ring places ${keyList(keys)} elsewhere, so ${node} deletes ${itOrThem(keys)} without handing ${itOrThem(keys)} over.`,
  accepted: (client: NodeId, op: 'join' | 'leave' | 'remove', node: NodeId) =>
    `${client} learns that ${node} ${op === 'remove' ? 'has been removed' : `has begun to ${op}`}.`,
};

/** `key` is null for every key. `through` lists the servers to which clients send them, or is null for all that are running. */
const newWrites = (key: string | null, through: Nodes | null): string =>
  `New writes${key === null ? '' : ` to ${key}`}${through === null ? '' : ` through ${nodeList(through, 'or')}`}`;

const outlook = {
  belongsOn: (key: string, replicas: Nodes, areAllStopped: boolean) =>
    `The key ${key} belongs on ${joinList(replicas)}${
      areAllStopped ? plural(replicas.length, ', which is not running', ', none of which is running') : ''
    }.`,
  noneHasValue: (key: string, value: string) => `No running server has ${key} = ${value}.`,
  cannotReachValue: (client: NodeId, key: string, value: string) =>
    `${client} can reach no server that has ${key} = ${value}.`,
  willTimeOut: (client: NodeId) => `${client} never resends a write, so this one will time out.`,
  isChanging: (node: NodeId, isJoining: boolean) => `${node} is still ${isJoining ? 'joining' : 'leaving'} the ring.`,
  changeStopped: (node: NodeId, isJoining: boolean) =>
    `${node} cannot finish ${isJoining ? 'joining' : 'leaving'} until it runs again.`,
  needsKeysFrom: (node: NodeId, sources: Nodes) =>
    `To finish joining, ${node} needs keys from ${nodeList(sources)}, which it cannot reach.`,
  owesKeysTo: (node: NodeId, heirs: Nodes) =>
    `To finish leaving, ${node} must hand keys to ${nodeList(heirs)}, which it cannot reach.`,
  haveOlderRing: (nodes: Nodes) => `${does(nodes, 'has', 'have')} not yet heard of the latest change to the ring.`,
  canWrite: (key: string, through: Nodes | null, need: number, needsFallbacks: boolean) =>
    `${newWrites(key, through)} can succeed, because ${needsFallbacks ? 'fallback servers count towards' : 'they reach enough replicas for'} W = ${need}.`,
  canWriteThrough: (key: string, nodes: Nodes) => `${newWrites(key, nodes)} can succeed.`,
  cannotWrite: (key: string | null, through: Nodes | null, need: number) =>
    `${newWrites(key, through)} cannot get ${copies(need)}, so they time out.`,
  mayConflict: 'The copies may then get conflicting versions.',
  cannotRead: (key: string, need: number) => `New reads of ${key} cannot get ${responses(need)}, so they fail.`,
  willHandOff: (nodes: Nodes, homes: Nodes) =>
    `${nodeList(nodes)} will deliver the ${new Set(nodes).size + new Set(homes).size > 2 ? 'hints' : 'hint'} for ${nodeList(homes)}.`,
};

const en = {
  heartbeats: 'The servers keep gossiping about which of them are in the ring.',
  names: {
    preferenceList: 'Preference list',
    failover: 'Failover',
    reassigned: 'Fallback reassigned',
    discarded: 'Last writer wins',
    dropped: 'Request dropped',
    write: 'Write',
    replicate: 'Replicate',
    confirmation: 'Confirmation',
    writeQuorum: 'Write quorum',
    read: 'Read',
    response: 'Response',
    readQuorum: 'Read quorum',
    noQuorum: 'No quorum',
    timeout: 'Timeout',
    sloppyQuorum: 'Sloppy quorum',
    hint: 'Hinted copy',
    handoff: 'Hinted handoff',
    delivered: 'Hint delivered',
    hintDeleted: 'Hint deleted',
    readRepair: 'Read repair',
    noReadRepair: 'No read repair',
    antiEntropy: 'Anti-entropy',
    exchange: 'Key exchange',
    repaired: 'Repaired',
    join: 'Join',
    handOver: 'Hand over',
    joined: 'Joined',
    cleanUp: 'Clean-up',
    leave: 'Leave',
    left: 'Left',
    remove: 'Removal',
    refused: 'Change refused',
    gossip: 'Gossip',
    reply: 'Reply',
  },
  ...requests,
  ...repairs,
  ...membership,
  ...outlook,
};

export type RingStoryStrings = typeof en;

export const ringStoryStrings = defineStrings('ringStory', en);
