/** The sentences of a conclusion that belong to no particular protocol, and the labels of its experiments. */
import {
  capitalise,
  exactDuration,
  formatNumber,
  groupedQuantity,
  joinList,
  plural,
  roughDuration,
} from '#base/english.ts';
import type { TimeLimit } from '#checks/timeouts.ts';
import type { WriteFate } from '#model/story/conclusion.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId, Outcome } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { does, nodeList, requestText, sitesOrServers, writeList, writesDo } from '#model/strings/en-phrases.ts';
import { withCause } from '#model/wording.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];

export interface ToldRequest {
  readonly command: string;
  readonly outcome: Outcome | 'waiting';
  /** Empty if it is not worth showing, and null if a read found no value. */
  readonly result: string | null;
}

export interface Obstacle {
  readonly server: NodeId;
  readonly kind: 'down' | 'paused' | 'cut';
}

export interface DeadEnd {
  readonly server: NodeId;
  readonly kind: Obstacle['kind'] | 'dropped' | 'reset' | 'refused' | 'redirect' | 'busy';
}

/** Why a request had no majority. `names` are the voters, or null if those are all the servers. */
export type MissingMajority =
  | {
      readonly kind: 'stopped';
      readonly running: number;
      readonly size: number;
      readonly names: Nodes | null;
      /** The sites that were down. */
      readonly sites: readonly string[];
    }
  | { readonly kind: 'split'; readonly size: number; readonly names: Nodes | null }
  | { readonly kind: 'minority'; readonly client: NodeId; readonly reached: Nodes };

export interface ToldRead {
  readonly client: NodeId;
  readonly server: NodeId | null;
  readonly key: string;
  readonly values: readonly string[];
  readonly isInitial?: boolean;
}

const which = ({ server, kind }: Obstacle): string => `${server}, which was ${kind === 'cut' ? 'out of reach' : kind}`;

function deadEndText({ server, kind }: DeadEnd): string {
  if (kind === 'reset') return `the connection to ${server} was closed`;
  if (kind === 'refused') return `${server} refused the request`;
  if (kind === 'dropped') return `the request was lost on its way to ${server}`;
  if (kind !== 'redirect' && kind !== 'busy') return `the request was sent on to ${which({ server, kind })}`;
  return `the last server that was asked, ${server}, was not ${kind === 'busy' ? 'ready' : 'the leader'}`;
}

function missingMajorityText(missing: MissingMajority): string {
  if (missing.kind === 'minority') {
    const reached = sitesOrServers(missing.reached);
    return `${missing.client} reached only ${nodeList(reached)}, which ${plural(reached.length, 'was', 'were')} cut off from the majority`;
  }
  const { names, size } = missing;
  const none = names === null ? 'no server' : `none of ${nodeList(names)}`;
  if (missing.kind === 'split') return `${none} could reach a majority`;
  if (missing.running === 0) return `${none} was running`;
  const cause = missing.sites.length === 0 ? '' : `${does(missing.sites, 'was', 'were')} down, so `;
  return `${cause}only ${missing.running} of ${names === null ? `${size} servers` : nodeList(names)} ${plural(missing.running, 'was', 'were')} running, too few for a majority`;
}

function readText({ client, server, key, values, isInitial }: ToldRead, adjective = ''): string {
  if (values.length === 0) return `${client} found no value for ${key}${server === null ? '' : ` on ${server}`}`;
  const found = `${adjective}${joinList(values.map((value) => `${key} = ${value}`))}`;
  return `${client} read ${isInitial ? `the initial value of ${key}` : found}${server === null ? '' : ` from ${server}`}`;
}

const OUTCOMES = {
  ok: 'succeeded',
  fail: 'failed',
  unknown: 'ended with an unknown outcome',
  waiting: 'got no result so far',
};

function outcomeText({ outcome, result }: ToldRequest): string {
  if (result === null) return 'found no value';
  return result === '' ? OUTCOMES[outcome] : `returned ${result}`;
}

const en = {
  name: 'Conclusion',
  replies: {
    yes: 'Yes.',
    yesSoFar: 'So far, yes.',
    no: 'No.',
    willNot: 'No.',
    notYet: 'Not yet.',
    unconfirmed: 'It is not acknowledged.',
  },
  survivors(kept: Writes, lost: Writes, areOthersLost: boolean) {
    const survive = areOthersLost
      ? `Only ${writeList(kept)} ${plural(kept.length, 'survives', 'survive')}`
      : writesDo(kept, 'survives', 'survive');
    return `${kept.length === 0 ? 'No write survives' : survive}.${lost.length === 0 ? '' : ` ${writesDo(lost)} lost.`}`;
  },
  returned: (write: string, result: string, client: NodeId) =>
    `${write} is committed, and returned ${result} to ${client}.`,
  unchanged: (write: string, key: string, expected: string) =>
    `${write} changed nothing and returned false, because ${key} was not ${expected}.`,
  replaced: (key: string, value: string, write: string) =>
    `${key} is ${value}, because ${key} = ${value} was committed after ${write}.`,
  concurrent: 'The two writes were concurrent, so either order is correct.',
  read: (read: ToldRead) => `${readText(read)}.`,
  staleAfterWrite: (read: ToldRead, command: string) =>
    withCause(`${readText(read, 'a stale ')}`, `, although the ${requestText(command)} had already succeeded.`),
  staleAfterRead: (read: ToldRead, reader: NodeId) =>
    withCause(
      `${readText(read, 'a stale ')}`,
      `, although ${reader === read.client ? 'it' : reader} had already read a newer value.`,
    ),
  refused: (client: NodeId, command: string, reason: string) =>
    `${client}’s ${requestText(command)} failed, because ${reason}.`,
  unanswered: (client: NodeId, command: string, obstacle: Obstacle) =>
    `${client}’s ${requestText(command)} got no response from ${which(obstacle)}.`,
  timedOut: (client: NodeId, command: string, limits: string) =>
    `${client}’s ${requestText(command)} timed out: ${limits}.`,
  severalTimedOut: (count: number, limits: string) => `${groupedQuantity(count, 'request')} timed out: ${limits}.`,
  namedLimits: (limits: readonly TimeLimit[], names: SettingNames) =>
    joinList(limits.map(({ key, value }) => `${names.name(key)} is ${exactDuration(value)}`)),
  limits: (values: readonly number[]) =>
    `the time ${values.length === 1 ? 'limit is' : 'limits are'} ${joinList(values.map((value) => exactDuration(value)))}`,
  neverReceived: (writes: Writes, obstacle: Obstacle | null) =>
    `${writesDo(writes, 'was', 'were')} never received by ${obstacle === null ? 'any server' : which(obstacle)}`,
  neverAccepted: (writes: Writes, end: DeadEnd | null) =>
    `${writesDo(writes, 'was', 'were')} never accepted${end === null ? ' by any server' : `: ${deadEndText(end)}`}`,
  /** The next three begin a sentence that `withoutMajority` continues. */
  unaccepted: (writes: Writes) => `${writesDo(writes, 'was', 'were')} never accepted`,
  stuckInLogs: (writes: Writes, holders: Nodes) =>
    `${writesDo(writes, 'is', 'are')} stuck in the ${holders.length === 1 ? 'log' : 'logs'} of ${nodeList(holders)}`,
  unserved: (client: NodeId, command: string, hasFailed: boolean) =>
    `${client}’s ${requestText(command)} ${hasFailed ? 'failed' : 'got no result'}`,
  withoutMajority: (start: string, missing: MissingMajority) => `${start}: ${missingMajorityText(missing)}`,
  writeRefused: (writes: Writes, reason: string) => `${writesDo(writes, 'was', 'were')} refused, because ${reason}`,
  caughtUp: (nodes: Nodes, write: string) => `${does(nodes, 'has', 'have')} caught up after missing ${write}.`,
  caughtUpOnAll: (nodes: Nodes) => `${does(nodes, 'has', 'have')} caught up on missed writes.`,
  writeCounts: (ok: number, failed: number, unknown: number) =>
    `Writes: ${ok} succeeded${failed > 0 ? `, ${failed} failed` : ''}${unknown > 0 ? `, ${unknown} unanswered` : ''}.`,
  trafficResult: (total: number, counts: readonly (readonly [Outcome, number])[]) =>
    counts.length === 1
      ? `${total === 1 ? 'The one write' : `${total === 2 ? 'Both' : `All ${total}`} writes`} in the traffic ${OUTCOMES[counts[0]![0]]}.`
      : `Of ${total} writes in the traffic, ${joinList(counts.map(([outcome, count]) => `${count} ${OUTCOMES[outcome]}`))}.`,
  writesStopped: (outages: number, totalMs: number) =>
    outages === 1
      ? `Writes stopped for ${roughDuration(totalMs)}.`
      : `Writes stopped ${outages === 2 ? 'twice' : `${outages} times`}, for ${roughDuration(totalMs)} in total.`,
  waited: (client: NodeId, waits: number, longestMs: number) =>
    waits === 1
      ? `${client} waited ${roughDuration(longestMs)} for a write.`
      : `The longest wait for a write was ${roughDuration(longestMs)}, at ${client}.`,
  notResumed: (client: NodeId) => `${client}’s writes stopped succeeding.`,
  inFlight: (writes: Writes, to: NodeId) => `${writesDo(writes)} still open, because the request can still reach ${to}`,
  mayBeRetried: (writes: Writes) => `${writesDo(writes)} still open, and may be sent again`,
  /** What the clients know about their writes. The first two complete the sentence about those writes. */
  knowledge: {
    knows: (start: string, clients: Nodes) => `${start}, and ${does(clients, 'knows', 'know')} it.`,
    acknowledged: (start: string, clients: Nodes) => `${start} (acknowledged to ${nodeList(clients)}).`,
    failed: (clients: Nodes) => `${nodeList(clients)} saw the request fail.`,
    unaware: (clients: Nodes) => `${nodeList(clients)} got no result.`,
    abandoned: (clients: Nodes) =>
      `${nodeList(clients)} got no result, and gave up, because another try could apply a write twice.`,
    waiting: (clients: Nodes) => `${does(clients, 'is', 'are')} still waiting.`,
  },
  otherWrites: (counts: readonly (readonly [WriteFate, number])[]) =>
    `Other writes: ${joinList(counts.map(([fate, count]) => `${formatNumber(count)} ${fate.replace('-', ' ')}`))}.`,
  told: (client: NodeId, requests: readonly ToldRequest[]) =>
    `${client}’s ${requests.map((request) => `${requestText(request.command)} ${outcomeText(request)}`).join(', and its ')}.`,
  counted: (client: NodeId, total: number, counts: readonly (readonly [ToldRequest['outcome'], number])[]) =>
    counts.length === 1
      ? `All ${formatNumber(total)} of ${client}’s requests ${OUTCOMES[counts[0]![0]]}.`
      : `Of ${client}’s ${formatNumber(total)} requests, ${joinList(counts.map(([outcome, count]) => `${formatNumber(count)} ${OUTCOMES[outcome]}`))}.`,
  lastAsked: (client: NodeId, server: NodeId, obstacle: 'down' | 'paused' | 'cut') =>
    `${client} last contacted ${server}, which ${obstacle === 'cut' ? 'it cannot reach' : `is ${obstacle}`}.`,
  canHappen: (condition: string) => `This can happen ${condition}.`,
  held: (type: string, from: NodeId, to: NodeId) => `The ${type} message from ${from} to ${to} is still held.`,
  severalHeld: (count: number) => `${formatNumber(count)} messages are still held.`,
  inForce: (faults: readonly string[], others: number) =>
    `${plural(faults.length, 'A fault remains', 'Faults remain')}: ${faults.join('; ')}${others > 0 ? `; and ${others} more` : ''}.`,
  appliedAgain: (write: string, times: number, others: number) =>
    `${write} was applied ${times === 2 ? 'twice' : `${times} times`}, because the network duplicated its request.${others > 0 ? ` ${formatNumber(others)} other ${plural(others, 'write was', 'writes were')} also repeated.` : ''}`,
  sessionsPrevent: 'Client sessions would prevent that, but they are off in this run.',
  tryThis: 'Try this',
  nextStory: 'Next story',
  label: (action: string, goesBack: boolean) => (goesBack ? `Go back and ${action}` : capitalise(action)),
  actions: {
    heal: 'heal',
    restoreNetwork: 'restore the network',
    restoreDisks: (nodes: readonly NodeId[]) =>
      `restore the ${plural(nodes.length, 'disk', 'disks')} of ${joinList(nodes)}`,
    restoreClocks: 'restore the clocks',
    deliver: (count: number) => `deliver the held ${plural(count, 'message', 'messages')}`,
    restart: (nodes: Nodes) => `restart ${nodeList(nodes)}`,
    resume: (nodes: Nodes) => `resume ${nodeList(nodes)}`,
    crash: (node: NodeId) => `crash ${node}`,
    crashAndLose: (node: NodeId) => `crash ${node} mid-write`,
    isolate: (node: NodeId) => `isolate ${node}`,
    write: (node: NodeId, write: string) => `write ${write} on ${node}`,
    read: (node: NodeId, key: string) => `read ${key} from ${node}`,
    propose: (node: NodeId, value: string) => `propose ${value} on ${node}`,
    transact: (node: NodeId) => `start a transaction on ${node}`,
    voteNo: (node: NodeId) => `make ${node} vote no`,
    pause: (node: NodeId) => `pause ${node}`,
    lock: (node: NodeId, lock: string) => `let ${node} lock ${lock}`,
    unlock: (node: NodeId, lock: string) => `let ${node} unlock ${lock}`,
    use: (node: NodeId, lock: string) => `let ${node} update ${lock}`,
    restore: (node: NodeId) => `restore ${node} to before the deletion`,
    restoreLatest: (node: NodeId) => `restore ${node} from the archive`,
    fetch: (node: NodeId, name: string) => (name === '' ? `send a request from ${node}` : `let ${node} read ${name}`),
    upload: (_node: NodeId, file: string) => `upload ${file}`,
    startLoad: (node: NodeId) => `start a load on ${node}`,
    slowWork: (node: NodeId) => `slow down ${node}`,
    normalWork: (node: NodeId) => `let ${node} work at full speed`,
    drain: (node: NodeId) => `drain ${node}`,
    enable: (node: NodeId) => `put ${node} back in service`,
    corrupt: (node: NodeId) => `corrupt a chunk on ${node}`,
    destroy: (node: NodeId) => `destroy ${node}`,
    promote: (node: NodeId) => `promote ${node}`,
    follow: (node: NodeId) => `rejoin ${node} as a replica`,
    move: (_node: NodeId, shard: string) => `move shard ${shard}`,
  },
  afterDelivery: 'How does the run end?',
  afterRepair: {
    survival: 'Which writes survive?',
    success: 'Does the write get through?',
    recovery: 'Does the cluster recover?',
  },
};

export type ConclusionStrings = typeof en;

export const conclusionStrings = defineStrings('conclusion', en);
