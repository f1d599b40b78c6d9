/** Violations in plain words. An invariant only guards against harm, so its sentence tells a risk. */
import { defineStrings } from '#model/language.ts';

/** The parameters of the violated property. */
type Failure = Record<'node' | 'other' | 'leader' | 'follower' | 'client' | 'first' | 'second' | 'key', string> &
  Record<'index' | 'slot' | 'term', number>;

export const harmStrings = defineStrings('harms', {
  lostEntry: ({ index, leader }: Failure) =>
    `Committed entry ${index} was lost, because ${leader} was elected without it.`,
  electedWithout: ({ leader }: Failure) =>
    `Committed data is no longer safe, because ${leader} was elected without it.`,
  electable: ({ index, node }: Failure) =>
    `Committed entry ${index} was put at risk, because ${node} could be elected without it.`,
  votedTwice: ({ first, second, term, node }: Failure) =>
    `${first} and ${second} both won term ${term}, because ${node} voted for both.`,
  disrupted: ({ leader }: Failure) =>
    `A needless election disrupted the leader, ${leader}, although it could reach a majority.`,
  executedTwice: ({ client, first }: { client: string; first: number | null }) =>
    `${client}’s request was executed ${first === null ? 'after it had finished' : 'twice'}, because it was not recognised as a duplicate.`,
  oldLease: ({ node, leader }: Failure) =>
    `${node} risked a stale read, because it trusted its lease when ${leader} was already the leader.`,
  olderLeader: ({ leader, follower }: Failure) =>
    `Writes were put at risk, because ${leader} became the leader with an older history than ${follower}.`,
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
    `The replicas could diverge, because ${node} executed slot ${slot} out of order.`,
  wrongMembers: ({ slot }: Failure) =>
    `Slot ${slot} could get two values, because the wrong set of servers decided it.`,
  unlocked: ({ key }: Failure) =>
    `Others could overwrite ${key}, because a prepared transaction no longer had its lock.`,
  unlogged: ({ node }: Failure) =>
    `A crash could have split a transaction, because ${node} sent a message before logging it.`,
  reusedId: ({ node }: Failure) => `Two transactions could be confused, because ${node} gave them the same identifier.`,
  missedWrite: ({ key }: Failure) => `A read of ${key} missed an acknowledged write, although R + W > N.`,
  lastCopy: ({ key, node }: Failure) =>
    `An acknowledged write to ${key} was on no disk, after ${node} lost the last copy.`,
});
