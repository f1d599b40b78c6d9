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
  wrongRing: ({ node }: Failure) =>
    withCause('Requests could go to the wrong replicas', `, because ${node} mishandled a membership change.`),
});
