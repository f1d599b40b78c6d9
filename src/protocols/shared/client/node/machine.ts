/**
 * The replicated state machine that all logs share: the store plus client sessions. A command that arrives twice is
 * executed once, because the machine keeps each client's last sequence number and result (Raft §6.3; Viewstamped
 * Replication Revisited §4.1). All servers evict the same session, the least recently used one. The log therefore needs
 * no clock.
 */
import { flattened, isLargeTable, type KeyTable } from '#base/key-table.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { Application } from '#model/application.ts';
import type { Env, NodeId, Plain } from '#model/protocol.ts';
import type { RefusalCode } from './refusal-codes.ts';
import type { ClientAnswer } from './wire.ts';

/**
 * A type rather than an interface, so that it is assignable to `Plain`. `used` is the log index at which the session
 * was last used.
 */
export type Session = { readonly client: NodeId; readonly seq: number; readonly result: Plain; readonly used: number };

export type Machine = {
  /** The state of the application. In a group it has another type, which only `kit/node/group.ts` knows. */
  readonly store: KeyTable<string>;
  readonly sessions: { readonly [session: number]: Session };
  /** Each client's latest admin command. These need no session, so they are never evicted. Absent until the first. */
  readonly admin?: readonly AdminOutcome[];
};

/** How an admin command ended. `refusal` is null if it succeeded. */
export type AdminOutcome = {
  readonly client: NodeId;
  readonly seq: number;
  readonly refusal: RefusalCode | null;
  /** The target of a leadership transfer, unless the transfer was called off. */
  readonly successor?: NodeId;
};

/** A transfer is recorded as failed before it begins. That stands unless a later entry gives its real outcome. */
export function isProvisional({ successor, refusal }: AdminOutcome): boolean {
  return successor !== undefined && refusal !== null;
}

/** Returns the outcome of this admin command or of a later one from the same client, or null if the command is new. */
export function findAdminOutcome({ admin }: Machine, client: NodeId, seq: number): AdminOutcome | null {
  return admin?.find((last) => last.client === client && last.seq >= seq) ?? null;
}

export function withAdminOutcome(machine: Machine, outcome: AdminOutcome): Machine {
  const known = findAdminOutcome(machine, outcome.client, outcome.seq);
  if (known !== null && !(known.seq === outcome.seq && isProvisional(known))) return machine;
  const others = machine.admin?.filter(({ client }) => client !== outcome.client) ?? [];
  return { ...machine, admin: [...others, outcome] };
}

export function adminReply({ seq, refusal }: AdminOutcome): ClientAnswer {
  return refusal === null
    ? { type: 'ClientReply', seq, status: 'ok', result: null }
    : { type: 'ClientReply', seq, status: 'refused', why: refusal };
}

/** The part of a server's turn that is needed to execute commands. */
export interface Executor {
  readonly application: Application<KeyTable<string>, unknown>;
  readonly state: { readonly env: Env };
}

export function initialMachine(application: Executor['application'], env: Env): Machine {
  return { store: application.initial(env), sessions: {} };
}

/** A snapshot may be sent many times. */
const flatMachine = cachedPerObject((machine: Machine): Machine => ({ ...machine, store: flattened(machine.store) }));

/** A snapshot in the form in which a message carries it. */
export function serialised<S extends { readonly machine: Machine }>(snapshot: S): S {
  return isLargeTable(snapshot.machine.store) ? { ...snapshot, machine: flatMachine(snapshot.machine) } : snapshot;
}

/**
 * Opens a session whose id is its log index. Returns the new machine and the sessions that were evicted to stay within
 * `limit`.
 */
export function withSession(machine: Machine, session: number, client: NodeId, limit: number) {
  const sessions = { ...machine.sessions, [session]: { client, seq: 0, result: null, used: session } };
  const latest = Object.entries(sessions).sort(([, a], [, b]) => b.used - a.used);
  const next: Machine = { ...machine, sessions: Object.fromEntries(latest.slice(0, limit)) };
  const evicted = latest.slice(limit).map(([id, gone]) => [Number(id), gone.client] as const);
  return [next, evicted] as const;
}

/**
 * `executed`: the command took effect. `again`: it is a duplicate, and the result is the cached one. `past`: the
 * session has already executed a later command. `unknown`: there is no such session.
 */
export type Execution =
  | { readonly how: 'executed'; readonly machine: Machine; readonly result: Plain; readonly events: readonly unknown[] }
  | { readonly how: 'again'; readonly result: Plain }
  | { readonly how: 'past' }
  | { readonly how: 'unknown' };

/**
 * Executes the command at a log index unless its session has already executed it. If `once` is false, duplicates are
 * executed too.
 */
export function executed(
  { application, state: { env } }: Executor,
  machine: Machine,
  place: number,
  session: number | null,
  seq: number,
  command: Plain,
  once = true,
): Execution {
  const known = session === null ? null : (machine.sessions[session] ?? null);
  if (session !== null && known === null) return { how: 'unknown' };
  if (known !== null && seq <= known.seq && once)
    return seq === known.seq ? { how: 'again', result: known.result } : { how: 'past' };
  const { state: store, result, events } = application.apply(machine.store, command, place, env);
  const sessions =
    session === null || known === null
      ? machine.sessions
      : { ...machine.sessions, [session]: { ...known, seq, result, used: place } };
  const { admin } = machine;
  return {
    how: 'executed',
    machine: admin === undefined ? { store, sessions } : { store, sessions, admin },
    result,
    events,
  };
}
