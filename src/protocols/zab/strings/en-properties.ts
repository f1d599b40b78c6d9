/** English strings for the properties: what each guarantees, and the message shown when it is violated. */
import { ifCurrent } from '#model/strings/en-phrases.ts';
import { propertyTexts } from '#protocols/shared/kit/strings/texts.ts';
import { epochOf, NO_ZXID } from '#protocols/zab/node/zxid.ts';
import type { PropertyParams } from '#protocols/zab/verify/properties.ts';
import { nodesHave, list, vote, zxid } from './en-phrases.ts';
import { isPlaceholderText } from '#protocols/zab/node/txn.ts';
import { wrongValue } from '#protocols/shared/client/strings/en-violations.ts';

const withValue = (id: number, value: string): string =>
  isPlaceholderText(id, value) ? zxid(id) : `${zxid(id)} “${value}”`;

/** Describes what a log has at a position. */
const holds = (found: number | null) =>
  found === null ? 'no transaction in that position' : `${zxid(found)} in that position`;

const quoted = (value: string | null) => (value === null ? 'nothing' : `“${value}”`);

export const englishProperties = propertyTexts<PropertyParams>(
  {
    Leadership1: `One leader per epoch at any time
    Two servers are never leaders of the same epoch at the same time.`,
    Leadership2: `One leader per epoch in the whole run
    At most one server is ever the leader of a given epoch.`,
    Epochs: `Epochs on disk never decrease
    The epoch of the last transaction is at most currentEpoch, currentEpoch is at most acceptedEpoch, and neither decreases.`,
    MessageOnDisk: `On disk before it is acknowledged
    A server acknowledges an epoch or a transaction only once it is on disk.`,
    PrefixConsistency: `Delivered histories agree
    For any two servers, the transactions that one has delivered are a prefix of those that the other has delivered.`,
    TotalOrder: `All servers deliver in the same order
    All servers deliver the same transactions in the same order, without gaps.`,
    Agreement: `Servers do not deliver different transactions
    For any two delivered transactions, at least one server has delivered both.`,
    LeaderNewest: `A leader has the newest history of its quorum
    When a leader establishes its epoch, no server that acknowledged the epoch has a newer history.`,
    Integrity: `Delivered transactions were proposed
    Every delivered transaction was proposed by a leader.`,
    LocalPrimaryOrder: `A leader’s transactions are delivered in order
    Transactions of one leader are delivered in the order in which it proposed them.`,
    GlobalPrimaryOrder: `Earlier epochs are delivered first
    Transactions of an earlier epoch are delivered before those of a later one.`,
    PrimaryIntegrity: `A leader first delivers earlier epochs
    Before a leader proposes a transaction, it has delivered everything that was delivered in earlier epochs.`,
    CommittedLogDurability: `Committed transactions are on a quorum of disks
    A committed transaction is on the disks of a quorum of the voters.`,
    CommittedLogMonotonicity: `Delivered transactions are never undone
    A server that serves clients has delivered at least what it had delivered before.`,
    LeaderLogCompleteness: `New leaders have every committed transaction
    A server that becomes the leader of an epoch has every committed transaction.`,
    ProcessConsistency: `A synchronised follower has the leader’s history
    A follower that acknowledges NEWLEADER has exactly the history that its leader started the epoch with.`,
    ProposalConsistency: `Logs have no gaps
    Each transaction in a log has the next counter of its epoch, or is the first of a later epoch.`,
    SyncOrder: `History is on disk before currentEpoch
    A disk with currentEpoch e has the history that the leader of epoch e started with.`,
    BestVote: `The elected server has the highest epoch and zxid
    The epoch and last zxid of the elected server are at least as high as those of every server that voted for it.`,
    SnapshotCommitted: `Snapshots contain only committed transactions
    A snapshot contains no transaction that could still be removed.`,
    SameState: `Equal histories lead to equal states
    Servers that have delivered the same transactions have the same data, and serve reads from it.`,
    ClientOrder: `A client’s writes take effect in order
    A client’s writes are delivered in the order in which it sent them, including those that timed out. Within an epoch, none is delivered after that client’s later sync().`,
    ExactlyOnce: `Each command is executed once
    A command in a session is executed once, even if it is sent several times.`,
    SyncBarrier: `Reads after sync() are up to date
    A read after sync() reflects everything that the leader had committed when the client asked.`,
    BestElected: `An election chooses the best vote
    An election without faults chooses the best vote among the servers that take part.`,
    LeaderInTime: `A connected quorum elects a leader
    A quorum of servers that can reach each other has a leader that serves clients within a bounded time.`,
    JoinInTime: `A late server joins the ensemble
    A server that can reach an established ensemble joins it within a bounded time.`,
    CommitInTime: `Proposals are committed when all are connected
    If all servers can reach each other, a proposal is committed within a bounded time.`,
    LeaderInReach: `A leader without a quorum steps down
    A leader that cannot reach a quorum steps down within a bounded time.`,
    Established: `A leader was established
    An epoch reached the broadcast phase.`,
    Delivered: `A transaction was delivered
    A client’s transaction was committed and delivered.`,
    Answered: `A client received a reply
      A client operation succeeded.`,
  },
  {
    Leadership1: ({ epoch, first, second }) =>
      `${first} and ${second} are both leaders of epoch ${epoch} at the same time.`,
    Leadership2: ({ epoch, first, second }) =>
      `${first} was the leader of epoch ${epoch}, and now ${second} is the leader of the same epoch.`,
    Epochs: ({ node, why, lastZxid, currentEpoch, acceptedEpoch, before }) => {
      if (why === 'accepted-back') return `The acceptedEpoch of ${node} decreases from ${before} to ${acceptedEpoch}.`;
      if (why === 'current-back') return `The currentEpoch of ${node} decreases from ${before} to ${currentEpoch}.`;
      return `${node} has transactions up to ${zxid(lastZxid)}, but currentEpoch ${currentEpoch} and acceptedEpoch ${acceptedEpoch}.`;
    },
    MessageOnDisk: ({ node, to, message, what, said, onDisk }) => {
      const text = (value: number) => (what === 'epoch' ? `epoch ${value}` : zxid(value));
      return `${node} sends ${message} for ${text(said)} to ${to}, but its disk has only ${what === 'epoch' ? text(onDisk) : `transactions up to ${text(onDisk)}`}.`;
    },
    PrefixConsistency: ({ node, zxid: id, expected, by }) =>
      `${node} has delivered ${zxid(id)} at the position where ${by === node ? 'it had earlier' : `${by} has`} delivered ${zxid(expected)}.`,
    TotalOrder: ({ node, zxid: id, expected, by }) =>
      `${node} delivers ${zxid(id)} at the position where ${by === node ? 'it' : by} delivered ${zxid(expected)}.`,
    Agreement: ({ node, zxid: id, value, other, otherValue, by }) =>
      `${node} delivers ${withValue(id, value)} where ${by} delivered ${withValue(other, otherValue)}, and no server has delivered both.`,
    LeaderNewest: ({ leader, epoch, currentEpoch, lastZxid, follower, followerEpoch, followerZxid }) =>
      `${leader} establishes epoch ${epoch} with transactions up to ${zxid(lastZxid)} and currentEpoch ${currentEpoch}, but ${follower}, which acknowledged it, has transactions up to ${zxid(followerZxid)} and currentEpoch ${followerEpoch}.`,
    Integrity: ({ node, zxid: id, value, proposed }) =>
      `${node} delivers “${value}” as ${zxid(id)}, but ${quoted(proposed)} was proposed with that zxid.`,
    LocalPrimaryOrder: ({ node, zxid: id, previous }) =>
      `${node} delivers ${zxid(id)} ${previous === NO_ZXID ? 'first' : `directly after ${zxid(previous)}`}, but it is not the ${epochOf(id) === epochOf(previous) ? 'next' : 'first'} transaction that its leader proposed.`,
    GlobalPrimaryOrder: ({ node, zxid: id, previous }) =>
      `${node} delivers ${zxid(id)} after ${zxid(previous)}, which is from a later epoch.`,
    PrimaryIntegrity: ({ node, epoch, zxid: id, missing, by }) =>
      `${node} proposes ${zxid(id)} in epoch ${epoch}, but has not delivered ${zxid(missing)}, which ${by} has delivered.`,
    CommittedLogDurability: ({ zxid: id, value, holders, voters }) =>
      `${withValue(id, value)} is committed, but among the voters (${list(voters)}) ${holders.length === 0 ? 'none has' : `only ${nodesHave(holders)}`} it on disk.`,
    CommittedLogMonotonicity: ({ node, before, after }) =>
      `${node} had delivered transactions up to ${zxid(before)}, but now serves clients with ${after === 0 ? 'none' : `those up to ${zxid(after)}`}.`,
    LeaderLogCompleteness: ({ leader, epoch, zxid: id, committedIn, found }) =>
      `${zxid(id)} was committed in epoch ${committedIn}, but ${leader}, the leader of epoch ${epoch}, has ${holds(found)}.`,
    ProcessConsistency: ({ node, leader, epoch, zxid: id, expected }) =>
      `${node} acknowledges ${leader}’s history in epoch ${epoch}, but has ${id === null ? 'nothing' : zxid(id)} on disk where ${leader} has ${expected === null ? 'nothing' : zxid(expected)}.`,
    ProposalConsistency: ({ node, zxid: id, previous }) =>
      `${node} writes ${zxid(id)} to its log directly after ${zxid(previous)}, leaving a gap.`,
    SyncOrder: ({ node, epoch, missing, acked }) =>
      `The disk of ${node} has currentEpoch ${epoch} but not ${zxid(missing)}${acked ? ', and it has acknowledged NEWLEADER' : ''}.`,
    BestVote: ({ node, leader, peerEpoch, zxid: id, supporter, supporterEpoch, supporterZxid }) =>
      `${node} elects ${vote(leader, peerEpoch, id)}, but ${vote(supporter, supporterEpoch, supporterZxid)}, which voted for it, is better.`,
    SnapshotCommitted: ({ node, zxid: id, committed }) =>
      `The snapshot of ${node} contains ${zxid(id)}, but ${committed === 0 ? 'nothing' : `only the history up to ${zxid(committed)}`} is committed.`,
    SameState(params) {
      if ('expected' in params) return wrongValue(params);
      const { node, other, zxid: id, key, value, otherValue } = params;
      return `${node} and ${other} have both delivered up to ${zxid(id)}, but ${key} is ${quoted(value)} on ${node} and ${quoted(otherValue)} on ${other}.`;
    },
    ClientOrder: ({ node, client, seq, zxid: id, value, later, laterZxid }) =>
      `${node} delivers command ${seq} from ${client}, “${value}”, as ${zxid(id)}, but that client’s later command ${later} was already ${laterZxid === null ? 'served after a sync()' : `delivered as ${zxid(laterZxid)}`}.`,
    ExactlyOnce: ({ node, client, seq, first, again, value }) =>
      `${node} executes command ${seq} from ${client}, “${value}”, as ${zxid(first)} and again as ${zxid(again)}.`,
    SyncBarrier(params) {
      if ('expected' in params) return wrongValue(params);
      const { op, node, epoch, lastCommitted, committed, isCurrent } = params;
      return `When the client sent ${op}, ${zxid(committed)} was committed in epoch ${epoch}, but ${node} replies with its state as of ${lastCommitted === 0 ? 'the beginning' : zxid(lastCommitted)}.${ifCurrent(isCurrent)}`;
    },
    BestElected: ({ node, leader, better, peerEpoch, zxid: id, betterEpoch, betterZxid }) =>
      `${node} elects ${vote(leader, peerEpoch, id)}, but ${vote(better, betterEpoch, betterZxid)}, which took part, is better.`,
    LeaderInTime: ({ voters, since }) =>
      `${list(voters)} can reach each other, but have had no leader that serves clients for ${since} ms.`,
    JoinInTime: ({ node, leader, epoch, since }) =>
      `${leader} is the leader of epoch ${epoch}, but ${node} has been looking for a leader for ${since} ms.`,
    CommitInTime: ({ leader, epoch, zxid: id, since }) =>
      `${leader} proposed ${zxid(id)} in epoch ${epoch}. After ${since} ms it is not committed, although all servers can reach each other.`,
    LeaderInReach: ({ leader, epoch, since }) =>
      `${leader} is still the leader of epoch ${epoch}, although it has not been able to reach a quorum for ${since} ms.`,
    Established: ({ leader, epoch }) => `${leader} is the leader of epoch ${epoch}.`,
    Delivered: ({ node, zxid: id, value }) => `${node} delivered ${withValue(id, value)}.`,
    Answered: ({ op }) => `Operation ${op} succeeded.`,
  },
);
