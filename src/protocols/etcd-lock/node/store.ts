/** etcd's state machine: keys, leases and one revision for the whole store. Reads go through the log too. */
import type { Application, Transition } from '#model/application.ts';
import type { Env, Plain } from '#model/protocol.ts';
import type { Ending } from '#protocols/shared/locks/node/claims.ts';
import { omit, onRaft, type EntryEvent, sessionOpenedBy } from '#protocols/shared/locks/node/raft-leader.ts';
import { NO_LISTS, serveInService } from '#protocols/shared/locks/node/resource.ts';
import { lacks } from './corrections.ts';
import { ruleOn, type NoteParams } from './notes.ts';
import { ttlOf, usesHeader } from './settings.ts';
import { nameOf, placeOf, type Command, type Key, type Revoke, type Store } from './state.ts';

export type Event = EntryEvent<NoteParams> | { readonly type: 'deleted'; readonly key: Key; readonly revision: number };

type Result = Transition<Store, Event>;
type Of<T extends Command['type']> = Extract<Command, { readonly type: T }>;

const said = <K extends keyof NoteParams>(note: K, params: NoteParams[K]) =>
  ({ type: 'said', note, with: params }) as Event;

const application: Application<Store, Event> = {
  initial: () => ({ revision: 1, keys: [], leases: {}, lists: NO_LISTS }),
  text: commandText,
  apply(store, plain, index, env) {
    const command = plain as Command;
    switch (command.type) {
      case 'LeaseGrant':
        return grant(store, command, index, env);
      case 'LeaseRevoke':
        return revoke(store, command, env);
      case 'LeaseCheckpoint':
        return { state: withCheckpoint(store, command), result: null, events: [] };
      case 'Get':
        return get(store, command, env);
      case 'GuardedTxn':
        return guarded(store, command, env);
      case 'Txn':
      case 'Delete':
        return write(store, command, env);
    }
  },
};

export const etcdLog = onRaft(application, { strictPreVote: false });

export function commandText(plain: Plain): string {
  const command = plain as Command;
  switch (command.type) {
    case 'LeaseGrant':
      return `grant ${command.client}`;
    case 'LeaseRevoke':
      return `revoke ${command.lease}`;
    case 'LeaseCheckpoint':
      return 'remaining' in command ? `ttl ${command.lease} ${command.remaining}ms` : `renew ${command.lease}`;
    case 'Txn':
      return `put ${nameOf(command)}`;
    case 'Get':
      return `get ${command.which === 'own' ? nameOf(command.mine) : `${command.mine.lock}/`}`;
    case 'Delete':
      return `delete ${nameOf(command)}`;
    case 'GuardedTxn':
      return `${command.request.type === 'ResourceRead' ? 'read' : 'write'} ${command.request.lock}`;
  }
}

export const queueOf = ({ keys }: Store, lock: string) => keys.filter((key) => key.lock === lock);

export function keyNamed({ keys }: Store, { lock, lease }: Pick<Key, 'lock' | 'lease'>): Key | null {
  return keys.find((key) => key.lock === lock && key.lease === lease) ?? null;
}

export const modRevisionOf = ({ modified }: Store, key: Key) => modified?.[nameOf(key)] ?? key.createRevision;

function grant(store: Store, { client, call }: Of<'LeaseGrant'>, lease: number, env: Env): Result {
  // Several copies of the request may have been proposed before the first was applied.
  if (sessionOpenedBy(store.leases, { client, call }) !== undefined) return { state: store, result: null, events: [] };
  const ttl = ttlOf(env);
  const opened = lacks(env, 'lease-granted-once') ? {} : { opened: call };
  return {
    state: { ...store, leases: { ...store.leases, [lease]: { client, latest: 0, ...opened } } },
    result: { type: 'Session', call, session: lease, ttl },
    events: [
      { type: 'session', what: 'opened', session: lease, client },
      said('lease-granted', { lease, client, ttl }),
    ],
  };
}

function withCheckpoint(store: Store, command: Of<'LeaseCheckpoint'>): Store {
  const known = store.leases[command.lease];
  if (known === undefined) return store;
  const record = 'remaining' in command ? { ...known, remaining: command.remaining } : omit(known, 'remaining');
  return { ...store, leases: { ...store.leases, [command.lease]: record } };
}

/** Deletes all of the lease's keys in one revision. */
export function revoke(store: Store, { lease, why }: Revoke, env: Env): Result {
  const client = store.leases[lease]?.client;
  if (client === undefined) return { state: store, result: null, events: [] };
  const keys = store.keys.filter((key) => key.lease === lease);
  const { state, events } = remove(store, keys, why, env);
  const params = { lease, client, keys: keys.map(nameOf), revision: state.revision, operator: why === 'operator' };
  return {
    state: { ...state, leases: omit(state.leases, lease) },
    result: null,
    events: [{ type: 'session', what: why, session: lease, client }, said('lease-revoked', params), ...events],
  };
}

function remove(store: Store, keys: readonly Key[], why: Ending, env: Env): Omit<Result, 'result'> {
  if (keys.length === 0) return { state: store, events: [] };
  const revision = store.revision + 1;
  const modified = store.modified && keys.reduce((all, key) => omit(all, nameOf(key)), store.modified);
  const state = {
    ...store,
    revision,
    keys: store.keys.filter((key) => !keys.includes(key)),
    ...(modified && { modified }),
  };
  const events = keys.flatMap((key): readonly Event[] => {
    const [oldest] = queueOf(state, key.lock);
    return [
      { type: 'deleted', key, revision },
      { type: 'ended', lock: key.lock, id: placeOf(key), why },
      ...(oldest !== undefined && oldest.createRevision > key.createRevision ? [granted(state, oldest, env)] : []),
    ];
  });
  return { state, events };
}

function place({ leases }: Store, key: Key) {
  return { lock: key.lock, id: placeOf(key), client: leases[key.lease]!.client, mode: 'exclusive' } as const;
}

/** A header token comes from a later response, so it is not known yet. */
function granted(store: Store, key: Key, env: Env): Event {
  const held = place(store, key);
  return { type: 'granted', ...held, token: usesHeader(env, held.client) ? null : key.createRevision };
}

function write(store: Store, command: Of<'Txn' | 'Delete'>, env: Env): Result {
  const { type, client, call, lease } = command;
  const known = store.leases[lease];
  if (known === undefined) {
    const result = type === 'Txn' ? { type: 'TxnResult', call, mine: null, owner: null } : { type: 'Deleted', call };
    return { state: store, result, events: [said('lease-not-found', { lease, client })] };
  }
  if (call < known.latest) return { state: store, result: null, events: [] };
  const next = { ...store, leases: { ...store.leases, [lease]: { ...known, latest: call } } };
  if (command.type === 'Delete') return deleteKey(next, command, env);
  const done = put(next, command, env);
  const header = usesHeader(env, client) ? { revision: done.state.revision } : {};
  return { ...done, result: { ...(done.result as object), ...header } };
}

function put(store: Store, command: Of<'Txn'>, env: Env): Result {
  const { client, call, lock, lease, attempt, value } = command;
  const existing = keyNamed(store, command);
  if (existing !== null) return putAgain(store, command, existing, env);
  const revision = store.revision + 1;
  const mine = { lock, lease, createRevision: revision, ...(value !== undefined && { value }) };
  const state = { ...store, revision, keys: [...store.keys, mine] };
  const owner = ownerOf(state, lock, env);
  return {
    state,
    result: { type: 'TxnResult', call, mine, owner },
    events: [
      said('key-created', { client, key: nameOf(mine), revision, owner: nameOf(owner) }),
      { type: 'queued', ...place(state, mine), attempt },
      ...(owner === mine ? [granted(state, mine, env)] : []),
    ],
  };
}

/**
 * A put does not change a key's create revision. A client that skips the comparison mistakes its put's revision for it.
 */
function putAgain(store: Store, { client, call, value }: Of<'Txn'>, key: Key, env: Env): Result {
  const again = ruleOn(env, 'create-once') ? null : store.revision + 1;
  const mine = { ...key, createRevision: again ?? key.createRevision };
  return {
    state: again === null ? store : overwritten(store, key, value, again),
    result: { type: 'TxnResult', call, mine, owner: ownerOf(store, key.lock, env) },
    events: [said('key-exists', { client, key: nameOf(key), created: key.createRevision, again })],
  };
}

function overwritten(store: Store, key: Key, value: string | undefined, revision: number): Store {
  const written = { ...omit(key, 'value'), ...(value !== undefined && { value }) };
  const keys = store.keys.map((one) => (one === key ? written : one));
  return { ...store, revision, keys, modified: { ...store.modified, [nameOf(key)]: revision } };
}

/** Returns the oldest key or, without `oldest-owns`, the first key by name. */
function ownerOf(store: Store, lock: string, env: Env): Key {
  const queue = queueOf(store, lock);
  return (ruleOn(env, 'oldest-owns') ? queue : queue.toSorted((a, b) => a.lease - b.lease))[0]!;
}

function deleteKey(store: Store, command: Of<'Delete'>, env: Env): Result {
  const { client, call } = command;
  const key = keyNamed(store, command);
  const { state, events } = remove(store, key === null ? [] : [key], 'released', env);
  const params = { client, key: nameOf(command), revision: key === null ? null : state.revision };
  return { state, result: { type: 'Deleted', call }, events: [said('key-deleted', params), ...events] };
}

function get(store: Store, { call, which, mine }: Of<'Get'>, env: Env): Result {
  const older = queueOf(store, mine.lock).filter((key) => key.createRevision < mine.createRevision);
  const key = which === 'own' ? keyNamed(store, mine) : older.at(ruleOn(env, 'wait-for-next-older') ? -1 : 0);
  return { state: store, result: { type: 'GetResult', call, key: key ?? null, revision: store.revision }, events: [] };
}

function guarded(store: Store, { client, request }: Of<'GuardedTxn'>, env: Env): Result {
  const holds = store.keys.some((key) => placeOf(key) === request.grant);
  const unchecked = !holds && !ruleOn(env, 'guard-writes');
  const { lists, notes, changes, answer } = serveInService(env, store.lists, client, request, holds || unchecked);
  const wrote = changes.some((change) => change.type === 'accessed' && change.kind === 'write' && change.accepted);
  return {
    state: { ...store, lists, revision: store.revision + Number(wrote) },
    result: answer,
    events: [
      ...(unchecked ? [said('guard-skipped', { client, lock: request.lock })] : []),
      ...notes.map(({ note, with: params }) => said(note as never, params as never)),
      ...changes,
    ],
  };
}
