/** What a cluster must do while faults last: serve a client that names no server, free its locks, and send few messages. */
import { isEmpty } from '#base/table.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { LockTable } from '#protocols/shared/transactions/node/locks.ts';
import type { Trial } from '#testing/availability/trial.ts';
import type { Cluster } from './clusters.ts';
import { isAt, LIMITS, SENDS_ONCE, settingOf } from './limits.ts';
import { fastestClock, healthyGroups, isGoodLink, membershipsIn } from './quorums.ts';

export const SETTLE_MS = 3_000;
const SERVICE_MS = 10_000;
const WINDOW_MS = 1_000;
/** Messages per second and server that count as usual even if a healthy cluster is silent. */
const LEAST_USUAL_RATE = 15;
/** How many times the usual rate is allowed for one second, and for good. */
const [BURST, STEADY] = [10, 4];

/** Returns whether service was required. */
export function expectService(trial: Trial, cluster: Cluster, actions: readonly string[]): boolean {
  const within = Math.max(
    SERVICE_MS,
    6 * Number(settingOf(trial, 'retryAfter') ?? 0),
    30 * trial.world.network.latency[1],
  );
  const groups = healthyGroups(trial, actions);
  const isUnlocked = (id: NodeId) => isEmpty((trial.world.nodes[id]!.state as { locks: LockTable }).locks);
  for (const group of groups.filter((one) => cluster.unlocks?.(one)))
    trial.expectEventually('no locks', within, () => group.every(isUnlocked));
  const reachesQuorum = groups.some(
    (group) =>
      group.every((id) => isGoodLink(trial, 'c1', id)) &&
      membershipsIn(trial).every((members) => cluster.suffices(group, members)),
  );
  if (!reachesQuorum || LIMITS.some((limit) => isAt(trial, limit))) {
    // A request that cannot succeed must not cause a storm either.
    trial.act(`request c1 ${cluster.write} 9`).wait(WINDOW_MS);
    return false;
  }
  const bound = { within, repeat: mayRepeat(trial, actions) };
  trial.expectSuccess(`c1 ${cluster.write} 9`, bound);
  trial.expectSuccess(`c1 ${cluster.read}`, bound);
  return true;
}

/** ZAB's client has a connection, which tells it before a write that its server has crashed. */
function mayRepeat(trial: Trial, actions: readonly string[]): boolean {
  const isWarned =
    trial.scenario.protocol === 'zab' && actions.every((action) => /^(crash|restart|request|wait)/.test(action));
  return !isWarned && isAt(trial, SENDS_ONCE);
}

/** Lets time pass, and returns the messages per second. */
export function measureRate(trial: Trial, duration: Millis): number {
  const sent = () => Object.values(trial.world.nodes).reduce((sum, node) => sum + node.sent, 0);
  const before = sent();
  trial.wait(duration);
  return Math.round(((sent() - before) * 1_000) / duration);
}

export function expectFewMessages(trial: Trial, healthyRate: number): void {
  const usual = fastestClock(trial) * Math.max(healthyRate, LEAST_USUAL_RATE * trial.scenario.servers.length);
  const first = measureRate(trial, WINDOW_MS);
  if (first > BURST * usual) trial.fail(`too many messages: ${first} per second instead of ${healthyRate}`);
  if (first <= 1.5 * usual) return;
  const [early, late] = [measureRate(trial, 2 * WINDOW_MS), measureRate(trial, 2 * WINDOW_MS)];
  const isGrowing = late > 1.25 * Math.max(early, 2 * usual);
  if (isGrowing || late > STEADY * usual)
    trial.fail(`too many messages: ${early} and then ${late} per second instead of ${healthyRate}`);
}
