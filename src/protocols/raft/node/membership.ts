/**
 * Membership changes (chapter 4): one server at a time, or several through a joint configuration. New servers catch up
 * before they vote. Only one change runs at a time, and only after the leader has committed an entry from its own term.
 */
import type { NodeId } from '#model/protocol.ts';
import type { AdminCommand } from '#protocols/shared/client/node/members.ts';
import { finishAdmin } from './admin.ts';
import { isVoter, membersOf, sameNodes } from './configuration.ts';
import { lacks } from './corrections.ts';
import { becomeFollower } from './election.ts';
import { updatePeers, propose } from './leader.ts';
import { entryAt, lastIndex } from './log.ts';
import { sendEntries } from './replication.ts';
import { ruleOn } from './rules.ts';
import type { ServerTurn } from './server-turn.ts';
import type { RequestId, MembershipChange, Configuration, ServerState } from './state.ts';

type MembershipCommand = Exclude<AdminCommand, { readonly op: 'transfer' }>;

/** §4.2.1: the maximum number of catch-up rounds, and also the maximum number of election timeouts per round. */
const ROUNDS = 10;

/** §3.10: another entry could make the target of a transfer lose its election. */
export function mayChangeMembers({ env, leading }: ServerState): boolean {
  return leading!.transfer === null || lacks(env, 'hold-changes-during-transfer');
}

export function changeMembership(turn: ServerTurn, asked: RequestId, command: MembershipCommand): void {
  const { config, env, leading } = turn.state;
  const { client, seq } = asked;
  if (leading!.change?.client === client && leading!.change.seq === seq) return;
  const target = targetOf(config, command);
  const why = objection(env.servers, target);
  if (why !== null) {
    turn.note('config-refused', { client, why });
    // A server that does not exist never will, so a copy of that request is harmless.
    return why === 'unknown-server' ? turn.answer(asked, { status: 'refused', why }) : finishAdmin(turn, asked, why);
  }
  if (mustWait(turn, client)) return turn.answer(asked, { status: 'busy' });
  if (isSame(target, config)) return finishAdmin(turn, asked, null);
  const catchUp = target.voters.filter((id) => !isVoter(config, id) && id !== env.self);
  if (catchUp.length === 0) return propose(turn, { kind: 'config', config: target, client, seq });
  ensureNewEntry(turn, catchUp);
  beginRound(turn, { target, catchUp, round: 1, goal: lastIndex(turn.state.log), ticks: 0, client, seq });
  updatePeers(turn);
  for (const id of catchUp) sendEntries(turn, id, true);
}

/** A learner that has the whole log may have failed since, so it gets a no-op to acknowledge before it is promoted. */
function ensureNewEntry(turn: ServerTurn, catchUp: readonly NodeId[]): void {
  const { env, leading, log } = turn.state;
  if (lacks(env, 'require-fresh-acknowledgement')) return;
  if (catchUp.some((id) => leading!.peers[id]?.matchIndex === lastIndex(log))) propose(turn, { kind: 'no-op' });
}

/** The entry to append first: the new configuration, or the joint one that leads to it (§4.3). */
function targetOf({ voters, learners }: Configuration, command: MembershipCommand): Configuration {
  if (command.op === 'members') {
    const { nodes } = command;
    return { voters: nodes, old: sameNodes(nodes, voters) ? null : voters, learners: without(learners, nodes) };
  }
  const { op, node } = command;
  const others = { voters: without(voters, [node]), old: null, learners: without(learners, [node]) };
  if (op === 'add') return { ...others, voters: [...others.voters, node] };
  return op === 'learner' ? { ...others, learners: [...others.learners, node] } : others;
}

function objection(servers: readonly NodeId[], target: Configuration): string | null {
  if (target.voters.length === 0) return 'no-voter-left';
  return membersOf(target).every((id) => servers.includes(id)) ? null : 'unknown-server';
}

/**
 * §4.1: a change must wait for the previous one, and for an entry from the leader's own term to be committed (the 2015
 * bug).
 */
function mustWait(turn: ServerTurn, client: NodeId): boolean {
  const { env, config, configIndex: pendingIndex, commitIndex, leading } = turn.state;
  const { change, termStart } = leading!;
  const pending = pendingIndex > commitIndex || config.old !== null;
  if (change !== null || (pending && ruleOn(env, 'one-config-at-a-time'))) {
    turn.note('config-waits-pending', { client, pendingIndex, commitIndex });
    return true;
  }
  if (commitIndex >= termStart || !ruleOn(env, 'config-after-own-commit')) return false;
  turn.note('config-waits-own-term', { client, termStart, commitIndex });
  return true;
}

function beginRound(turn: ServerTurn, change: MembershipChange): void {
  turn.lead({ change });
  turn.note('catch-up-round', { nodes: change.catchUp, round: change.round, goal: change.goal });
}

/** §4.2.1: runs catch-up rounds until one finishes quickly, then starts the change itself. */
export function progressChange(turn: ServerTurn): void {
  const { change, peers } = turn.state.leading!;
  if (change === null || !mayChangeMembers(turn.state)) return;
  if (!change.catchUp.every((id) => (peers[id]?.matchIndex ?? 0) >= change.goal)) return;
  const goal = lastIndex(turn.state.log);
  const { target, client, seq, round, ticks } = change;
  if (ticks === 0 || change.goal >= goal) {
    turn.lead({ change: null });
    propose(turn, { kind: 'config', config: target, client, seq });
  } else if (round >= ROUNDS) giveUpChange(turn, change);
  else beginRound(turn, { ...change, round: round + 1, goal, ticks: 0 });
}

/** Called after each election timeout during a catch-up round. */
export function onChangeTimeout(turn: ServerTurn): void {
  const change = turn.state.leading?.change ?? null;
  if (change === null) return;
  if (change.ticks + 1 >= ROUNDS) giveUpChange(turn, change);
  else turn.lead({ change: { ...change, ticks: change.ticks + 1 } });
}

function giveUpChange(turn: ServerTurn, change: MembershipChange): void {
  const { catchUp: nodes, round, goal } = change;
  turn.note('catch-up-failed', { nodes, round, goal });
  turn.lead({ change: null });
  updatePeers(turn);
  finishAdmin(turn, change, 'too-slow');
}

/** §4.3: once the joint configuration is committed, the new one follows. */
export function leaveJoint(turn: ServerTurn): void {
  const { config, configIndex, commitIndex, leading, log } = turn.state;
  if (config.old === null || configIndex > commitIndex || commitIndex < leading!.termStart) return;
  const joint = entryAt(log, configIndex);
  const { client, seq } = joint?.kind === 'config' ? joint : { client: null, seq: 0 };
  propose(turn, { kind: 'config', config: { ...config, old: null }, client, seq });
}

/** §4.2.2: a removed leader keeps managing the cluster until its own removal is committed. */
export function stepDownIfRemoved(turn: ServerTurn): void {
  const { config, configIndex: index, commitIndex, currentTerm: term, env }: ServerState = turn.state;
  if (config.old !== null || index > commitIndex || isVoter(config, env.self)) return;
  turn.note('steps-down-removed', { term, index });
  becomeFollower(turn);
}

function isSame(a: Configuration, b: Configuration): boolean {
  return a.old === null && b.old === null && sameNodes(a.voters, b.voters) && sameNodes(a.learners, b.learners);
}

function without(nodes: readonly NodeId[], some: readonly NodeId[]): readonly NodeId[] {
  return nodes.filter((id) => !some.includes(id));
}
