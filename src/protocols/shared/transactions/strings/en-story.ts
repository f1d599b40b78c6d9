/** The English sentences that the rounds of the commit protocols share. */
import { joinList, plural } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { assignmentList, assignmentsIn, does, nodeList } from '#model/strings/en-phrases.ts';
import type { Reads } from '#protocols/shared/transactions/node/operations.ts';

type Nodes = readonly NodeId[];
type Keys = readonly string[];

/** A transaction as the reader knows it: by its client. `isOnly` means that no other client has begun one. */
export type Named = { readonly client: NodeId; readonly isLatest: boolean; readonly isOnly: boolean };

/** 'the transaction', 'c2’s transaction' or 'c2’s earlier transaction'. */
export function the({ client, isLatest, isOnly }: Named): string {
  if (!isLatest) return `${client}’s earlier transaction`;
  return isOnly ? 'the transaction' : `${client}’s transaction`;
}

/** ' on c2’s transaction', or nothing if there is no doubt which one is meant. */
export function mention(preposition: string, named: Named): string {
  return named.isOnly && named.isLatest ? '' : `${preposition === '' ? '' : ` ${preposition}`} ${the(named)}`;
}

/** The word that agrees with the nodes. */
export const agree = (nodes: Nodes, one: string, many: string): string => plural(new Set(nodes).size, one, many);

export const keyList = (keys: Keys): string => joinList([...new Set(keys)].toSorted());

/** ' x and y stay locked.', or nothing if there are no keys. */
export function stayLocked(keys: Keys): string {
  return keys.length === 0 ? '' : ` ${keyList(keys)} ${plural(new Set(keys).size, 'stays', 'stay')} locked.`;
}

/** 'c1’s transaction (x = 1, y = 2)', or 'c1’s transaction “get x; add y 1”'. */
export function withCommand(client: NodeId, command: string): string {
  const assignments = assignmentsIn(command);
  return `${client}’s transaction ${assignments === null ? `“${command}”` : `(${assignmentList(assignments)})`}`;
}

const valueOf = (key: string, value: string | null): string =>
  value === null ? `no value for ${key}` : `${key} = ${value}`;

const en = {
  names: { lockWait: 'Lock wait', lockTimeout: 'Lock timeout', vote: 'Vote', redirect: 'Redirect', reply: 'Reply' },
  coordinator: 'the coordinator',

  waitsForLocks: (nodes: Nodes, named: Named, keys: Keys, blockers: readonly Named[]) =>
    `At ${nodeList(nodes)}, ${the(named)} waits for the ${plural(new Set(keys).size, 'lock', 'locks')} on ${keyList(keys)}, behind ${joinList([...new Set(blockers.map(the))])}.`,
  givesUpLocks: (nodes: Nodes, named: Named, keys: Keys) =>
    `${does(nodes, 'has', 'have')} waited too long to lock ${keyList(keys)}, and ${agree(nodes, 'votes', 'vote')} no${mention('on', named)}.`,
  whyGivesUpLocks: 'Deadlocks are not detected. Instead, a transaction that waits too long for a lock is aborted.',
  votesNo(node: NodeId, named: Named, operation: string, found: string | null): string {
    const key = operation.split(' ')[1]!;
    const state = found === null ? `${key} has no value` : `${key} = ${found}`;
    return `${node} votes no${mention('on', named)}: “${operation}” fails, because ${state}.`;
  },
  redirects: (nodes: Nodes, client: NodeId, to: NodeId) =>
    `${does(nodes, 'redirects', 'redirect')} ${client} to ${to}.`,
  committed(client: NodeId, reads: Reads): string {
    const values = Object.entries(reads).map(([key, value]) => valueOf(key, value));
    return `${client} learns that its transaction committed${values.length === 0 ? '' : ` and read ${joinList(values.toSorted())}`}.`;
  },
  aborted: (client: NodeId) => `${client} learns that its transaction aborted.`,

  noCoordinator: (coordinator: NodeId) => `No new transaction can start without ${coordinator}.`,
  needsAll: (away: Nodes) => `A new transaction that needs a vote from ${nodeList(away, 'or')} cannot commit.`,
  canCommit: (coordinator: NodeId) => `${coordinator} can reach every participant, so new transactions can commit.`,
};

export type TransactionStoryStrings = typeof en;

export const transactionStoryStrings = defineStrings('transactionStory', en);
