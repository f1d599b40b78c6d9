/** The part of an etcd server outside its log: the lessor, which tracks lease deadlines, and the watches on keys. */
import type { Millis, NodeId } from '#model/protocol.ts';
import { changed, isLockChange } from '#protocols/shared/locks/node/claims.ts';
import { answerTo, forwards, unwrap, type Origin } from '#protocols/shared/locks/node/forwarding.ts';
import type { Called } from '#protocols/shared/locks/node/leader-client.ts';
import {
  answerFrom,
  beginRound,
  changeOwnCopy,
  claimRenewal,
  claimSession,
  endSessions,
  isAnswered,
  omit,
  serves,
  sessionOpenedBy,
  sessionsIn,
  proposeFor,
} from '#protocols/shared/locks/node/raft-leader.ts';
import { replicatedServer, type ReplicaRules } from '#protocols/shared/locks/node/replicated.ts';
import {
  checkpoint,
  clearsCheckpoint,
  onCheckpointApplied,
  scheduleCheckpoint,
  stopCheckpoints,
} from './checkpoints.ts';
import { ruleOn } from './notes.ts';
import {
  confirmsRevocations,
  diskLatency,
  electionTimeout,
  LEADERLESS_TIMEOUTS,
  requiresLeader,
  REVOKE_AGAIN,
  ttlOf,
} from './settings.ts';
import {
  nameOf,
  placeOf,
  SERVER_TIMERS,
  type Command,
  type KeepAlive,
  type Lessor,
  type Message,
  type Revoke,
  type Turn,
  type Watch,
} from './state.ts';
import { etcdLog, keyNamed, revoke, type Event } from './store.ts';

const revocation = (lease: number, why: Revoke['why']): Revoke => ({ type: 'LeaseRevoke', lease, why });

const rules: ReplicaRules<Lessor, Message, Event, Turn> = {
  timers: SERVER_TIMERS,
  initial: () => ({ primary: false, expired: {}, rounds: {}, granted: {}, countdowns: {}, watches: {} }),
  message(turn, from, message) {
    if (message.type === 'Connect' || message.type === 'Pong') return;
    if (message.type === 'Ping') return turn.send(from, { type: 'Pong', hasWatch: from in turn.local.watches });
    if (message.type === 'LeaseRevoke') return turn.propose(message);
    const asked = unwrap(turn, from, message);
    if (asked === null) return;
    // A watch needs no leader: every server applies the deletion.
    if (!(asked.type === 'Watch' && forwards(turn.env)) && !serves(turn, asked)) return;
    if (asked.type === 'LeaseKeepAlive') keepAlive(turn, asked, false);
    else if (asked.type === 'Watch') watch(turn, asked);
    else if (asked.type === 'LeaseGrant') grantOnce(turn, asked);
    else proposeFor(turn, asked.client, asked);
  },
  timer(turn, kind, lease) {
    if (kind === 'demote') demote(turn);
    else if (kind === 'leaderless') for (const open of Object.values(turn.local.watches)) cancel(turn, open, false);
    else if (kind === 'checkpoint') checkpoint(turn, Number(lease));
    else expire(turn, Number(lease));
  },
  operator(turn, command) {
    if (command.op === 'promote') turn.note('nothing-to-promote', {});
    else endSessions(turn, turn.machine.leases, command.client, (lease) => revocation(lease, 'operator'));
  },
  applied(turn, entry) {
    answerFrom(turn, entry);
    follow(turn, entry.events);
    const command = entry.command as Command;
    if (command.type !== 'LeaseCheckpoint' || !turn.status.ready || entry.epoch !== turn.status.epoch) return;
    if ('remaining' in command) onCheckpointApplied(turn, command.lease);
    else keepAlive(turn, command.keepAlive, true);
  },
  overheard(turn) {
    revokeConfirmed(turn);
    if (!forwards(turn.env)) return;
    // A snapshot can contain deletions whose log entries this server never saw.
    for (const open of Object.values(turn.local.watches)) if (isPast(turn, open)) fire(turn, open, 'snapshot');
  },
  changed(turn, before) {
    if (requiresLeader(turn.env)) monitorLeader(turn, before.leader);
    if (turn.status.ready) return promote(turn);
    if (!before.ready) return;
    for (const lease of sessionsIn(turn.local.rounds)) endRound(turn, lease, 'revocation-dropped');
    if (!forwards(turn.env)) {
      for (const open of Object.values(turn.local.watches)) serves(turn, open);
      turn.update({ watches: {} });
    }
    // The lessor is only demoted when the current disk write has finished.
    turn.setTimer('demote', Math.max(1, diskLatency(turn.env)));
  },
};

export const server = replicatedServer(etcdLog, rules);

function follow(turn: Turn, events: readonly Event[]): void {
  for (const event of events) {
    if (event.type === 'session' && event.what === 'opened') onGranted(turn, event.session);
    else if (event.type === 'session') onRevoked(turn, event.session);
    else if (event.type === 'deleted')
      for (const open of Object.values(turn.local.watches))
        if (nameOf(open.key) === nameOf(event.key) && event.revision > (open.fromRevision ?? 0))
          fire(turn, open, 'entry');
  }
}

function grantOnce(turn: Turn, asked: Extract<Command, { readonly type: 'LeaseGrant' }>): void {
  const lease = sessionOpenedBy(turn.machine.leases, asked);
  if (lease === undefined || lease in turn.local.expired) proposeFor(turn, asked.client, asked);
  else keepAlive(turn, { ...asked, type: 'LeaseKeepAlive', lease }, false);
}

function onGranted(turn: Turn, lease: number): void {
  if (!ruleOn(turn.env, 'extend-on-promotion'))
    turn.update({ granted: { ...turn.local.granted, [lease]: turn.clock } });
  if (turn.local.primary) setDeadline(turn, lease, ttlOf(turn.env));
}

function setDeadline(turn: Turn, lease: number, millis: Millis): void {
  turn.setTimer(`ttl:${lease}`, millis);
  scheduleCheckpoint(turn, lease, millis);
}

function onRevoked(turn: Turn, lease: number): void {
  const { primary, expired, granted, countdowns } = turn.local;
  const waiting = expired[lease]?.waiting ?? null;
  if (waiting !== null) answerTo(turn, waiting, { type: 'Session', call: waiting.call, session: lease, ttl: 0 });
  if (primary) stopTimers(turn, lease);
  turn.update({ expired: omit(expired, lease), granted: omit(granted, lease), countdowns: omit(countdowns, lease) });
}

function stopTimers(turn: Turn, lease: number): void {
  turn.cancelTimer(`ttl:${lease}`);
  turn.cancelTimer(`revoke:${lease}`);
  stopCheckpoints(turn, lease);
}

/** Keep-alives are not in the log, and for an election timeout clients may still send them to the old leader. */
function promote(turn: Turn): void {
  const { env, clock } = turn;
  const leases = sessionsIn(turn.machine.leases);
  const millis = ruleOn(env, 'extend-on-promotion') ? ttlOf(env) + electionTimeout(env) : null;
  turn.cancelTimer('demote');
  turn.update({ primary: true, expired: {}, countdowns: {} });
  const checkpoints = Object.values(turn.machine.leases).filter(({ remaining }) => remaining !== undefined).length;
  if (leases.length > 0) turn.note('lessor-promoted', { leases: leases.length, millis, checkpoints });
  for (const lease of leases) {
    const sinceGrant = clock - (turn.local.granted[lease] ?? clock);
    turn.cancelTimer(`revoke:${lease}`);
    setDeadline(
      turn,
      lease,
      millis === null ? Math.max(1, ttlOf(env) - sinceGrant) : (byCheckpoint(turn, lease) ?? millis),
    );
  }
}

function byCheckpoint(turn: Turn, lease: number): Millis | null {
  const { client, remaining } = turn.machine.leases[lease]!;
  if (remaining === undefined) return null;
  const millis = remaining + electionTimeout(turn.env);
  turn.note('checkpoint-used', { lease, client, remaining, millis });
  return millis;
}

function demote(turn: Turn): void {
  turn.note('lessor-demoted', {});
  turn.update({ primary: false, expired: {} });
  for (const lease of sessionsIn(turn.machine.leases)) stopTimers(turn, lease);
}

/** `cleared` is true if the keep-alive has already waited for the entry that clears its lease's checkpoint. */
function keepAlive(turn: Turn, asked: KeepAlive, cleared: boolean): void {
  const { client, lease, call } = asked;
  const { env, machine, local } = turn;
  const expired = lease in local.expired;
  if (!(lease in machine.leases)) {
    turn.note('lease-not-found', { lease, client });
    return answerTo(turn, asked, { type: 'Session', call, session: lease, ttl: 0 });
  }
  if (expired && ruleOn(env, 'expired-is-expired')) {
    turn.note('keep-alive-waits', { lease, client });
    return turn.update({ expired: { ...local.expired, [lease]: { waiting: asked } } });
  }
  if (clearsCheckpoint(turn, asked)) return;
  const ttl = ttlOf(env);
  turn.note('lease-renewed', { lease, client, ttl, expired, cleared });
  claimRenewal(turn, lease, client, machine.keys.filter((key) => key.lease === lease).map(placeOf));
  setDeadline(turn, lease, ttl);
  answerTo(turn, asked, { type: 'Session', call, session: lease, ttl });
}

/**
 * Raft forwards a follower's proposals, so a deposed leader's lessor could revoke a lease that its successor has
 * renewed.
 */
function expire(turn: Turn, lease: number): void {
  const { env, status, local } = turn;
  const client = turn.machine.leases[lease]?.client;
  // A snapshot may have replaced the entry that revoked it.
  if (client === undefined) return;
  if (!status.ready) {
    const { leader } = status;
    if (ruleOn(env, 'revoke-only-as-leader')) return turn.note('revocation-dropped', { lease, client });
    if (leader === null || leader === env.self) return;
    turn.note('revocation-forwarded', { lease, client, leader });
    return turn.send(leader, revocation(lease, 'expired'));
  }
  const logged = ruleOn(env, 'revoke-by-log');
  const confirms = confirmsRevocations(env);
  turn.note('lease-ran-out', { lease, client, logged, confirms });
  if (!logged) return revokeAlone(turn, lease, client);
  turn.update({ expired: { [lease]: { waiting: null }, ...local.expired } });
  turn.setTimer(`revoke:${lease}`, REVOKE_AGAIN);
  if (!confirms) return turn.propose(revocation(lease, 'expired'));
  // Over slow links, starting a new round on each retry would mean that no round ever completes.
  if (!(lease in local.rounds)) turn.update({ rounds: { ...local.rounds, [lease]: beginRound(turn) } });
  revokeConfirmed(turn);
}

function revokeConfirmed(turn: Turn): void {
  for (const lease of sessionsIn(turn.local.rounds)) {
    if (!isAnswered(turn, turn.local.rounds[lease]!)) continue;
    if (endRound(turn, lease, 'revocation-confirmed')) turn.propose(revocation(lease, 'expired'));
  }
}

/** Returns false if the lease has been revoked in the meantime. */
function endRound(turn: Turn, lease: number, note: 'revocation-confirmed' | 'revocation-dropped'): boolean {
  const client = turn.machine.leases[lease]?.client;
  turn.update({ rounds: omit(turn.local.rounds, lease) });
  if (client !== undefined) turn.note(note, { lease, client });
  return client !== undefined;
}

function revokeAlone(turn: Turn, lease: number, client: NodeId): void {
  const { state, events } = revoke(turn.machine, revocation(lease, 'expired'), turn.env);
  changeOwnCopy(turn, state);
  claimSession(turn, { type: 'session', what: 'expired', session: lease, client });
  turn.fact(changed(...events.filter((event) => isLockChange(event))));
  follow(turn, events);
}

type OpenWatch = Called<Watch> & Origin;

/** A lagging follower may not have applied the key's creation yet. */
function isGone({ machine }: Turn, { key }: Watch): boolean {
  return machine.revision >= key.createRevision && keyNamed(machine, key)?.createRevision !== key.createRevision;
}

/** The key existed at the revision of the client's read. If it is now gone or newer, it was deleted after that read. */
function isPast(turn: Turn, request: Watch): boolean {
  return request.fromRevision !== null && turn.machine.revision > request.fromRevision && isGone(turn, request);
}

function watch(turn: Turn, request: OpenWatch): void {
  const { client, key, fromRevision, call } = request;
  const { watches } = turn.local;
  if (call <= (watches[client]?.call ?? 0)) return;
  if (requiresLeader(turn.env) && turn.status.leader === null) return cancel(turn, request, true);
  if (isPast(turn, request)) return fire(turn, request, 'past');
  turn.note('watch-set', { client, key: nameOf(key), gone: fromRevision === null && isGone(turn, request) });
  turn.update({ watches: { ...watches, [client]: request } });
}

function fire(turn: Turn, { client, key, call }: OpenWatch, by: 'entry' | 'past' | 'snapshot'): void {
  turn.note('watch-fires', { client, key: nameOf(key), past: by === 'past', snapshot: by === 'snapshot' });
  turn.update({ watches: omit(turn.local.watches, client) });
  turn.send(client, { type: 'WatchEvent', call, key });
}

/** An ordinary election is over before this timer fires, and so cancels no watch. */
function monitorLeader(turn: Turn, before: NodeId | null): void {
  if (turn.status.leader !== null) turn.cancelTimer('leaderless');
  else if (before !== null) turn.setTimer('leaderless', LEADERLESS_TIMEOUTS * electionTimeout(turn.env));
}

function cancel(turn: Turn, { client, key, call }: OpenWatch, isNew: boolean): void {
  turn.note('watch-cancelled', { client, key: nameOf(key), isNew });
  turn.update({ watches: omit(turn.local.watches, client) });
  turn.send(client, { type: 'WatchCancelled', call });
}
