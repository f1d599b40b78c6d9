/** What the parts of a lock's conclusion read from the end of a run. */
import type { EndOfRun } from '#model/story/conclusion.ts';
import type { Millis } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { LockConclusionStrings, Silence } from '#protocols/shared/locks/strings/en-conclusion.ts';
import type { GrantRecord } from '#protocols/shared/locks/verify/ledger.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { obstacleFor, type Service } from './service.ts';

export interface LockEnding extends EndOfRun<unknown, unknown, unknown, LockObserved> {
  readonly service: Service;
  readonly strings: LockConclusionStrings;
}

export function worldBefore({ moments }: LockEnding, time: Millis): World {
  return (moments.findLast(({ world }) => world.now < time) ?? moments[0]!).world;
}

/** Why a holder could not renew its grant when it ended, or cannot now. Null if the run does not show a reason. */
export function silenceOf(end: LockEnding, { client, from, end: ended }: GrantRecord): Silence | null {
  const world = ended === null ? end.world : worldBefore(end, ended.at);
  const { status, boots } = world.nodes[client]!;
  if (status === 'down' || boots > worldBefore(end, from).nodes[client]!.boots) return 'crashed';
  return obstacleFor(end.service, world, end.observed.cluster, client);
}

export function hasFailedCheck(
  { service: { failsCheck }, moments }: LockEnding,
  { client, end }: GrantRecord,
): boolean {
  return failsCheck !== undefined && moments.some((one) => one.world.now === end?.at && failsCheck(one, client));
}

/** The grant whose early end violated the service's guarantee, if any. */
export function wronglyEnded({ failures, moments, observed }: LockEnding): GrantRecord | undefined {
  const failure = failures.find(({ name, isViolated }) => name === 'EndsRightly' && isViolated);
  if (failure === undefined) return undefined;
  const { client, lock } = failure.params;
  const { now } = moments[failure.seq!]!.world;
  return observed.ledger.grants.find((one) => one.client === client && one.lock === lock && one.end?.at === now);
}

/** The grant that had ended before this world, but is stored again because the service has lost that write. */
export function revivedIn({ service, observed }: LockEnding, world: World, lock: string): GrantRecord | undefined {
  const id = service.storedGrant?.(world, observed.cluster, lock);
  const grant = observed.ledger.grants.findLast((one) => one.id === id && one.lock === lock);
  return grant?.end && grant.end.at < world.now ? grant : undefined;
}

/** How a client lost a grant. Null if it still has it, or released it. */
export function tellLoss(end: LockEnding, grant: GrantRecord | undefined): string | null {
  if (grant?.end == null || grant.end.why === 'released') return null;
  const { strings, service, observed } = end;
  const {
    client,
    lock,
    end: { why, at },
  } = grant;
  if (why === 'expired' && service.hasLease?.(observed.cluster) === false) return strings.disconnected(client, lock);
  if (grant === wronglyEnded(end) && why !== 'operator') return strings.lostWrongly(client, lock, why).text;
  const early = observed.unpromised.find(({ property }) => property === 'EndsRightly');
  if (early?.at === at && early.params['client'] === client) return strings.endedEarly(client, lock, early.because);
  if (hasFailedCheck(end, grant)) return strings.failedCheck(client, lock, silenceOf(end, grant));
  return strings.lostLock[why](client, lock, silenceOf(end, grant));
}

/** What happened before the user's last request is not that request's result. */
export function rankAt({ lastRequest, moments }: LockEnding, time: Millis): 'result' | 'detail' {
  return lastRequest === null || time > moments[lastRequest.invoked.seq]!.world.now ? 'result' : 'detail';
}
