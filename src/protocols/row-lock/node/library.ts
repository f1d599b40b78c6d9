/**
 * The client library. It takes the row with one conditional update, renews it, and polls while another client holds it.
 */
import type { Attempt, ClientLibrary, ClientTurn } from '#protocols/shared/locks/node/client-turn.ts';
import { numberSetting as cycleNumberSetting } from '#protocols/shared/locks/node/settings.ts';
import { ruleOn, type NoteParams } from './notes.ts';
import { numberSetting, expiryOf, hasLease } from './settings.ts';
import { databaseOf, grantOf, type LibraryState, type Message, type Result, type RowTimer } from './state.ts';

type Turn = ClientTurn<LibraryState, Message, NoteParams, RowTimer>;

const NOTHING_SEEN: LibraryState = { seen: null, expired: false };

/**
 * The fraction of its lease that a holder relies on, because its clock may be slower than the one that decides expiry.
 */
export const RELIED_ON = 0.97;

export const library: ClientLibrary<LibraryState, Message, Turn> = {
  sharedLocks: false,
  initial: () => NOTHING_SEEN,
  acquire: ask,
  release(turn, { lock }) {
    stopWatching(turn);
    stopRenewing(turn, lock);
    sendRelease(turn);
  },
  access: (turn, request) => turn.send(databaseOf(turn.env), { type: 'Transaction', request }),
  message(turn, _from, message) {
    if (message.type === 'Result') onResult(turn, message);
  },
  timer(turn, kind, lock) {
    const { wanted } = turn;
    if (kind === 'lease') lose(turn, lock);
    else if (kind === 'renew') renew(turn, lock);
    else if (wanted === null) sendRelease(turn);
    else {
      if (kind === 'unchanged') {
        turn.update({ expired: true });
        turn.note('row-unchanged', {
          lock: wanted.lock,
          version: turn.library.seen!,
          lease: numberSetting(turn.env, 'lease'),
        });
      }
      ask(turn, wanted);
    }
  },
  disconnected: (turn) => turn.lost(),
};

const statement = ({ clock }: Turn, { id, lock }: Attempt) => ({ lock, attempt: id, sent: clock });

/** Without `conditional-take`, the client reads the row first and writes if it was free. */
function ask(turn: Turn, attempt: Attempt): void {
  const { seen, expired } = turn.library;
  if (ruleOn(turn.env, 'conditional-take') || expired) take(turn, attempt, expired ? seen : null);
  else turn.send(databaseOf(turn.env), { type: 'Select', ...statement(turn, attempt) });
  turn.setTimer('poll', numberSetting(turn.env, 'poll'));
}

function take(turn: Turn, attempt: Attempt, version: number | null): void {
  turn.send(databaseOf(turn.env), { type: 'Take', ...statement(turn, attempt), version });
}

function renew(turn: Turn, lock: string): void {
  const { attempt, grant } = turn.state.beliefs[lock]!;
  turn.send(databaseOf(turn.env), { type: 'Renew', ...statement(turn, attempt), token: grant.token! });
  turn.setTimer(`renew:${lock}`, numberSetting(turn.env, 'renewEvery'));
}

function sendRelease(turn: Turn): void {
  const { attempt, grant } = turn.state.current!;
  turn.send(databaseOf(turn.env), { type: 'Release', ...statement(turn, attempt), token: grant?.token ?? null });
  turn.setTimer('poll', cycleNumberSetting(turn.env, 'retryAfter'));
}

function onResult(turn: Turn, result: Result): void {
  const { of, lock, attempt, updated, row } = result;
  const { wanted, releasing } = turn;
  if (of === 'Release') {
    if (releasing?.id !== attempt) return;
    turn.cancelTimer('poll');
    turn.released();
  } else if (of === 'Renew') {
    if (turn.state.beliefs[lock]?.attempt.id !== attempt) return;
    if (!updated) lose(turn, lock);
    else rely(turn, result);
  } else if (wanted?.id === attempt) {
    if (updated) onTaken(turn, result);
    else if (row.owner === null || row.owner.attempt === attempt || result.over) take(turn, wanted, null);
    else onBusy(turn, wanted, result);
  }
}

/** The lease is counted from when the statement was sent. Returns false if it has already run out. */
function rely(turn: Turn, { of, lock, sent }: Result): boolean {
  const { env } = turn;
  const elapsed = Math.max(0, turn.clock - sent);
  // Kubernetes counts its renew deadline from the first renewal that fails, which is the next one at the earliest.
  const nextRenewal = (numberSetting(env, 'renewEvery') || Infinity) - (of === 'Renew' ? elapsed : 0);
  const deadline = nextRenewal + (numberSetting(env, 'renewDeadline') || Infinity);
  const left = Math.min(Math.floor(numberSetting(env, 'lease') * RELIED_ON) - elapsed, deadline);
  if (left > 0) turn.setTimer(`lease:${lock}`, left);
  return left > 0;
}

function onTaken(turn: Turn, result: Result): void {
  const { lock, row } = result;
  const leased = hasLease(turn.env);
  if (leased && !rely(turn, result)) return;
  stopWatching(turn);
  const renewEvery = numberSetting(turn.env, 'renewEvery');
  if (leased && renewEvery > 0) turn.setTimer(`renew:${lock}`, renewEvery);
  turn.acquired({ id: grantOf(row.owner!), token: row.owner!.token, timer: leased ? `lease:${lock}` : null });
}

/** A waiter times the lease itself, from when it first saw this version, so it never compares two clocks. */
function onBusy(turn: Turn, wanted: Attempt, { lock, row: { version, until } }: Result): void {
  const { env, clock } = turn;
  turn.waits();
  if (expiryOf(env) !== 'unchanged') return;
  if (!ruleOn(env, 'relative-lease')) {
    if (until > clock) return;
    turn.note('stamp-passed', { lock, until, clock });
    return take(turn, wanted, version);
  }
  if (version === turn.library.seen) return;
  const lease = numberSetting(env, 'lease');
  turn.update({ seen: version, expired: false });
  turn.note('watches-version', { lock, version, lease });
  turn.setTimer('unchanged', lease);
}

function stopWatching(turn: Turn): void {
  turn.update(NOTHING_SEEN);
  turn.cancelTimer('poll');
  turn.cancelTimer('unchanged');
}

function stopRenewing(turn: Turn, lock: string): void {
  turn.cancelTimer(`renew:${lock}`);
  turn.cancelTimer(`lease:${lock}`);
}

function lose(turn: Turn, lock: string): void {
  stopRenewing(turn, lock);
  turn.lost(lock);
}
