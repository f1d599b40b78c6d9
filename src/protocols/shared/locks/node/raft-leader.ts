/**
 * Server code shared by the Raft-based services with sessions. Only a ready leader serves requests, and it responds
 * once they are applied.
 */
import type { Application } from '#model/application.ts';
import type { NodeId, Plain, Params } from '#model/protocol.ts';
import type { Applied } from '#protocols/shared/kit/node/group.ts';
import {
  isConfirmed,
  lastIndex,
  raftGroup,
  withRound,
  withStore,
  type FixedSettings,
  type RaftState,
} from '#protocols/raft/node/group.ts';
import { changed, type LockChange } from './claims.ts';
import { answerTo, forwards, type Forwarding, type Origin } from './forwarding.ts';
import type { CallNotes, Called, NotLeader } from './leader-client.ts';
import type { OperatorNotes } from './notes.ts';
import type { Log, ReplicaTurn } from './replicated.ts';
import { stepLimit } from './step-limits.ts';

export function onRaft<S extends object, E>(application: Application<S, E>, fixed?: FixedSettings): Log<S, E> {
  return raftGroup(application, [], fixed) as unknown as Log<S, E>;
}

/** `failed` means that one of the session's health checks failed. */
export type SessionEnd = 'expired' | 'operator' | 'failed';

export type SessionChange = { readonly type: 'session'; readonly session: number; readonly client: NodeId } & (
  | { readonly what: 'opened' | SessionEnd }
  | { readonly what: 'renewed'; readonly epoch: number }
);

/** A note about an entry's effect, which the leader emits. `N` is the parameters of the service's notes. */
export type Said<N> = { [K in keyof N]: { readonly type: 'said'; readonly note: K; readonly with: N[K] } }[keyof N];

export type EntryEvent<N> = LockChange | SessionChange | Said<N>;

/**
 * `latest` is the call number of the client's latest write. The real systems receive a client's requests over a
 * connection. In the lab, a duplicate of an old request may arrive after a newer one, and is then skipped.
 */
export type SessionRecord = {
  readonly client: NodeId;
  readonly latest: number;
  /** The call number of the request that opened it. */
  readonly opened?: number;
};

/**
 * The newest session that an earlier copy of this request has opened. The lab's clients retry until they get a
 * response, so sessions would otherwise pile up while the responses are lost.
 */
export function sessionOpenedBy(
  sessions: { readonly [session: number]: SessionRecord },
  { client, call }: Called<Origin>,
): number | undefined {
  return sessionsIn(sessions).findLast((id) => sessions[id]!.client === client && sessions[id]!.opened === call);
}

/** Builds the ID of a queue place or grant from its lock, its session, and the revision or index at which it began. */
export const placeName = (lock: string, session: number, at: number) => `${lock}/${session}@${at}`;

export const sessionOfPlace = (id: string) => Number(id.slice(id.lastIndexOf('/') + 1, id.lastIndexOf('@')));

type Turn = ReplicaTurn<unknown, unknown, NotLeader | Forwarding, CallNotes & OperatorNotes, string>;
type Server = Pick<Turn, 'status' | 'fact'> & { readonly state: { log: unknown } };

/**
 * Returns false if the request was forwarded or refused. Each further hop leads to a higher term, so forwarding cannot
 * loop.
 */
export function serves(server: Server, asked: Called<{ readonly type: string }> & Origin): boolean {
  const turn = server as Turn;
  const { ready, leader } = turn.status;
  if (ready) return true;
  const { env } = turn;
  const { client, via = env.self, ...request } = asked;
  if (forwards(env) && leader !== null && leader !== env.self) {
    turn.note('forwards-request', { client, leader });
    turn.send(leader, { type: 'Forwarded', client, via, request });
  } else {
    turn.note('not-the-leader', { client, leader });
    answerTo(turn, asked, { type: 'NotLeader', call: request.call, leader: forwards(env) ? null : leader });
  }
  return false;
}

/** The pending entries may all be applied and answered in one step. */
const MOST_PENDING = 32;

/** Proposes a command for a client, unless too many are pending, as when retries have piled up during a pause. */
export function proposeFor(server: Server, client: NodeId, command: Plain): void {
  const turn = server as Turn;
  const pending = lastIndex((turn.state.log as RaftState).log) - turn.status.applied;
  if (pending < stepLimit(turn.env, MOST_PENDING)) turn.propose(command);
  else turn.note('too-many-requests', { client, pending });
}

/** The leader that proposed an entry emits its notes and sends the result to the client. */
export function answerFrom(server: Server, { epoch, command, result, events }: Applied<EntryEvent<never> | object>) {
  const turn = server as Turn;
  const proposed = turn.status.role === 'leader' && turn.status.epoch === epoch;
  for (const event of events as readonly EntryEvent<{ [note: string]: Params }>[]) {
    if (event.type === 'session') claimSession(turn, event);
    else if (event.type === 'said' && proposed) turn.note(event.note as never, event.with as never);
  }
  if (proposed && result !== null) answerTo(turn, command as Origin, result as NotLeader);
}

export function claimSession(turn: Pick<Turn, 'fact'>, change: SessionChange): void {
  turn.fact({ type: 'claims', claim: 'session', with: change });
}

/**
 * `places` lists this session's places only. A client may also have a grant in an older session, which is not renewed.
 */
export function claimRenewal(turn: Server, session: number, client: NodeId, places: readonly string[]): void {
  claimSession(turn, { type: 'session', what: 'renewed', session, client, epoch: turn.status.epoch });
  if (places.length > 0) turn.fact(changed(...places.map((id) => ({ type: 'renewed', client, id }) as const)));
}

/** Sends a round of heartbeats from the leader and returns the round's number. */
export function beginRound(server: Server): number {
  const turn = server as Turn;
  const { round, ...step } = withRound(turn.state.log as RaftState, turn.clock);
  turn.adopt(step);
  return round;
}

/**
 * Returns true once a majority has acknowledged the round, which proves that no other leader had been elected when it
 * began.
 */
export const isAnswered = ({ state }: Server, round: number) => isConfirmed(state.log as RaftState, round);

/** Handles an operator's request by proposing to end all of a client's sessions. */
export function endSessions(
  server: Server,
  sessions: { readonly [session: number]: SessionRecord },
  client: NodeId,
  command: (session: number) => Plain,
): void {
  const turn = server as Turn;
  const { ready, leader } = turn.status;
  if (!ready) return turn.note('operator-needs-leader', { leader });
  const own = sessionsIn(sessions).filter((session) => sessions[session]!.client === client);
  if (own.length === 0) turn.note('no-session-to-end', { client });
  for (const session of own) turn.propose(command(session));
}

export const sessionsIn = (sessions: object): readonly number[] => Object.keys(sessions).map(Number);

export function omit<T extends object>(record: T, key: keyof T): T {
  const { [key]: _, ...others } = record;
  return others as T;
}

/**
 * Changes this server's copy of the state machine, bypassing the log. This only happens when a rule is switched off.
 */
export function changeOwnCopy({ state }: Pick<Server, 'state'>, store: object): void {
  state.log = withStore(state.log as RaftState, store);
}
