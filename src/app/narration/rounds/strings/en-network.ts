/** What a slow, lossy or duplicating network does to the messages of a round. */
import { capitalise, formatNumber, joinList, plural } from '#base/english.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { nodeList } from '#model/strings/en-phrases.ts';
import type { LastMessages } from './en-faults.ts';

export interface MessageGroup extends LastMessages {
  /** Tells them apart from similar messages: they were sent in this round, or the line has already named others. */
  readonly which?: 'justSent' | 'further';
}

type Messages = readonly MessageGroup[];

/** The largest group of messages in a full network. `nodes` are the paused receivers, or the two ends of a link. */
export interface Filler {
  readonly kind: 'paused' | 'link';
  readonly count: number;
  readonly nodes: readonly NodeId[];
}

function phrase({ type, count, from, to, which }: MessageGroup): string {
  const ends = from.some((node) => to.includes(node))
    ? `between ${nodeList([...from, ...to])}`
    : `from ${nodeList(from)} to ${nodeList(to)}`;
  const [one, many] = which === 'further' ? ['another', `${count} more`] : ['the', `${count}`];
  const name = count === 1 ? `${one} ${type}` : `${many} ${type === null ? '' : `${type} `}messages`;
  return `${name} ${which === 'justSent' ? 'just sent ' : ''}${ends}`;
}

const subject = (messages: Messages): string => joinList(messages.map(phrase));

function are(messages: Messages, isPast = false): string {
  const [one, many] = isPast ? ['was', 'were'] : ['is', 'are'];
  return `${subject(messages)} ${messages.length === 1 && messages[0]!.count === 1 ? one : many}`;
}

const roundList = (rounds: readonly number[]): string =>
  `${plural(rounds.length, 'round', 'rounds')} ${joinList(rounds.map(String))}`;

export const network = {
  names: { copy: 'Second copy', limit: 'Message limit' },
  lost: (messages: Messages) => capitalise(`${are(messages)} lost.`),
  /** `rounds` have already told some of these losses. */
  wereLost: (messages: Messages, rounds: readonly number[]) =>
    capitalise(`${are(messages, true)} lost${rounds.length === 0 ? '' : ` (see also ${roundList(rounds)})`}.`),
  neverArrived: (messages: Messages, rounds: readonly number[]) =>
    capitalise(`${subject(messages)} never arrived (lost in ${roundList(rounds)}).`),
  held: (messages: Messages, isPast: boolean) => capitalise(`${are(messages, isPast)} still held.`),
  inFlight: (messages: Messages, isPast: boolean) => capitalise(`${are(messages, isPast)} still in flight.`),
  clock: (node: NodeId, rate: number, waited: Millis) =>
    `${node}’s clock runs at ${rate}× speed, so ${rate > 1 ? `its timer fires after only ${waited} ms` : 'its timers fire late'}.`,
  copy: (type: string, from: NodeId, to: NodeId) => `A second copy of ${from}’s ${type} reaches ${to}.`,
  wasCopy: (type: string, from: NodeId, to: NodeId) => `${to} is handling a second copy of ${from}’s ${type}.`,
  old: (type: string, from: NodeId, to: NodeId, age: Millis) =>
    `The ${type} from ${from} took ${age} ms to reach ${to}.`,
  changesNothing: (node: NodeId) => `${node} has already handled the first, so its state does not change.`,
  respondsAgain: (node: NodeId) => `${node} has already handled the first, so it only responds again.`,
  handlesAgain: (node: NodeId) => `${node} handles it again.`,
  full: (limit: number, { kind, count, nodes }: Filler) =>
    `The lab itself dropped messages at its limit of ${formatNumber(limit)} in flight: ${formatNumber(count)} were ${kind === 'paused' ? 'waiting for the paused' : 'on the link between'} ${nodeList(nodes)}.`,
  fullInbox: (limit: number, node: NodeId) =>
    `The lab itself dropped messages for ${node}, at its limit of ${formatNumber(limit)} in flight to one node.`,
  fullBuffer(from: NodeId, to: NodeId, cause: 'paused' | 'disk' | 'link', isConnection: boolean) {
    const owner = {
      paused: `the paused ${to}`,
      disk: `${to}, which waits for its disk,`,
      link: `the link from ${from} to ${to}`,
    }[cause];
    const drops = `drops further messages ${cause === 'link' ? 'on that link' : `to ${to}`}`;
    return `The buffer for ${owner} is full, so the lab ${isConnection ? `resets ${from}’s connection to ${to}` : drops}.`;
  },
  stillFull: 'The lab’s network is full, so the lab has dropped further messages.',
  ordered: 'However, the servers’ connections never duplicate or reorder messages.',
  tcp: {
    resends: 'On TCP connections, lost messages are resent and only arrive later.',
    resets: 'In this run, a loss on a TCP connection closes it.',
    breaks: 'TCP cannot skip a message, so their connection breaks.',
    discards: 'On TCP connections, the copies are discarded before the protocol sees them.',
    orders: 'On TCP connections, they still arrive in order.',
  },
};

export type NetworkStrings = typeof network;
