/** Consul's state machine, which stores sessions and the keys that they can hold. */
import type { Application, Transition } from '#model/application.ts';
import type { Env, NodeId, Plain } from '#model/protocol.ts';
import {
  omit,
  onRaft,
  sessionsIn,
  type EntryEvent,
  type SessionEnd,
  sessionOpenedBy,
} from '#protocols/shared/locks/node/raft-leader.ts';
import { lacks } from './corrections.ts';
import { ruleOn, type NoteParams } from './notes.ts';
import { numberSetting, deletesKeys, booleanSetting, readsFail, TTL_MULTIPLIER } from './settings.ts';
import { grantOf, NO_KEY, tokenOf, type Command, type Key, type Removed, type Session, type Store } from './state.ts';

export type Event =
  | EntryEvent<NoteParams>
  /** `invalidated` is true if the key changed because its holder's session ended. */
  | { readonly type: 'key'; readonly lock: string; readonly key: Key; readonly invalidated: boolean }
  | { readonly type: 'refused'; readonly lock: string; readonly client: NodeId };

type Result = Transition<Store, Event>;
type Of<T extends Command['type']> = Extract<Command, { readonly type: T }>;

const said = <K extends keyof NoteParams>(note: K, params: NoteParams[K]) =>
  ({ type: 'said', note, with: params }) as Event;

const application: Application<Store, Event> = {
  initial: () => ({ keys: {}, sessions: {}, closed: [] }),
  text: commandText,
  apply(store, plain, index, env) {
    const command = plain as Command;
    if (command.type === 'SessionCreate') return create(store, command, index, env);
    if (command.type === 'Deregister') return deregister(store, command, index, env);
    return command.type === 'SessionDestroy'
      ? invalidate(store, command.session, command.why, index, env)
      : write(store, command, index, env);
  },
};

export const consulLog = onRaft(application);

export function commandText(plain: Plain): string {
  const command = plain as Command;
  if (command.type === 'SessionCreate') return `create ${command.client}`;
  if (command.type === 'Deregister') return `remove ${command.what} ${command.client}`;
  if (command.type === 'SessionDestroy') return `destroy ${command.session}`;
  return `${command.type.toLowerCase()} ${command.lock} ${command.client}`;
}

export const keyOf = ({ keys }: Store, lock: string): Key => (Object.hasOwn(keys, lock) ? keys[lock]! : NO_KEY);

export const heldBy = ({ keys }: Store, session: number) =>
  Object.entries(keys).filter(([, key]) => key.session === session);

export const hasDelay = (env: Env) => ruleOn(env, 'lock-delay') && numberSetting(env, 'lockDelay') > 0;

function create(store: Store, { client, call }: Of<'SessionCreate'>, session: number, env: Env): Result {
  // Several copies of the request may have been proposed before the first was applied.
  if (sessionOpenedBy(store.sessions, { client, call }) !== undefined)
    return { state: store, result: null, events: [] };
  const ttl = numberSetting(env, 'ttl');
  const opened = lacks(env, 'session-created-once') ? {} : { opened: call };
  return {
    state: { ...store, sessions: { ...store.sessions, [session]: { client, latest: 0, ...opened } } },
    result: { type: 'Session', call, session, ttl },
    events: [
      { type: 'session', what: 'opened', session, client },
      said('session-created', { session, client, millis: TTL_MULTIPLIER * ttl }),
    ],
  };
}

/** One entry ends all sessions that depend on the node or its check. Without `nodeCheck` none depends on the check. */
function deregister(store: Store, { client, what }: Of<'Deregister'>, index: number, env: Env): Result {
  const depends = what === 'node' || booleanSetting(env, 'nodeCheck');
  const sessions = sessionsIn(store.sessions).filter(
    (session) => depends && store.sessions[session]!.client === client,
  );
  const events = [said('deregistered', { client, what, sessions: sessions.length })];
  let state = store;
  for (const session of sessions) {
    const done = invalidate(state, session, what, index, env);
    state = done.state;
    events.push(...done.events);
  }
  return { state, result: null, events };
}

function invalidate(store: Store, session: number, why: SessionEnd | Removed, index: number, env: Env): Result {
  const client = store.sessions[session]?.client;
  if (client === undefined) return { state: store, result: null, events: [] };
  const end = why === 'check' || why === 'node' ? 'operator' : why;
  const held = heldBy(store, session);
  const locks = held.map(([lock]) => lock);
  const did = !ruleOn(env, 'invalidate-releases') ? 'keep' : deletesKeys(env) ? 'delete' : 'release';
  const keys = { ...store.keys };
  const closed = [...store.closed];
  const events: Event[] = [
    { type: 'session', what: end, session, client },
    said('session-invalidated', { session, client, why, locks, did }),
  ];
  for (const [lock, before] of did === 'keep' ? [] : held) {
    const key = (keys[lock] = { ...(did === 'delete' ? NO_KEY : before), session: null, modifyIndex: index });
    if (hasDelay(env) && !ruleOn(env, 'delay-at-the-leader')) closed.push(lock);
    events.push(
      { type: 'ended', lock, id: grantOf(lock, before), why: end === 'operator' ? end : 'expired' },
      { type: 'key', lock, key, invalidated: true },
    );
  }
  return { state: { keys, closed, sessions: omit(store.sessions, session) }, result: null, events };
}

function write(store: Store, command: Of<'Acquire' | 'Release'>, index: number, env: Env): Result {
  const { type, client, call, lock, session } = command;
  const known = store.sessions[session];
  if (known === undefined) {
    const result =
      type === 'Release' ? { type: 'Released', call } : { type: 'AcquireResult', call, acquired: false, key: null };
    return { state: store, result, events: [said('session-not-found', { session, client })] };
  }
  if (call < (known.latestByLock?.[lock] ?? known.latest)) return { state: store, result: null, events: [] };
  const record: Session = readsFail(env)
    ? { ...known, latestByLock: { ...known.latestByLock, [lock]: call } }
    : { ...known, latest: call };
  const next = { ...store, sessions: { ...store.sessions, [session]: record } };
  return command.type === 'Acquire' ? acquire(next, command, index, env) : release(next, command, index);
}

function acquire(store: Store, { client, call, lock, session, value }: Of<'Acquire'>, index: number, env: Env): Result {
  const before = keyOf(store, lock);
  const own = before.session === session;
  const unchanged = (event: Event): Result => ({
    state: store,
    result: { type: 'AcquireResult', call, acquired: own, key: before },
    events: [event],
  });
  if (own || (before.session !== null && ruleOn(env, 'acquire-if-free')))
    return unchanged(said('key-held', { client, lock, session: before.session!, own }));
  if (store.closed.includes(lock)) return unchanged({ type: 'refused', lock, client });
  const key = { session, lockIndex: before.lockIndex + 1, modifyIndex: index, ...(value !== undefined && { value }) };
  const from = before.session === null ? null : (store.sessions[before.session]?.client ?? null);
  return {
    state: { ...store, keys: { ...store.keys, [lock]: key } },
    result: { type: 'AcquireResult', call, acquired: true, key },
    events: [
      said('key-acquired', { client, lock, lockIndex: key.lockIndex, from }),
      { type: 'granted', lock, id: grantOf(lock, key), client, mode: 'exclusive', token: tokenOf(env, key) },
      { type: 'key', lock, key, invalidated: false },
    ],
  };
}

function release(store: Store, { client, call, lock, session }: Of<'Release'>, index: number): Result {
  const before = keyOf(store, lock);
  const held = before.session === session;
  const [result, note] = [{ type: 'Released', call }, said('key-released', { client, lock, held })];
  if (!held) return { state: store, result, events: [note] };
  const key = { ...before, session: null, modifyIndex: index };
  return {
    state: { ...store, keys: { ...store.keys, [lock]: key } },
    result,
    events: [
      note,
      { type: 'ended', lock, id: grantOf(lock, before), why: 'released' },
      { type: 'key', lock, key, invalidated: false },
    ],
  };
}
