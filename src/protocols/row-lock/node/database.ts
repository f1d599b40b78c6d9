/**
 * The database. Each statement is one atomic step on one row. It does not time leases, so one only ends when
 * another client takes the row.
 */
import { withField } from '#base/copies.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { changed, type Ending, type LockChange } from '#protocols/shared/locks/node/claims.ts';
import type { OperatorNotes } from '#protocols/shared/locks/node/notes.ts';
import { NO_LISTS, serveInService, type ResourceRequest } from '#protocols/shared/locks/node/resource.ts';
import type { LockServer } from '#protocols/shared/locks/node/service.ts';
import { lacks as lacksShared } from '#protocols/shared/locks/node/corrections.ts';
import { lacks } from './corrections.ts';
import { ruleOn, type NoteParams } from './notes.ts';
import { numberSetting, expiryOf, booleanSetting, FLUSH_DELAY_MS } from './settings.ts';
import {
  databaseOf,
  grantOf,
  NO_ROW,
  type DatabaseDisk,
  type DatabaseMessage,
  type DatabaseState,
  type Message,
  type Request,
  type Row,
} from './state.ts';

type Turn = NamedTurn<DatabaseState, DatabaseMessage, DatabaseDisk, NoteParams & OperatorNotes, 'flush'>;
type Of<T extends Request['type']> = Extract<Request, { readonly type: T }>;

export const database = {
  boot(env, disk, clock) {
    const state: DatabaseState = {
      kind: 'server',
      rows: {},
      finished: {},
      lists: NO_LISTS,
      ...disk,
      env,
      needsFlush: false,
    };
    const turn: Turn = new NamedTurn(state, clock);
    if (expiryOf(env) === 'connection') for (const client of env.clients) free(turn, client, 'connection');
    return turn.end();
  },
  step(state, input) {
    const turn: Turn = new NamedTurn(state, input.clock);
    if (input.type === 'disconnected') free(turn, input.peer, 'connection');
    else if (input.type === 'message') onMessage(turn, input.from, input.message);
    else if (input.type === 'timer') {
      flush(turn);
      turn.note('commits-flushed', {});
    } else if (input.type === 'operator') {
      const { command } = input;
      if (command.op === 'promote') turn.note('nothing-to-promote', {});
      else if (!free(turn, command.client, 'operator')) turn.note('no-session-to-end', { client: command.client });
    }
    return turn.end();
  },
  leads: ({ env }) => (databaseOf(env) === env.self ? 0 : null),
} as LockServer<DatabaseState, Message, DatabaseDisk>;

function onMessage(turn: Turn, client: NodeId, message: Message): void {
  if (message.type === 'Result') return;
  if (message.type === 'Transaction') return onTransaction(turn, client, message.request);
  const { type: of, lock, attempt, sent } = message;
  if (of === 'Take' && numberOf(attempt) <= (turn.state.finished[client] ?? 0))
    return turn.note('take-outdated', { client, lock });
  const tracksAttempts = !lacks(turn.state.env, 'late-take-ignored');
  if (tracksAttempts) markFinished(turn, client, message);
  const updated = STATEMENTS[of](turn, client, message as never, turn.state.rows[lock] ?? NO_ROW);
  // An unlock may overtake the request that it cancels, so it is stored even if it changes no row.
  if (tracksAttempts && of === 'Release' && !updated) commit(turn);
  const row = turn.state.rows[lock] ?? NO_ROW;
  turn.send(client, { type: 'Result', of, lock, attempt, sent, updated, row, over: isOver(turn, row) });
}

const numberOf = (attempt: OpId): number => Number(attempt.slice(attempt.lastIndexOf('.') + 1));

/** A client asks for one lock at a time, and has stopped asking by the time that it renews or releases it. */
function markFinished({ state }: Turn, client: NodeId, { type, attempt }: Request): void {
  const latest = type === 'Renew' || type === 'Release' ? numberOf(attempt) : numberOf(attempt) - 1;
  if (latest > (state.finished[client] ?? 0)) state.finished = withField(state.finished, client, latest);
}

function isOver({ state, clock }: Turn, { until }: Row): boolean {
  return expiryOf(state.env) === 'database-clock' && until <= clock;
}

/** Each handler returns true if it updated the row. */
const STATEMENTS: {
  readonly [T in Request['type']]: (turn: Turn, client: NodeId, request: Of<T>, row: Row) => boolean;
} = {
  Select(turn, client, { lock }, { owner }) {
    turn.note('row-selected', { client, lock, owner: owner?.client ?? null });
    return false;
  },

  Take(turn, client, request, row) {
    const { lock, attempt, version } = request;
    const { owner } = row;
    if (owner?.attempt === attempt) return renew(turn, client, request, row, owner.token);
    const expired = version === row.version || isOver(turn, row);
    const blind = owner !== null && !expired;
    if (blind && ruleOn(turn.state.env, 'conditional-take')) {
      turn.note('row-busy', { client, lock, owner: owner.client });
      return false;
    }
    const token = row.token + 1;
    const taker = { client, attempt, token };
    turn.note('row-taken', { client, lock, token, from: owner?.client ?? null, blind });
    // Overwriting the owner does not end its grant.
    const changes = [...(expired ? ended(lock, row, 'expired') : []), granted(lock, taker)];
    store(turn, lock, { ...leased(turn, request, row), owner: taker, token }, changes);
    return true;
  },

  Renew(turn, client, request, row) {
    const { lock, attempt, token } = request;
    if (isOwner(row, attempt, token) || !ruleOn(turn.state.env, 'renew-own-term'))
      return renew(turn, client, request, row, token);
    turn.note('renewal-refused', { client, lock });
    return false;
  },

  Release(turn, client, { lock, attempt, token }, row) {
    const { env } = turn.state;
    // If the attempt lost the row, a late copy of its request may have taken it again with a new token.
    const own = isOwner(row, attempt, lacks(env, 'release-covers-attempt') ? token : null);
    if (row.owner === null || (!own && ruleOn(env, 'release-own'))) {
      turn.note('release-refused', { client, lock });
      return false;
    }
    const deleted = !ruleOn(env, 'token-rises');
    turn.note('row-released', { client, lock, owner: row.owner.client, deleted });
    store(turn, lock, deleted ? NO_ROW : freed(row), ended(lock, row, own ? 'released' : 'removed', client));
    return true;
  },
};

/** If `token` is null, any token matches. */
function isOwner({ owner }: Row, attempt: string, token: number | null): boolean {
  return owner?.attempt === attempt && (token === null || token === owner.token);
}

function renew(turn: Turn, client: NodeId, request: Request, row: Row, token: number): true {
  const { lock, attempt } = request;
  const owner = { client, attempt, token };
  const own = isOwner(row, attempt, token);
  turn.note('row-renewed', { client, lock, version: row.version + 1, own });
  const revived = own ? [] : [...ended(lock, row, 'removed', client), granted(lock, owner)];
  store(turn, lock, { ...leased(turn, request, row), owner }, [
    ...revived,
    { type: 'renewed', client, id: grantOf(owner) },
  ]);
  return true;
}

/** The timestamp comes from the client's clock, unless the database's clock decides expiry. */
function leased({ state: { env }, clock }: Turn, { sent }: Request, row: Row): Row {
  const now = expiryOf(env) === 'database-clock' ? clock : sent;
  return { ...row, version: row.version + 1, until: now + numberSetting(env, 'lease') };
}

const freed = (row: Row): Row => ({ ...row, owner: null, version: row.version + 1, until: 0 });

export function granted(lock: string, owner: NonNullable<Row['owner']>): LockChange {
  return { type: 'granted', lock, id: grantOf(owner), client: owner.client, mode: 'exclusive', token: owner.token };
}

function ended(lock: string, { owner }: Row, why: Ending, by?: NodeId): readonly LockChange[] {
  return owner === null ? [] : [{ type: 'ended', lock, id: grantOf(owner), why, ...(by !== undefined && { by }) }];
}

/** Frees all of the client's rows. Returns false if it has none. */
function free(turn: Turn, owner: NodeId, why: NoteParams['row-freed']['why']): boolean {
  const owned = Object.entries(turn.state.rows).filter(([, row]) => row.owner?.client === owner);
  if (owned.length === 0) return false;
  const transactions = lacksShared(turn.state.env, 'lock-steps-bounded') ? owned.map((one) => [one]) : [owned];
  for (const rows of transactions) {
    for (const [lock] of rows) turn.note('row-freed', { lock, owner, why });
    turn.state.rows = { ...turn.state.rows, ...Object.fromEntries(rows.map(([lock, row]) => [lock, freed(row)])) };
    commit(turn);
    turn.fact(changed(...rows.flatMap(([lock, row]) => ended(lock, row, why === 'operator' ? why : 'expired'))));
  }
  return true;
}

function store(turn: Turn, lock: string, row: Row, changes: readonly LockChange[]): void {
  turn.state.rows = { ...turn.state.rows, [lock]: row };
  commit(turn);
  turn.fact(changed(...changes));
}

/** An asynchronous commit waits in the database's own memory, so even a crash of the process loses it. */
function commit(turn: Turn): void {
  const { env, needsFlush } = turn.state;
  if (booleanSetting(env, 'synchronousCommit')) flush(turn);
  else if (lacks(env, 'flush-asynchronous-commits')) turn.write(diskOf(turn.state));
  else if (!needsFlush) {
    turn.state.needsFlush = true;
    turn.setTimer('flush', FLUSH_DELAY_MS);
  }
}

/** The log is written in order, so this makes all earlier commits durable too. */
function flush(turn: Turn): void {
  turn.persist(diskOf(turn.state));
  if (turn.state.needsFlush) turn.cancelTimer('flush');
  turn.state.needsFlush = false;
}

const diskOf = ({ kind, rows, finished, lists }: DatabaseDisk): DatabaseDisk => ({ kind, rows, finished, lists });

/** The list is in the same database, so one transaction can both check the lock row and access the list. */
function onTransaction(turn: Turn, client: NodeId, request: ResourceRequest): void {
  const { env, rows } = turn.state;
  const { owner } = rows[request.lock] ?? NO_ROW;
  const holds = (owner !== null && grantOf(owner) === request.grant) || !ruleOn(env, 'same-transaction');
  const { lists, notes, changes, answer } = serveInService(env, turn.state.lists, client, request, holds);
  for (const note of notes) turn.note(note.note as never, note.with as never);
  if (changes.length > 0) {
    turn.state.lists = lists;
    flush(turn);
    turn.fact(changed(...changes));
  }
  if (answer !== null) turn.send(client, answer);
}
