/**
 * Which participants in doubt will learn the outcome of a transaction, and which cannot. Some are in neither group,
 * because it depends on timing. The outlook, the picture and the verdict all use these definitions.
 */
import type { Env, NodeId } from '#model/protocol.ts';
import { contactsOf, isLinkOpen, reaches, runningAmong } from '#model/reach.ts';
import type { World } from '#model/world.ts';
import { heldBy } from '#protocols/shared/transactions/node/locks.ts';
import type { TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { packetsAbout } from '#protocols/shared/transactions/verify/in-flight.ts';
import { isComplete, lookup } from '#protocols/two-phase/node/recent.ts';
import { ruleOn } from '#protocols/two-phase/node/rules.ts';
import { acceptorsIn, booleanSetting } from '#protocols/two-phase/node/settings.ts';
import type { Message, Nodes, Participation, ServerState } from '#protocols/two-phase/node/state.ts';

/** The server must not be down. */
export const stateOf = (world: World, node: NodeId): ServerState => world.nodes[node]!.state as ServerState;

export function canTalk(world: World, a: NodeId, b: NodeId): boolean {
  return a === b ? world.nodes[a]!.status === 'up' : reaches(world, a, b) && reaches(world, b, a);
}

/** Whether a message of one of the types is in flight to or from the node. A peer's “unknown” does not count. */
export function isOnItsWay(
  world: World,
  tid: TransactionId,
  types: readonly Message['type'][],
  end: 'from' | 'to',
  node: NodeId,
): boolean {
  return packetsAbout<Message>(world, tid).some(({ message, [end]: other }) => {
    if (other !== node) return false;
    return types.includes(message.type) && !(message.type === 'DECISION' && message.decision === 'unknown');
  });
}

/** The running servers that have voted yes and do not know the outcome. */
export function inDoubtAbout(world: World, env: Env, tid: TransactionId): Nodes {
  return runningAmong(world, env.servers).filter((node) => partOf(world, node, tid)?.phase === 'prepared');
}

export function keysLockedBy(world: World, nodes: Nodes, tid: TransactionId): readonly string[] {
  return nodes.flatMap((node) => heldBy(stateOf(world, node).locks, tid));
}

export function partOf(world: World, node: NodeId, tid: TransactionId): Participation | undefined {
  return stateOf(world, node).participating[tid];
}

function knowsOutcome(world: World, node: NodeId, tid: TransactionId): boolean {
  const finish = lookup(stateOf(world, node).finished, tid);
  return finish === 'commit' || finish === 'abort';
}

/** The participants in doubt that will learn the outcome if no message is lost. This does not cover Paxos Commit. */
export function unblockedIn(world: World, env: Env, tid: TransactionId): Nodes {
  const doubters = inDoubtAbout(world, env, tid);
  if (doubters.length === 0) return [];
  const part = partOf(world, doubters[0]!, tid)!;
  const isSource = (node: NodeId): boolean =>
    node === part.coordinator ||
    knowsOutcome(world, node, tid) ||
    isOnItsWay(world, tid, ['COMMIT', 'ABORT'], 'to', node);
  const found = new Set(runningAmong(world, env.servers).filter(isSource));
  const asked = serversToAsk(env, part);
  for (const from of found)
    if (asked.includes(from)) for (const to of doubters) if (canTalk(world, from, to)) found.add(to);
  return doubters.filter((node) => found.has(node));
}

/** The servers that a participant should ask for the outcome from now on. A read-only voter cannot know it (R* §3). */
function serversToAsk(env: Env, { coordinator, participants, readers, phase, asked }: Participation): Nodes {
  if (booleanSetting(env, 'paxosCommit')) return [...(asked === 0 ? [coordinator] : []), ...acceptorsIn(env)];
  if (!booleanSetting(env, 'cooperative') || phase !== 'prepared') return [coordinator];
  const hasReaders = booleanSetting(env, 'readOnlyVotes');
  return [coordinator, ...participants.filter((node) => !hasReaders || !readers.includes(node))];
}

interface Situation {
  readonly world: World;
  readonly env: Env;
  readonly tid: TransactionId;
  readonly coordinator: NodeId;
  readonly running: Nodes;
  /** The running participants that ask for the outcome, as they do even after a heuristic decision. */
  readonly waiting: Nodes;
}

/** The running participants in doubt that cannot learn the outcome until a fault is repaired. */
export function blockedIn(world: World, env: Env, tid: TransactionId): Nodes {
  const doubters = inDoubtAbout(world, env, tid);
  if (doubters.length === 0 || !ruleOn(env, 'no-unilateral-abort-after-yes')) return [];
  const { coordinator } = partOf(world, doubters[0]!, tid)!;
  const hasAcceptors = booleanSetting(env, 'paxosCommit');
  if (!hasAcceptors && doubters.every((node) => canTalk(world, node, coordinator))) return [];
  const running = runningAmong(world, env.servers);
  const waiting = running.filter((node) =>
    ['prepared', 'committed', 'aborted'].includes(partOf(world, node, tid)?.phase ?? ''),
  );
  const situation = { world, env, tid, coordinator, running, waiting };
  const announcing = running.filter((node) =>
    hasAcceptors ? mayConclude(situation, node) : stateOf(world, node).coordinating[tid] !== undefined,
  );
  const hopeful = new Set([...announcing, ...running.filter((node) => mayAnswer(situation, node))]);
  for (const from of hopeful)
    for (const to of waiting)
      if (isLinkOpen(world, from, to) && (announcing.includes(from) || mayAsk(situation, to, from))) hopeful.add(to);
  return doubters.filter((node) => !hopeful.has(node));
}

function mayAsk({ world, env, tid }: Situation, node: NodeId, other: NodeId): boolean {
  if (serversToAsk(env, partOf(world, node, tid)!).includes(other) && (node === other || reaches(world, node, other)))
    return true;
  return packetsAbout<Message>(world, tid).some(
    ({ from, to, message: { type } }) => from === node && to === other && ['INQUIRY', 'DECISION_REQ'].includes(type),
  );
}

function hasNotVoted({ world, tid, waiting }: Situation, node: NodeId): boolean {
  if (partOf(world, node, tid) !== undefined) return !waiting.includes(node);
  return isOnItsWay(world, tid, ['WORK', 'PREPARE'], 'to', node);
}

function remembersOutcome({ world, tid }: Situation, node: NodeId): boolean {
  return (
    knowsOutcome(world, node, tid) ||
    stateOf(world, node).log.some((record) => record.tid === tid && 'by' in record && record.by === 'coordinator')
  );
}

/** Whether a server may reply to an inquiry with the outcome, without asking another server. */
function mayAnswer(situation: Situation, node: NodeId): boolean {
  const { world, env, tid, coordinator } = situation;
  if (remembersOutcome(situation, node) || isOnItsWay(world, tid, ['COMMIT', 'ABORT', 'DECISION'], 'to', node))
    return true;
  // A participant that has not voted can still abort.
  if (hasNotVoted(situation, node)) return true;
  if (booleanSetting(env, 'paxosCommit')) return false;
  // So can one without a record, unless it may have voted read-only or forgotten the transaction.
  const { participating, finished } = stateOf(world, node);
  const isStranger = participating[tid] === undefined && !booleanSetting(env, 'readOnlyVotes') && isComplete(finished);
  return node === coordinator || isStranger;
}

/** Paxos Commit: whether a server may find out the outcome from the acceptors and send it to all participants. */
function mayConclude(situation: Situation, node: NodeId): boolean {
  const { world, env, tid, running, waiting } = situation;
  const { coordinating, takeovers } = stateOf(world, node);
  const isExpected = (types: readonly Message['type'][]): boolean =>
    running.some((other) => isOnItsWay(world, tid, types, 'to', other));
  const hasQuorum = 2 * contactsOf(world, node, acceptorsIn(env)).length > acceptorsIn(env).length;
  if (takeovers[tid] !== undefined && (hasQuorum || isExpected(['PHASE_2A', 'PHASE_2B']))) return true;
  if (coordinating[tid] !== undefined)
    return (
      hasQuorum ||
      coordinating[tid].phase !== 'voting' ||
      isExpected(['VOTE', 'PHASE_2B']) ||
      running.some((other) => hasNotVoted(situation, other))
    );
  if (!hasQuorum || remembersOutcome(situation, node)) return false;
  return (
    isOnItsWay(world, tid, ['INQUIRY'], 'to', node) ||
    waiting.some((other) => mayAsk(situation, other, node)) ||
    running.some((other) => hasNotVoted(situation, other))
  );
}
