/**
 * Failures in plain words, by the property's name. A subject chooses among those in lower case itself. An invariant only
 * guards against harm, so its sentence tells a risk.
 */
import { defineStrings } from '#model/language.ts';
import { withCause } from '#model/wording.ts';

/** The parameters of the violated property. */
type Failure = Record<
  'node' | 'other' | 'leader' | 'follower' | 'client' | 'first' | 'second' | 'to' | 'home' | 'key' | 'value',
  string
> &
  Record<'index' | 'slot' | 'term' | 'epoch', number>;

export const harmStrings = defineStrings('harms', {
  durability: () => withCause('An acknowledged write was lost', ', because no server kept a copy.'),
  linearizability: () => 'The clients got results that a single server could not have given.',
  'sequential-consistency': () => 'The clients got results that contradict each other.',
  lostEntry: ({ index, leader }: Failure) =>
    withCause(`Committed entry ${index} was lost`, `, because ${leader} was elected without it.`),
  LeaderLogCompleteness: ({ leader }: Failure) =>
    withCause(`Committed data is no longer safe`, `, because ${leader} was elected without it.`),
  Electable: ({ index, node }: Failure) =>
    withCause(`Committed entry ${index} was put at risk`, `, because ${node} could be elected without it.`),
  votedTwice: ({ first, second, term, node }: Failure) =>
    withCause(`${first} and ${second} both won term ${term}`, `, because ${node} voted for both.`),
  NoNeedlessElection: ({ leader }: Failure) =>
    withCause(`A needless election disrupted the leader, ${leader}`, `, although it could reach a majority.`),
  ExactlyOnce: ({ client, first }: { client: string; first: number | null }) =>
    withCause(
      `${client}’s request was executed ${first === null ? 'after it had finished' : 'twice'}`,
      `, because it was not recognised as a duplicate.`,
    ),
  Lease: ({ node, leader }: Failure) =>
    withCause(`${node} risked a stale read`, `, because it trusted its lease when ${leader} was already the leader.`),
  LeaderNewest: ({ leader, follower }: Failure) =>
    withCause(
      `Writes were put at risk`,
      `, because ${leader} became the leader with an older history than ${follower}.`,
    ),
  PrefixConsistency: ({ node }: Failure) =>
    `The history has forked: ${node} applied a write where another had already been applied.`,
  ProcessConsistency: ({ node, leader }: Failure) =>
    `${node} finished synchronising with the leader, ${leader}, although their histories differed.`,
  SnapshotCommitted: ({ node }: Failure) =>
    `${node} saved an uncommitted write in its snapshot, where truncating the log cannot undo it.`,
  SameState: ({ node, other, key }: { node: string; other?: string; key: string }) =>
    other === undefined
      ? `${node}’s value of ${key} did not match the writes that it had applied.`
      : `${node} and ${other} had different values of ${key}, although they had applied the same writes.`,
  skippedSlot: ({ node, slot }: Failure) =>
    withCause(`The replicas could diverge`, `, because ${node} executed slot ${slot} out of order.`),
  wrongMembers: ({ slot }: Failure) =>
    withCause(`Slot ${slot} could get two values`, `, because the wrong set of servers decided it.`),
  InDoubtLocks: ({ key }: Failure) =>
    withCause(`Others could overwrite ${key}`, `, because a prepared transaction no longer had its lock.`),
  WAL: ({ node }: Failure) =>
    withCause(`A crash could have split a transaction`, `, because ${node} sent a message before logging it.`),
  BegunOnce: ({ node }: Failure) =>
    withCause(`Two transactions could be confused`, `, because ${node} gave them the same identifier.`),
  missedWrite: ({ key }: Failure) =>
    withCause(`A read of ${key} missed an acknowledged write`, `, although R + W > N.`),
  Durable: ({ key, node }: Failure) =>
    withCause(`An acknowledged write to ${key} was on no disk`, `, after ${node} lost the last copy.`),
  LeaderInTime: () =>
    withCause('The cluster could not accept writes', ', because a connected majority failed to elect a leader.'),
  TransferInTime: ({ leader, to }: Failure) =>
    withCause(`The handover from ${leader} to ${to} failed`, ', because no new leader was elected in time.'),
  TimeoutSinceLeader: ({ node, leader }: Failure) =>
    withCause(`${node} could depose a healthy leader`, `, because a message from ${leader} did not reset its timer.`),
  LeaderInReach: ({ leader }: Failure) =>
    withCause(`Clients of ${leader} could wait in vain`, ', because it kept leading without a quorum.'),
  MessageOnDisk: ({ node, to }: Failure) =>
    withCause(`A crash could have erased what ${node} told ${to}`, ', because it was not on disk yet.'),
  CommittedOnQuorum: () => withCause('Committed data was put at risk', ', because too few servers had it on disk.'),
  Leadership1: ({ first, second, epoch }: Failure) =>
    withCause('The history could fork', `, because ${first} and ${second} both became leaders of epoch ${epoch}.`),
  Epochs: ({ node }: Failure) =>
    withCause('Writes from different leaders could be confused', `, because ${node} lost track of its epoch.`),
  JoinInTime: ({ node, leader }: Failure) =>
    withCause(`${node} could not serve clients`, `, because it failed to join the leader, ${leader}.`),
  AC5: ({ node }: Failure) =>
    withCause(`${node} could not finish a transaction`, ', although every failure had been repaired.'),
  Learned: ({ node, value }: Failure) =>
    withCause(`${node} treated ${value} as chosen`, ', although no quorum had accepted it in that ballot.'),
  wrongChoice: ({ node }: Failure) => `${node} gave a client a wrong answer about which value was chosen.`,
  ShowsSafe: ({ value }: Failure) =>
    withCause('Two values could be chosen', `, because ${value} was proposed without ruling out an earlier one.`),
  PromiseMonotone: ({ node }: Failure) =>
    withCause('Two values could be chosen', `, because ${node} went back on a promise or a vote.`),
  WriteQuorum: ({ key, node }: Failure) =>
    withCause(`A read could miss a write to ${key}`, `, because ${node} acknowledged it with too few copies.`),
  QuorumMoved: ({ key }: Failure) =>
    withCause(`A read could miss an acknowledged write to ${key}`, ', because too few of its new replicas had it.'),
  GreatestStamp: ({ node, key }: Failure) => `${node} discarded its newest version of ${key}.`,
  HintsHome: ({ home, key, node }: Failure) =>
    withCause(`${home} could miss a write to ${key}`, `, because ${node} did not hand over its hint.`),
  twoLeaders: ({ first, second, term }: Failure) =>
    withCause('The logs could diverge', `, because ${first} and ${second} both won term ${term}.`),
  VoteOnce: ({ node, term }: Failure) =>
    withCause(`Term ${term} could have two leaders`, `, because ${node} voted twice.`),
  LogMatching: ({ node }: Failure) =>
    withCause('The replicas could diverge', `, because ${node}’s log had a wrong or missing entry.`),
  LeaderAppendOnly: ({ leader }: Failure) =>
    withCause('Writes were put at risk', `, because the leader, ${leader}, lost an entry of its own log.`),
  MatchTruth: ({ leader, follower }: Failure) =>
    withCause('Writes were put at risk', `, because ${leader} counted a copy that ${follower} did not have.`),
  Monotone: ({ node }: Failure) =>
    withCause('Earlier decisions were put at risk', `, because ${node} forgot what it had recorded.`),
  OneConfiguration: ({ node }: Failure) =>
    withCause('The cluster could split in two', `, because ${node} mishandled a membership change.`),
  LearnedInTime: ({ node }: Failure) =>
    withCause(`${node} did not learn the chosen value in time`, ', although it could reach the acceptors.'),
  OwnTermCommits: ({ leader }: Failure) =>
    withCause('Writes could not commit', `, although the leader, ${leader}, could reach a majority.`),
  ReadSafety: ({ node }: Failure) => `A client could get an outdated or wrong value from ${node}.`,
  LocalPrimaryOrder: ({ node }: Failure) =>
    withCause('The data could be wrong', `, because ${node} handled writes out of order.`),
  BestVote: ({ leader }: Failure) =>
    withCause('Writes were put at risk', `, because ${leader} was preferred to a better candidate.`),
  Integrity: () => 'The servers used a value that no client had sent.',
  OneValuePerBallot: ({ first, second }: Failure) =>
    withCause('Two values could be chosen', `, because ${first} and ${second} shared one ballot.`),
  AccInv: ({ node }: Failure) =>
    withCause('Two values could be chosen', `, because ${node}’s record of its promises and votes was wrong.`),
  AC1: ({ node }: Failure) =>
    withCause('A transaction could be split', `, because ${node} went against a vote or a decision.`),
  AC3: ({ node }: Failure) => `${node} aborted a transaction that could have committed.`,
  Serializable: ({ key }: Failure) => `A transaction worked with a wrong value of ${key}.`,
  ForgetSafe: ({ node }: Failure) =>
    withCause('A transaction could be split', `, because it was forgotten before ${node} had the outcome.`),
  AnsweredOnce: ({ node }: Failure) => `${node} misled a client about the outcome of its request.`,
  EndInTime: () => withCause('A transaction stayed unfinished', ', although every failure had been repaired.'),
  Stale: ({ key }: Failure) => `A read of ${key} missed an acknowledged write.`,
  AcknowledgedLost: ({ key }: Failure) =>
    withCause(`An acknowledged write to ${key} was lost`, ', because another had a greater timestamp.'),
  Resurrection: ({ key }: Failure) => `A deleted value of ${key} came back.`,
  ExactSiblings: ({ node, key }: Failure) =>
    withCause(`Reads of ${key} could be wrong`, `, because ${node} kept the wrong versions.`),
  PreferenceList: ({ node, key }: Failure) =>
    withCause(`A read could miss a write to ${key}`, `, because ${node} asked the wrong servers.`),
  TreesEqual: ({ key }: Failure) =>
    withCause(`A stale copy of ${key} could stay forever`, ', because the servers did not reconcile their data.'),
  ReadRepaired: ({ home, key }: Failure) =>
    withCause(`${home} kept a stale value of ${key}`, ', because the read that found it did not repair it.'),
  RingForward: ({ node }: Failure) =>
    withCause('Requests could go to the wrong replicas', `, because ${node} mishandled a membership change.`),
});
