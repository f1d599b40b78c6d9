/**
 * Handles calls on the master. Each session has one call at a time, which blocks until its lock is free or the caches
 * are invalidated.
 */
import type { NodeId, Plain } from '#model/protocol.ts';
import { conflict } from '#protocols/shared/locks/node/commands.ts';
import { admits, FREE, holderIn, wasExecuted, type LoggedCall } from './database.ts';
import { notify, subscribers } from './events.ts';
import { instanceCreatedBy, metadataOf, NO_FILE, refusalOf, rightsOf } from './files.ts';
import { closeHandle, isUnused, keepHandle, recreateHandle } from './handles.ts';
import { acquires, modifies } from './messages.ts';
import type { Acquisition, Answer, Call, CallOf, Modification, Refusal } from './messages.ts';
import { ruleOn, type NoteParams } from './notes.ts';
import { invalidate, livingSession, propose, updateSession } from './sessions.ts';
import type { MasterTurn, OpenCall } from './state.ts';
import type { Lock, Metadata } from './tables.ts';

const openCallOf = ({ local }: MasterTurn, { session }: Call) =>
  local.calls.find(({ call }) => call.session === session);
const askerOf = ({ local }: MasterTurn, { session, file }: Call) => ({ client: local.sessions[session]!.client, file });
const replyTo = ({ local }: MasterTurn, { session, seq, file }: Call) => ({ epoch: local.epoch!, session, seq, file });

/** The master detects repeated or late calls from its in-memory state. A new master relies on the epoch instead. */
export function onCall(turn: MasterTurn, client: NodeId, call: Call): void {
  if (livingSession(turn, client, call.session) === null) return;
  const known = openCallOf(turn, call);
  if (known === undefined || known.call.seq < call.seq) {
    const others = turn.local.calls.filter((one) => one !== known);
    turn.update({ calls: [...others, { call, stage: 'new', answer: null }] });
    if (call.handle !== undefined) recreateHandle(turn, call.session, call.handle);
  } else if (known.call.seq > call.seq) turn.note('old-call', { client });
  else if (known.answer !== null) turn.send(client, known.answer);
}

function advance(turn: MasterTurn, call: Call, stage: OpenCall['stage'], answer: Answer | null): void {
  const known = openCallOf(turn, call);
  if (known?.call.seq !== call.seq) return;
  turn.update({ calls: turn.local.calls.map((one) => (one === known ? { call, stage, answer } : one)) });
  if (answer !== null) turn.send(askerOf(turn, call).client, answer);
}

/** Blocks the call. Returns false if it was already blocked. */
function block(turn: MasterTurn, call: Call): boolean {
  if (openCallOf(turn, call)!.stage === 'blocked') return false;
  advance(turn, call, 'blocked', { type: 'Blocked', ...replyTo(turn, call) });
  return true;
}

function blockFor(turn: MasterTurn, call: Call, why: NoteParams['call-blocked']['why']): void {
  if (block(turn, call)) turn.note('call-blocked', { ...askerOf(turn, call), why });
}

function refuse(turn: MasterTurn, call: Call, why: Refusal): void {
  turn.note('call-refused', { ...askerOf(turn, call), why, handle: call.handle !== undefined });
  advance(turn, call, 'answered', { type: 'Refused', ...replyTo(turn, call), why });
}

function submit(turn: MasterTurn, call: LoggedCall): void {
  advance(turn, call, 'proposed', null);
  propose(turn, { op: 'call', call });
}

export function serveCalls(turn: MasterTurn): void {
  for (const { call, stage } of turn.local.calls) {
    if (stage === 'proposed' || stage === 'answered' || turn.local.sessions[call.session]!.lease === 'ending') continue;
    if (turn.local.failingOver) blockFor(turn, call, 'fail-over');
    else serveCall(turn, call);
  }
}

/** A call that a former master already executed is acknowledged, whatever has happened to the file since. */
function serveCall(turn: MasterTurn, call: Call): void {
  const { machine } = turn;
  const { client } = askerOf(turn, call);
  if (acquires(call) && holderIn(machine.locks[call.file] ?? FREE, call.session) !== undefined)
    return grant(turn, call);
  const refusal = wasExecuted(machine, call) ? null : refusalOf(machine, client, call);
  if (refusal !== null) refuse(turn, call, refusal);
  else if (acquires(call)) acquire(turn, call);
  else if (modifies(call)) modify(turn, call);
  else if (call.type === 'GetContents') read(turn, call);
  else if (call.type === 'Open') open(turn, call);
  else if (call.type === 'Close') close(turn, call);
  else if (call.type === 'CheckSequencer') advance(turn, call, 'answered', checkSequencer(turn, client, call));
  else submit(turn, call);
}

/** Only one request per lock is proposed at a time, because a second one would usually find the lock taken. */
function acquire(turn: MasterTurn, call: Acquisition): void {
  const lock = turn.machine.locks[call.file] ?? FREE;
  const isAhead = ({ call: other, stage }: OpenCall) =>
    stage === 'proposed' && acquires(other) && other.file === call.file;
  if (!admits(lock, call.mode)) {
    (call.type === 'TryAcquire' ? refuse : blockFor)(turn, call, lock.closed === null ? 'held' : 'lock-delay');
    if (conflict(lock.mode, call.mode)) tellHolders(turn, call, lock);
  } else if (!turn.local.calls.some(isAhead)) submit(turn, call);
}

/** Notifies each holder of a conflicting request, once. */
function tellHolders(turn: MasterTurn, call: Acquisition, lock: Lock): void {
  const known = openCallOf(turn, call)!;
  const { told = [] } = known;
  const holders = subscribers(turn, call.file, metadataOf(turn.machine, call.file)?.instance).filter(
    (id) => holderIn(lock, id) !== undefined && !told.includes(id),
  );
  if (holders.length === 0) return;
  notify(turn, holders, 'conflicting-request', call.file);
  turn.update({
    calls: turn.local.calls.map((one) => (one === known ? { ...one, told: [...told, ...holders] } : one)),
  });
}

/** The lock may have been taken or entered its lock-delay since the call was proposed. */
function grant(turn: MasterTurn, call: Acquisition): void {
  const lock = turn.machine.locks[call.file] ?? FREE;
  const holder = holderIn(lock, call.session);
  if (holder === undefined) return advance(turn, call, 'new', null);
  const { generation, after, mode } = lock;
  turn.note('lock-granted', { ...askerOf(turn, call), generation, shared: mode === 'shared' });
  advance(turn, call, 'answered', { type: 'Acquired', ...replyTo(turn, call), grant: holder.grant, generation, after });
}

/**
 * §2.7: a read never waits for a write. The file cannot be cached while a write is pending, so one round of
 * invalidations is enough.
 */
function read(turn: MasterTurn, call: CallOf<'GetContents'>): void {
  const { session, file } = call;
  const { calls, writing, sessions } = turn.local;
  const changes = ({ call: other, stage }: OpenCall) => modifies(other) && other.file === file && stage !== 'answered';
  const cachable = !writing.includes(file) && !calls.some(changes) && !isUnused(turn, file);
  const { cached, eventCount: events } = sessions[session]!;
  const found = turn.machine.files[file] ?? NO_FILE;
  if (cachable && !cached.includes(file)) updateSession(turn, session, { cached: [...cached, file] });
  turn.note('file-read', { ...askerOf(turn, call), contents: found.contents, cachable });
  advance(turn, call, 'answered', { type: 'Contents', ...replyTo(turn, call), ...found, cachable, events });
}

/** §2.7: a modification waits until each session that may have cached the file has acknowledged its invalidation, or has ended. */
function modify(turn: MasterTurn, call: Modification): void {
  const caches = invalidate(turn, call.file, call.session);
  if (caches.length === 0 || !ruleOn(turn.env, 'invalidate-before-write')) {
    turn.update({ writing: [...turn.local.writing, call.file] });
    submit(turn, call);
  } else if (block(turn, call)) turn.note('write-waits', { ...askerOf(turn, call), caches });
}

/** An Open goes through the log only if it creates the file, has created it, or follows a pending change to it. */
function open(turn: MasterTurn, call: CallOf<'Open'>): void {
  const found = metadataOf(turn.machine, call.file);
  const isRepeated = instanceCreatedBy(turn.machine, call) !== undefined;
  if (found === null || isRepeated || turn.local.writing.includes(call.file)) submit(turn, call);
  else giveHandle(turn, call, found, false);
}

function giveHandle(turn: MasterTurn, call: CallOf<'Open'>, found: Metadata, created: boolean): void {
  const { client, file } = askerOf(turn, call);
  const { instance, ephemeral } = found;
  const { seq: number, events } = call;
  const rights = rightsOf(found, client);
  const handle = { file, instance, ephemeral, rights, number, epoch: turn.local.epoch!, events };
  keepHandle(turn, call.session, handle);
  turn.note('handle-opened', { client, file, created, ephemeral, rights, events });
  advance(turn, call, 'answered', { type: 'Opened', ...replyTo(turn, call), handle });
}

function close(turn: MasterTurn, call: CallOf<'Close'>): void {
  closeHandle(turn, call.session, call.handle!);
  advance(turn, call, 'answered', { type: 'Done', ...replyTo(turn, call) });
}

/** §2.4: a sequencer is valid while the lock is held in that mode and generation. */
export function checkSequencer(turn: MasterTurn, client: NodeId, call: CallOf<'CheckSequencer'>): Answer {
  const { file, mode, generation } = call;
  const lock = turn.machine.locks[file] ?? FREE;
  const valid = lock.holders.length > 0 && lock.mode === mode && lock.generation === generation;
  turn.note('sequencer-checked', { client, file, generation, shared: mode === 'shared', valid });
  return { type: 'Checked', ...replyTo(turn, call), valid };
}

/** `changed` is true if the call ended a grant or created the file. */
export function onCallApplied(turn: MasterTurn, call: LoggedCall, result: Plain, changed: boolean): void {
  const { writing, sessions } = turn.local;
  if (modifies(call)) turn.update({ writing: writing.toSpliced(writing.indexOf(call.file), 1) });
  if (!(call.session in sessions)) return;
  if (acquires(call)) return grant(turn, call);
  if (typeof result === 'string') return refuse(turn, call, result as Refusal);
  if (call.type === 'Open') return giveHandle(turn, call, result as Metadata, changed);
  const asker = askerOf(turn, call);
  if (call.type === 'Release') turn.note('lock-released', { ...asker, held: changed });
  else if (typeof result === 'number') {
    if (call.type === 'SetContents')
      turn.note('file-written', { ...asker, contents: call.contents, generation: result });
    else if (call.type === 'Delete') turn.note('file-deleted', asker);
    else turn.note('acl-changed', { ...asker, right: call.right, clients: call.clients });
  }
  advance(turn, call, 'answered', { type: 'Done', ...replyTo(turn, call) });
}
