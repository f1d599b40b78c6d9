/** The database of sessions, locks and files that a cell replicates with Multi-Paxos (§2.2 to §2.4). */
import type { Application, Transition } from '#model/application.ts';
import type { Env, NodeId, Plain } from '#model/protocol.ts';
import type { Ending, LockChange } from '#protocols/shared/locks/node/claims.ts';
import { conflict, type Mode } from '#protocols/shared/locks/node/commands.ts';
import type { Log } from '#protocols/shared/locks/node/replicated.ts';
import { multiPaxosGroup } from '#protocols/multi-paxos/node/group.ts';
import { lacks } from './corrections.ts';
import {
  create,
  createIfAbsent,
  isLocked,
  instanceCreatedBy,
  metadataOf,
  NO_FILE,
  PLAIN_FILE,
  refusalOf,
  remove,
  setAcl,
} from './files.ts';
import type { Changed, FileChange } from './files.ts';
import { acquires, modifies } from './messages.ts';
import type { Acquisition, Call, CallOf, KeepAlive, Modification, SessionId } from './messages.ts';
import { ruleOn } from './notes.ts';
import { lockDelayOf } from './settings.ts';
import type { Database, Holder, Lock } from './tables.ts';

export const EMPTY_DATABASE: Database = { epoch: 0, sessions: {}, locks: {}, files: {} };
export const FREE: Lock = { mode: 'exclusive', holders: [], generation: 0, closed: null, after: null };

export type Change =
  | { readonly op: 'epoch' }
  | { readonly op: 'open'; readonly client: NodeId; readonly keepAlive: KeepAlive }
  | { readonly op: 'end'; readonly session: SessionId; readonly why: 'expired' | 'operator' }
  | { readonly op: 'reopen'; readonly file: string; readonly closed: number }
  | { readonly op: 'discard'; readonly file: string; readonly instance: number }
  | { readonly op: 'call'; readonly call: LoggedCall };

export type LoggedCall = Acquisition | Modification | CallOf<'Release' | 'Open'>;

export type DatabaseEvent =
  | LockChange
  | FileChange
  | { readonly type: 'locked'; readonly file: string; readonly instance: number; readonly session: SessionId };

/** A change, tagged with the epoch of the master that proposed it. */
export type Command = Change & { readonly epoch: number };

type Result = Transition<Database, DatabaseEvent>;

const only = (state: Database, result: Plain = null): Result => ({ state, result, events: [] });

const application: Application<Database, DatabaseEvent> = {
  initial: () => EMPTY_DATABASE,
  apply: (state, command, index, env) => apply(state, command as Command, index, env),
  text: commandText,
};

export const cell = multiPaxosGroup(application, ['lease-holds-promises']) as Log<Database, DatabaseEvent>;

function apply(state: Database, command: Command, index: number, env: Env): Result {
  // Paxos may still choose a former master's proposal, which was made without knowing the current leases and caches.
  if (command.epoch < state.epoch) return only(state);
  switch (command.op) {
    case 'epoch':
      return only({ ...state, epoch: command.epoch });
    case 'open': {
      const [{ client }, { key }, id] = [command, command.keepAlive, `s${index}`];
      if (sessionNamed(state, client, key) !== null) return only(state);
      return only({ ...state, sessions: { ...state.sessions, [id]: { client, key, written: 0 } } }, id);
    }
    case 'end':
      return endSession(state, command.session, command.why, index, env);
    case 'reopen': {
      const lock = state.locks[command.file]!;
      return only(lock.closed === command.closed ? withLock(state, command.file, { ...lock, closed: null }) : state);
    }
    case 'discard': {
      const { file, instance } = command;
      const goes = metadataOf(state, file)?.instance === instance && !isLocked(state, file);
      return goes ? { ...remove(forgetCreation(state, instance), file), result: null } : only(state);
    }
    case 'call': {
      const { call } = command;
      const client = state.sessions[call.session]?.client;
      if (client === undefined || wasExecuted(state, call)) return only(state);
      // The file may have been deleted, or its ACL changed, since the call was proposed.
      const refusal = refusalOf(state, client, call);
      if (refusal !== null) return only(state, refusal);
      if (acquires(call)) return acquire(state, call, index);
      if (modifies(call)) return modify(state, call, index);
      return call.type === 'Release' ? release(state, call) : open(state, call, index, env);
    }
  }
}

export function sessionNamed({ sessions }: Database, client: NodeId, key: string): SessionId | null {
  return Object.keys(sessions).find((id) => sessions[id]!.client === client && sessions[id]!.key === key) ?? null;
}

const withLock = (state: Database, file: string, lock: Lock) => ({ ...state, locks: { ...state.locks, [file]: lock } });

export const holderIn = ({ holders }: Lock, session: SessionId) => holders.find((one) => one.session === session);

export function admits(lock: Lock, mode: Mode): boolean {
  return lock.closed === null && (lock.holders.length === 0 || !conflict(lock.mode, mode));
}

/** §2.3: the generation increases when a lock goes from free to held. */
function acquire(before: Database, { session, file, mode, attempt, lockDelay }: Acquisition, index: number): Result {
  const lock = before.locks[file] ?? FREE;
  if (holderIn(lock, session) !== undefined || !admits(lock, mode)) return only(before);
  const { state, events } = createIfAbsent(before, file, index);
  const { instance } = metadataOf(state, file) ?? PLAIN_FILE;
  const generation = lock.generation + Number(lock.holders.length === 0);
  const holder = {
    session,
    client: state.sessions[session]!.client,
    attempt,
    grant: `${attempt}/${generation}`,
    ...(lockDelay !== undefined && { lockDelay }),
  };
  return {
    ...only(withLock(state, file, { ...lock, mode, generation, holders: [...lock.holders, holder] })),
    events: [
      ...events,
      { type: 'granted', lock: file, id: holder.grant, client: holder.client, mode, token: generation },
      { type: 'locked', file, instance, session },
    ],
  };
}

/** Releases whatever the session holds on the file. `attempt` only tells the observer which request released it. */
function release(state: Database, { session, file, attempt }: CallOf<'Release'>): Result {
  const holder = holderIn(state.locks[file] ?? FREE, session);
  if (holder === undefined) return only(state);
  return endGrant(only(state), file, holder, holder.attempt === attempt ? 'released' : 'removed');
}

function endSession(state: Database, session: SessionId, why: Ending, index: number, env: Env): Result {
  const { [session]: _, ...sessions } = state.sessions;
  return Object.entries(state.locks).reduce(
    (result, [file, lock]) => {
      const holder = holderIn(lock, session);
      if (holder === undefined) return result;
      const closed = withLock(result.state, file, withDelay(lock, holder, index, env));
      return endGrant({ ...result, state: closed }, file, holder, why);
    },
    only({ ...state, sessions }),
  );
}

/**
 * §2.4: a lock whose holder has failed stays unavailable for a while. If several readers fail, the longest delay
 * applies.
 */
function withDelay(lock: Lock, { lockDelay }: Holder, index: number, env: Env): Lock {
  const own = lockDelayOf(env, lockDelay);
  if (own === 0 || !ruleOn(env, 'lock-delay')) return lock;
  const { delay: earlier, ...rest } = lock;
  const delay = lock.closed === null ? own : Math.max(own, lockDelayOf(env, earlier));
  return { ...rest, closed: index, ...(delay < lockDelayOf(env) && { delay }) };
}

function endGrant({ state, events }: Result, file: string, holder: Holder, why: Ending): Result {
  const lock = state.locks[file]!;
  const holders = lock.holders.filter((one) => one !== holder);
  const by = why === 'removed' && { by: holder.client };
  return {
    ...only(withLock(state, file, { ...lock, holders, after: holder.grant })),
    events: [...events, { type: 'ended', lock: file, id: holder.grant, why, ...by }],
  };
}

/** An Open creates the file if it does not exist, and returns its metadata. */
function open(state: Database, call: CallOf<'Open'>, index: number, env: Env): Result {
  const { session, seq, file, ephemeral } = call;
  const instance = instanceCreatedBy(state, call);
  if (instance !== undefined) return only(state, { ...PLAIN_FILE, instance, ephemeral });
  const found = metadataOf(state, file);
  if (found !== null) return only(state, found);
  const sessions = { ...state.sessions, [session]: { ...state.sessions[session]!, created: { seq, instance: index } } };
  const opened = create(lacks(env, 'open-creates-once') ? state : { ...state, sessions }, file, index, ephemeral);
  return { ...opened, result: metadataOf(opened.state, file) };
}

/** An ephemeral file may be discarded before its creator has received the handle. That Open must create it again. */
function forgetCreation(state: Database, instance: number): Database {
  const id = Object.keys(state.sessions).find((one) => state.sessions[one]!.created?.instance === instance);
  if (id === undefined) return state;
  const { created: _, ...session } = state.sessions[id]!;
  return { ...state, sessions: { ...state.sessions, [id]: session } };
}

/** A new master must not execute a modification again. */
export const wasExecuted = ({ sessions }: Database, call: Call) =>
  modifies(call) && call.seq <= (sessions[call.session]?.written ?? 0);

/** Applies a modification and returns the content generation. */
function modify(before: Database, call: Modification, index: number): Result {
  const { session, seq, file } = call;
  const state = {
    ...before,
    sessions: { ...before.sessions, [session]: { ...before.sessions[session]!, written: seq } },
  };
  const changed =
    call.type === 'SetContents'
      ? write(state, call, index)
      : call.type === 'Delete'
        ? remove(state, file)
        : setAcl(state, call);
  return { ...changed, result: (changed.state.files[file] ?? NO_FILE).generation };
}

function write(before: Database, { file, contents }: CallOf<'SetContents'>, index: number): Changed {
  const { state, events } = createIfAbsent(before, file, index);
  const generation = (state.files[file] ?? NO_FILE).generation + 1;
  const { instance } = metadataOf(state, file) ?? PLAIN_FILE;
  return {
    state: { ...state, files: { ...state.files, [file]: { contents, generation } } },
    events: events.length > 0 ? events : [{ type: 'file', change: 'written', file, instance }],
  };
}

export function commandText(plain: Plain): string {
  const command = plain as Command;
  if (command.op === 'epoch') return 'epoch';
  if (command.op === 'open') return `open ${command.client}`;
  if (command.op !== 'call') return `${command.op} ${command.op === 'end' ? command.session : command.file}`;
  const { call } = command;
  if (call.type === 'SetContents') return `set ${call.file} ${call.contents}`;
  if (call.type === 'SetACL') return `acl ${call.file} ${call.right}`;
  if (call.type === 'Open' || call.type === 'Delete') return `${call.type.toLowerCase()} ${call.file}`;
  return `${call.type === 'Release' ? 'unlock' : call.mode === 'shared' ? 'rlock' : 'lock'} ${call.file} ${call.session}`;
}
