/** The English outlook and conclusion of a primary-backup run. */
import { joinList, plural, quantity } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList, shortList, writesDo } from '#model/strings/en-phrases.ts';
import { defineStrings } from '#model/language.ts';
import { withCause } from '#model/wording.ts';
import type { Lost } from '#protocols/primary-backup/verify/observer.ts';
import { causeText } from './en-properties.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];

const both = (nodes: Nodes): string => (nodes.length === 2 ? 'both' : 'all');
const them = (writes: Writes): string => plural(writes.length, 'it', 'them');
const wereLost = (writes: Writes): string =>
  writes.length === 1
    ? `The acknowledged write ${writes[0]} was lost`
    : `${writes.length} acknowledged writes were lost`;

export const failoverStrings = defineStrings('primary-backup-conclusion', {
  outlook: {
    accepts: (node: NodeId) => `The primary ${node} accepts writes.`,
    alone: (node: NodeId) => `${node} still acknowledges writes, but no replica receives them.`,
    degrades: (node: NodeId) => `${node} has too few replicas, so it will fall back to asynchronous replication.`,
    splitBrain: (nodes: Nodes) => `${nodeList(nodes)} ${both(nodes)} accept writes, so their data can diverge.`,
    readOnly: (node: NodeId) => `The primary ${node} refuses writes, because it is set to read-only.`,
    noLease: (node: NodeId) => `${node} cannot reach the monitor, so it accepts no writes once its lease has ended.`,
    tooFewReplicas: (node: NodeId) => `${node} has too few replicas, and refuses writes once it notices that.`,
    stepsDown: (node: NodeId) => `${node} cannot reach a majority, and accepts writes only until it steps down.`,
    unconfirmed: (node: NodeId, need: number, have: number) =>
      `${node} cannot acknowledge writes, because it needs ${quantity(need, 'replica')} to confirm them and has ${have || 'none'}.`,
    awaits: (node: NodeId, replicas: Nodes) =>
      `Writes on ${node} wait for ${nodeList(replicas)} until the connection times out or recovers.`,
    noPrimary: (hasReplica: boolean): string =>
      hasReplica
        ? 'Clients cannot write until the primary is back or you promote a replica.'
        : 'Clients cannot write, because no server is running.',
    onlyReplicas: 'Every server is now a replica, so clients cannot write until you promote one.',
    loses: (nodes: Nodes, isCertain: boolean) =>
      `Promoting ${nodeList(nodes, 'or')} now ${isCertain ? 'would' : 'may'} lose acknowledged writes.`,
    /** `monitor` is set if it has stopped. */
    noFailover: (monitor: NodeId | null, quorum: number) =>
      `Clients cannot write: no primary is running, and a failover needs ${monitor === null ? quantity(quorum, 'reachable replica') : `the monitor ${monitor}`}.`,
    noElection: (need: number, size: number) =>
      `Clients cannot write: no primary is running, and an election needs a majority (${need} of ${size}).`,
    failsOver: (nodes: Nodes, monitor: NodeId | null) =>
      monitor === null
        ? `${nodeList(nodes)} can elect a new primary.`
        : `The monitor ${monitor} can promote ${nodeList(nodes, 'or')}.`,
  },
  noPrimary: 'No primary is running.',
  primary(node: NodeId, isWritable: boolean, current: Nodes, behind: Nodes) {
    const start = isWritable ? `The primary ${node} accepts writes` : `${node} is the primary`;
    if (behind.length > 0) return `${start}, but ${does(behind, 'is', 'are')} behind.`;
    return current.length === 0 ? `${start}.` : `${start}, and ${does(current, 'has', 'have')} its whole log.`;
  },
  twoPrimaries: (nodes: Nodes, areWritable: boolean) =>
    `${nodeList(nodes)} ${both(nodes)} act as the primary${areWritable ? ' and accept writes: a split brain' : ''}.`,
  diverged: (nodes: Nodes, key: string, values: readonly (string | null)[]) =>
    `Split brain: ${joinList(nodes.map((node, i) => `the primary ${node} has ${values[i] === null ? `no ${key}` : `${key} = ${values[i]}`}`))}.`,
  lost: (writes: Writes, { primary, cause }: Lost) =>
    withCause(`${wereLost(writes)}`, `, because ${causeText(primary, cause, them(writes))}.`),
  lostLate: (writes: Writes, { node, primary }: Lost) =>
    withCause(`${wereLost(writes)}`, `, because ${node} accepted ${them(writes)} after ${primary} took over.`),
  missing: (writes: Writes, { node, primary }: Lost) => ({
    text: `${node} acknowledged ${shortList(writes)}, but the current primary ${primary} does not have ${them(writes)}.`,
  }),
  lostRead: (client: NodeId, key: string, value: string | null, { primary, cause }: Lost) =>
    withCause(
      `${client} read ${value === null ? `the deletion of ${key}` : `${key} = ${value}`}, which was then lost`,
      `, because ${causeText(primary, cause, 'it')}.`,
    ),
  keepsAll: (node: NodeId) => `The new primary ${node} has every acknowledged write.`,
  rejoined(node: NodeId, primary: NodeId, writes: Writes, isComplete: boolean) {
    const named = writes.length === 0 ? 'no writes' : shortList(writes);
    return `${node} rejoined as a replica of ${primary}, and discarded ${isComplete ? named : `every write that ${primary} lacks`}.`;
  },
  stored: (writes: Writes, nodes: Nodes) =>
    `${writesDo(writes)} stored ${nodes.length === 1 ? 'only ' : ''}on ${nodeList(nodes)}`,
  unacknowledged: (writes: Writes, nodes: Nodes) => `${writesDo(writes)} on ${nodeList(nodes)}, but not acknowledged`,
  notOnPrimary: (writes: Writes, node: NodeId, isAcknowledged: boolean) =>
    `${writesDo(writes)} missing on the primary ${node}${isAcknowledged ? '' : `, but ${plural(writes.length, 'was', 'were')} never acknowledged`}`,
  refused: (writes: Writes, node: NodeId) =>
    `${writesDo(writes, 'was', 'were')} refused, because ${node} was a read-only replica`,
  questions: {
    crash: 'Can clients still write?',
    write: 'Which servers get the write?',
    loss: 'Is an acknowledged write lost?',
    splitBrain: 'Will there be two primaries?',
    rejoin: 'Which writes does it discard?',
  },
});
