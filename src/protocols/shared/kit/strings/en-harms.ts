/** Violations in plain words. An invariant only guards against harm, so its sentence tells a risk. */
import { defineStrings } from '#model/language.ts';
import { withCause } from '#model/wording.ts';

/** The parameters of the violated property. */
type Failure = Record<
  'node' | 'other' | 'leader' | 'follower' | 'client' | 'first' | 'second' | 'to' | 'home' | 'key' | 'value',
  string
> &
  Record<'index' | 'slot' | 'term' | 'epoch', number>;

export const harmStrings = defineStrings('harms', {
  lostEntry: ({ index, leader }: Failure) =>
    withCause(`Committed entry ${index} was lost`, `, because ${leader} was elected without it.`),
  electedWithout: ({ leader }: Failure) =>
    withCause(`Committed data is no longer safe`, `, because ${leader} was elected without it.`),
  electable: ({ index, node }: Failure) =>
    withCause(`Committed entry ${index} was put at risk`, `, because ${node} could be elected without it.`),
  votedTwice: ({ first, second, term, node }: Failure) =>
    withCause(`${first} and ${second} both won term ${term}`, `, because ${node} voted for both.`),
  disrupted: ({ leader }: Failure) =>
    withCause(`A needless election disrupted the leader, ${leader}`, `, although it could reach a majority.`),
  executedTwice: ({ client, first }: { client: string; first: number | null }) =>
    withCause(
      `${client}’s request was executed ${first === null ? 'after it had finished' : 'twice'}`,
      `, because it was not recognised as a duplicate.`,
    ),
  oldLease: ({ node, leader }: Failure) =>
    withCause(`${node} risked a stale read`, `, because it trusted its lease when ${leader} was already the leader.`),
  olderLeader: ({ leader, follower }: Failure) =>
    withCause(
      `Writes were put at risk`,
      `, because ${leader} became the leader with an older history than ${follower}.`,
    ),
  diverged: ({ node }: Failure) =>
    `The history has forked: ${node} applied a write where another had already been applied.`,
  badSync: ({ node, leader }: Failure) =>
    `${node} finished synchronising with the leader, ${leader}, although their histories differed.`,
  dirtySnapshot: ({ node }: Failure) =>
    `${node} saved an uncommitted write in its snapshot, where truncating the log cannot undo it.`,
  differentData: ({ node, other, key }: { node: string; other?: string; key: string }) =>
    other === undefined
      ? `${node}’s value of ${key} did not match the writes that it had applied.`
      : `${node} and ${other} had different values of ${key}, although they had applied the same writes.`,
  skippedSlot: ({ node, slot }: Failure) =>
    withCause(`The replicas could diverge`, `, because ${node} executed slot ${slot} out of order.`),
  wrongMembers: ({ slot }: Failure) =>
    withCause(`Slot ${slot} could get two values`, `, because the wrong set of servers decided it.`),
  unlocked: ({ key }: Failure) =>
    withCause(`Others could overwrite ${key}`, `, because a prepared transaction no longer had its lock.`),
  unlogged: ({ node }: Failure) =>
    withCause(`A crash could have split a transaction`, `, because ${node} sent a message before logging it.`),
  reusedId: ({ node }: Failure) =>
    withCause(`Two transactions could be confused`, `, because ${node} gave them the same identifier.`),
  missedWrite: ({ key }: Failure) =>
    withCause(`A read of ${key} missed an acknowledged write`, `, although R + W > N.`),
  lastCopy: ({ key, node }: Failure) =>
    withCause(`An acknowledged write to ${key} was on no disk`, `, after ${node} lost the last copy.`),
  leaderless: () =>
    withCause('The cluster could not accept writes', ', because a connected majority failed to elect a leader.'),
  failedTransfer: ({ leader, to }: Failure) =>
    withCause(`The handover from ${leader} to ${to} failed`, ', because no new leader was elected in time.'),
  earlyTimeout: ({ node, leader }: Failure) =>
    withCause(`${node} could depose a healthy leader`, `, because a message from ${leader} did not reset its timer.`),
  strandedLeader: ({ leader }: Failure) =>
    withCause(`Clients of ${leader} could wait in vain`, ', because it kept leading without a quorum.'),
  unsynced: ({ node, to }: Failure) =>
    withCause(`A crash could have erased what ${node} told ${to}`, ', because it was not on disk yet.'),
  thinCommit: () => withCause('Committed data was put at risk', ', because too few servers had it on disk.'),
  sharedEpoch: ({ first, second, epoch }: Failure) =>
    withCause('The history could fork', `, because ${first} and ${second} both became leaders of epoch ${epoch}.`),
  wrongEpoch: ({ node }: Failure) =>
    withCause('Writes from different leaders could be confused', `, because ${node} lost track of its epoch.`),
  shutOut: ({ node, leader }: Failure) =>
    withCause(`${node} could not serve clients`, `, because it failed to join the leader, ${leader}.`),
  leftInDoubt: ({ node }: Failure) =>
    withCause(`${node} could not finish a transaction`, ', although every failure had been repaired.'),
  learnedEarly: ({ node, value }: Failure) =>
    withCause(`${node} treated ${value} as chosen`, ', although no quorum had accepted it in that ballot.'),
  wrongChoice: ({ node }: Failure) => `${node} gave a client a wrong answer about which value was chosen.`,
  unsafeValue: ({ value }: Failure) =>
    withCause('Two values could be chosen', `, because ${value} was proposed without ruling out an earlier one.`),
  forgotPromise: ({ node }: Failure) =>
    withCause('Two values could be chosen', `, because ${node} went back on a promise or a vote.`),
  fewCopies: ({ key, node }: Failure) =>
    withCause(`A read could miss a write to ${key}`, `, because ${node} acknowledged it with too few copies.`),
  movedEarly: ({ key }: Failure) =>
    withCause(`A read could miss an acknowledged write to ${key}`, ', because too few of its new replicas had it.'),
  olderValue: ({ node, key }: Failure) => `${node} discarded its newest version of ${key}.`,
  keptHint: ({ home, key, node }: Failure) =>
    withCause(`${home} could miss a write to ${key}`, `, because ${node} did not hand over its hint.`),
  twoLeaders: ({ first, second, term }: Failure) =>
    withCause('The logs could diverge', `, because ${first} and ${second} both won term ${term}.`),
  secondVote: ({ node, term }: Failure) =>
    withCause(`Term ${term} could have two leaders`, `, because ${node} voted twice.`),
  wrongLog: ({ node }: Failure) =>
    withCause('The replicas could diverge', `, because ${node}’s log had a wrong or missing entry.`),
  rewroteLog: ({ leader }: Failure) =>
    withCause('Writes were put at risk', `, because the leader, ${leader}, lost an entry of its own log.`),
  miscounted: ({ leader, follower }: Failure) =>
    withCause('A write could commit with too few copies', `, because ${leader} counted one that ${follower} lacked.`),
  wentBack: ({ node }: Failure) =>
    withCause('Earlier decisions were put at risk', `, because ${node} forgot what it had recorded.`),
  unsafeChange: ({ node }: Failure) =>
    withCause('The cluster could split in two', `, because ${node} mishandled a membership change.`),
  noCommit: ({ leader }: Failure) =>
    withCause('Writes could not commit', `, although the leader, ${leader}, could reach a majority.`),
  wrongRead: ({ node }: Failure) => `A client could get an outdated or wrong value from ${node}.`,
  outOfOrder: ({ node }: Failure) =>
    withCause('The data could be wrong', `, because ${node} handled writes out of order.`),
  worseLeader: ({ leader }: Failure) =>
    withCause('Writes were put at risk', `, because ${leader} was preferred to a better candidate.`),
  invented: () => 'The servers used a value that no client had sent.',
  sharedBallot: ({ first, second }: Failure) =>
    withCause('Two values could be chosen', `, because ${first} and ${second} shared one ballot.`),
  wrongRecord: ({ node }: Failure) =>
    withCause('Two values could be chosen', `, because ${node}’s record of its promises and votes was wrong.`),
  wrongDecision: ({ node }: Failure) =>
    withCause('A transaction could be split', `, because ${node} went against a vote or a decision.`),
  needlessAbort: ({ node }: Failure) => `${node} aborted a transaction that could have committed.`,
  wrongInput: ({ key }: Failure) => `A transaction worked with a wrong value of ${key}.`,
  forgotEarly: ({ node }: Failure) =>
    withCause('A transaction could be split', `, because it was forgotten before ${node} had the outcome.`),
  misinformed: ({ node }: Failure) => `${node} misled a client about the outcome of its request.`,
  neverEnded: () => withCause('A transaction stayed unfinished', ', although every failure had been repaired.'),
  staleRead: ({ key }: Failure) => `A read of ${key} missed an acknowledged write.`,
  outdated: ({ key }: Failure) =>
    withCause(`An acknowledged write to ${key} was lost`, ', because another had a greater timestamp.'),
  resurrected: ({ key }: Failure) => `A deleted value of ${key} came back.`,
  wrongSiblings: ({ node, key }: Failure) =>
    withCause(`Reads of ${key} could be wrong`, `, because ${node} kept the wrong versions.`),
  wrongReplicas: ({ node, key }: Failure) =>
    withCause(`A read could miss a write to ${key}`, `, because ${node} asked the wrong servers.`),
  unsynchronised: ({ key }: Failure) =>
    withCause(`A stale copy of ${key} could stay forever`, ', because the servers did not reconcile their data.'),
  unrepaired: ({ home, key }: Failure) =>
    withCause(`${home} kept a stale value of ${key}`, ', because the read that found it did not repair it.'),
  wrongRing: ({ node }: Failure) =>
    withCause('Requests could go to the wrong replicas', `, because ${node} mishandled a membership change.`),
});
