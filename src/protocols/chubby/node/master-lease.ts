/** What happens to requests and sessions while the master lease (§2.2) has lapsed, and when it is renewed. */
import type { Millis, NodeId } from '#model/protocol.ts';
import { leaseUntil, type MultiPaxosState } from '#protocols/multi-paxos/node/group.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import { lacks } from './corrections.ts';
import { cell } from './database.ts';
import type { Message } from './messages.ts';
import { ruleOn } from './notes.ts';
import { updateSession } from './sessions.ts';
import { longestLease, MARGIN, numberSetting } from './settings.ts';
import type { MasterTurn, Session } from './state.ts';

/** Returns whether this replica is the master and holds the master lease, and records any change. */
export function mayAnswer(turn: MasterTurn): boolean {
  const { env, clock, local } = turn;
  if (local.epoch === null) return false;
  const holds = cell.holdsLease!(turn.state.log, clock) || !ruleOn(env, 'master-lease');
  if (holds !== local.lapsed) return holds;
  if (holds) {
    turn.update({ lapsed: false });
    resumeSessions(turn);
  } else {
    // A master that is paused or idle notices the lapse late.
    turn.update({ lapsed: true, lapsedAt: leaseUntil(turn.state.log as MultiPaxosState) ?? clock });
    turn.note('master-lease-over', {});
  }
  return holds;
}

/**
 * Clients cannot renew during an outage, so each session gets a new lease afterwards. A brief lapse does not count as
 * one: on a slow network it recurs with every heartbeat, and a dead client's session would never expire.
 */
function resumeSessions(turn: MasterTurn): void {
  const { env, clock, local } = turn;
  // If the clock has been set back to before the lapse, its length is unknown.
  const isBrief = clock >= local.lapsedAt && clock - local.lapsedAt < shortestOutage(turn);
  const extendsAll = !isBrief || lacks(env, 'sessions-expire-despite-lapses');
  const lease = longestLease(env);
  turn.note('master-lease-back', { lease: extendsAll ? lease : null });
  for (const [id, session] of Object.entries(local.sessions)) {
    if (session.lease === 'ending' || !(extendsAll || isReconnecting(turn, session))) continue;
    updateSession(turn, id, { until: clock + lease, overdue: false, reprieved: !extendsAll });
    turn.setTimer(`session:${id}`, lease);
  }
}

function shortestOutage(turn: MasterTurn): Millis {
  const heartbeat = Number(turn.env.config['heartbeat']);
  return isAlone(turn) ? heartbeat : Math.max(heartbeat, numberSetting(turn.env, 'sessionLease') * MARGIN);
}

/**
 * After a fail-over, a client that tried to reach this master during the lapse needs another round trip to renew. That
 * counts only once, because the client may have restarted and forgotten the session.
 */
function isReconnecting({ local }: MasterTurn, { client, latest, reprieved }: Session): boolean {
  return latest === 0 && !reprieved && local.deferred.some((request) => request.client === client);
}

export function isAlone({ env }: MasterTurn): boolean {
  return lockServers(env).length === 1;
}

/**
 * On a slow network, the master lease lapses between two heartbeats, and every retry may arrive in such a gap. The
 * master therefore keeps each client's latest request of each type. Other replicas ignore requests.
 */
export function defer(turn: MasterTurn, client: NodeId, message: Message): void {
  const { epoch, deferred } = turn.local;
  turn.note('not-master', { client, lapsed: epoch !== null });
  if (epoch === null || lacks(turn.env, 'requests-await-master-lease')) return;
  const others = deferred.filter((one) => one.client !== client || one.message.type !== message.type);
  turn.update({ deferred: [...others, { client, message }] });
}
