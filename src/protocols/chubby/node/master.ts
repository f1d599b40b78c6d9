/**
 * A replica in a cell. The Multi-Paxos leader becomes the master through a fail-over (§2.9), and serves clients while
 * its master lease is valid (§2.2).
 */
import type { NodeId } from '#model/protocol.ts';
import type { Applied } from '#protocols/shared/kit/node/group.ts';
import type { OperatorCommand } from '#protocols/shared/locks/node/commands.ts';
import type { ReplicaRules } from '#protocols/shared/locks/node/replicated.ts';
import { checkSequencer, onCall, onCallApplied, serveCalls } from './calls.ts';
import { lacks } from './corrections.ts';
import type { Command, DatabaseEvent } from './database.ts';
import { announce } from './events.ts';
import { deleteUnused, inheritEphemerals, recreateHandle } from './handles.ts';
import { cancelDelays, delayLocks, endDelay, startDelays } from './lock-delays.ts';
import { defer, isAlone, mayAnswer } from './master-lease.ts';
import { SESSIONLESS, type Call, type KeepAlive, type Message } from './messages.ts';
import { ruleOn } from './notes.ts';
import * as sessions from './sessions.ts';
import { numberSetting, longestLease, MARGIN } from './settings.ts';
import { MASTER_TIMERS, NOT_MASTER, type MasterState, type MasterTurn } from './state.ts';

export const master: ReplicaRules<MasterState, Message, DatabaseEvent, MasterTurn> = {
  timers: [...MASTER_TIMERS, 'backlog'],
  initial: () => NOT_MASTER,
  message(turn, client, message) {
    if (!mayAnswer(turn)) return defer(turn, client, message);
    onMessage(turn, client, message);
    serve(turn);
  },
  overheard(turn) {
    if (turn.local.lapsed && mayAnswer(turn)) serve(turn);
  },
  // A lone replica renews its lease as soon as its heartbeat timer fires, which would hide a pause.
  aroundLogTimer(turn) {
    if (!isAlone(turn) || lacks(turn.env, 'lone-master-notices-pause')) return;
    const { lapsed } = turn.local;
    if (mayAnswer(turn) && lapsed) serve(turn);
  },
  timer: onTimer,
  operator: onOperator,
  applied(turn, entry) {
    const command = entry.command as Command;
    const { role, epoch } = turn.status;
    if (role !== 'leader' || command.epoch !== epoch) return;
    onApplied(turn, command, entry);
    if (mayAnswer(turn)) serve(turn);
  },
  changed(turn, before) {
    const { role, epoch, ready } = turn.status;
    if (turn.local.epoch !== null && (role !== 'leader' || epoch !== turn.local.epoch)) cease(turn);
    if (ready && (!before.ready || before.epoch !== epoch)) sessions.propose(turn, { op: 'epoch' });
  },
};

function onMessage(turn: MasterTurn, client: NodeId, message: Message): void {
  if (message.type === 'FindMaster') turn.send(client, { type: 'Master', epoch: turn.local.epoch! });
  else if (message.type === 'CheckSequencer' && message.session === SESSIONLESS.session)
    turn.send(client, checkSequencer(turn, client, message));
  else onRequest(turn, client, message as KeepAlive | Call);
}

/** A packet addressed to a former master is refused, even if that master was this same replica. */
function onRequest(turn: MasterTurn, client: NodeId, request: KeepAlive | Call): void {
  const epoch = turn.local.epoch!;
  if (request.epoch !== epoch && ruleOn(turn.env, 'epoch')) {
    turn.note('other-epoch', { client, older: request.epoch < epoch });
    turn.send(client, { type: 'Master', epoch });
  } else if (request.type === 'KeepAlive') onKeepAlive(turn, client, request);
  else onCall(turn, client, request);
}

function onKeepAlive(turn: MasterTurn, client: NodeId, keepAlive: KeepAlive): void {
  const { session, handles = [] } = keepAlive;
  if (session !== null && session in turn.local.sessions)
    for (const handle of handles) recreateHandle(turn, session, handle);
  sessions.onKeepAlive(turn, client, keepAlive);
}

function serve(turn: MasterTurn): void {
  const { deferred } = turn.local;
  if (deferred.length > 0) turn.update({ deferred: [] });
  for (const { client, message } of deferred) onMessage(turn, client, message);
  const { failingOver, sessions: all } = turn.local;
  if (failingOver && Object.values(all).every(({ events }) => events.length === 0)) {
    turn.update({ failingOver: false });
    turn.note('fail-over-complete', {});
  }
  serveCalls(turn);
  deleteUnused(turn);
  sessions.answerKeepAlives(turn);
  sessions.endOverdueSessions(turn);
}

function onTimer(turn: MasterTurn, kind: string, about: string): void {
  if (kind === 'lock-delay') return endDelay(turn, about);
  if (kind === 'session') sessions.updateSession(turn, about, { overdue: true });
  const { lapsed } = turn.local;
  const answers = mayAnswer(turn);
  if (kind === 'refresh') {
    turn.note('refresh-time-over', {});
    turn.update({ inherited: [] });
  } else if (kind === 'backlog') startDelays(turn);
  else if (kind === 'reply') sessions.updateSession(turn, about, { lease: 'due' });
  else if (!answers) turn.setTimer(`session:${about}`, longestLease(turn.env));
  else if (!lapsed) sessions.endSession(turn, about, 'expired');
  if (answers) serve(turn);
}

function onOperator(turn: MasterTurn, command: OperatorCommand): void {
  if (command.op === 'promote') return turn.note('nothing-to-promote', {});
  if (!mayAnswer(turn)) return turn.note('operator-needs-leader', { leader: turn.status.leader });
  const { client } = command;
  const own = Object.entries(turn.local.sessions).filter(([, one]) => one.client === client && one.lease !== 'ending');
  if (own.length === 0) turn.note('no-session-to-end', { client });
  for (const [id] of own) sessions.endSession(turn, id, 'operator');
}

function onApplied(turn: MasterTurn, command: Command, entry: Applied<DatabaseEvent>): void {
  const { index, result, events } = entry;
  if (command.op === 'epoch') failOver(turn, command.epoch);
  else if (command.op === 'call') onCallApplied(turn, command.call, result, events.length > 0);
  else if (command.op === 'discard') {
    const { file } = command;
    turn.update({ writing: turn.local.writing.toSpliced(turn.local.writing.indexOf(file), 1) });
    if (events.length > 0) turn.note('ephemeral-deleted', { file });
  } else if (command.op === 'end') {
    sessions.forgetSession(turn, command.session);
    const freed = events.flatMap((event) => (event.type === 'ended' ? [event.lock] : []));
    delayLocks(turn, freed, index);
  } else if (command.op === 'open' && typeof result === 'string') {
    const { client, keepAlive } = command;
    turn.note('session-created', { client, session: result });
    sessions.adoptSession(turn, result, client, sessions.usualLease(turn));
    sessions.onKeepAlive(turn, client, { ...keepAlive, session: result });
  }
  announce(turn, events);
}

/**
 * The new master knows nothing about leases or caches, so it assumes the worst. Each session gets the longest possible
 * lease, and must acknowledge the fail-over event or expire before any call is served.
 */
function failOver(turn: MasterTurn, epoch: number): void {
  const { env, machine } = turn;
  const known = Object.entries(machine.sessions);
  const waits = ruleOn(env, 'conservative-fail-over');
  const lease = waits ? longestLease(env) : Math.round(numberSetting(env, 'sessionLease') * MARGIN);
  turn.note('becomes-master', { sessions: known.length, lease, waits });
  turn.update({ epoch, failingOver: waits && known.length > 0 });
  for (const [id, { client }] of known) {
    sessions.adoptSession(turn, id, client, lease);
    if (waits) sessions.addEvent(turn, id, null);
  }
  delayLocks(turn, Object.keys(machine.locks));
  inheritEphemerals(turn);
}

function cease(turn: MasterTurn): void {
  turn.note('ceases-as-master', {});
  for (const id of Object.keys(turn.local.sessions)) sessions.forgetSession(turn, id);
  cancelDelays(turn);
  if (turn.local.inherited.length > 0) turn.cancelTimer('refresh');
  turn.update(NOT_MASTER);
}
