/** Who holds each lock at the end of a run, and who only thinks or thought so. */
import type { Statement } from '#model/story/conclusion.ts';
import { isSure, sureAmong } from '#protocols/shared/locks/verify/beliefs.ts';
import type { BreachParams } from '#protocols/shared/locks/verify/breaches.ts';
import { rivals } from '#protocols/shared/locks/verify/counts.ts';
import { grantNamed, inForceAmong } from '#protocols/shared/locks/verify/ledger.ts';
import { rankAt, revivedIn, silenceOf, tellLoss, worldBefore, wronglyEnded, type LockEnding } from './ending.ts';
import { leadersIn } from './service.ts';
import type { WaitStatement } from './waits.ts';

/** The topic of every statement that two clients hold one lock, or think so. */
export const TWO_HOLDERS = 'two holders';

export function tellHolders(end: LockEnding): readonly string[] {
  const { world, strings } = end;
  const { ledger, periods, beliefs } = end.observed;
  const locks = new Set([...ledger.grants, ...periods].flatMap(({ lock }) => lock ?? []));
  return [...locks].map((lock) => {
    const grants = inForceAmong(ledger.grants).filter((grant) => grant.lock === lock);
    const [first, second] = grants;
    if (first === undefined) {
      const revived = revivedIn(end, world, lock);
      return revived === undefined ? strings.free(lock) : strings.revived(revived);
    }
    const { status } = world.nodes[first.client]!;
    const isUnused = status === 'up' && !sureAmong(beliefs).some(({ grant }) => grant === first.id);
    if (second === undefined) return isUnused ? strings.unused(first) : strings.holds(first, status);
    return strings.holdTogether(
      grants.map(({ client }) => client),
      lock,
      grants.every(({ mode }) => mode === 'shared'),
    );
  });
}

/** The clients that still think they hold a lock that they have lost. */
export function tellMistaken(end: LockEnding): readonly Statement[] {
  const { ledger, beliefs } = end.observed;
  return sureAmong(beliefs).flatMap(({ client, lock, grant: id }): readonly Statement[] => {
    const grant = grantNamed(ledger, id);
    if (grant?.end === null) return [];
    const holder = inForceAmong(ledger.grants).find((one) => one.lock === lock && one.client !== client);
    const text = end.strings.mistaken(client, lock, holder?.client ?? null);
    const sequel = tellLoss(end, grant);
    const about = holder === undefined ? [] : [TWO_HOLDERS, `${client} ${lock}`];
    return [{ rank: 'blocked', kind: 'failure', text, about, ...(sequel && { sequel }) }];
  });
}

/**
 * The latest grant that ended without an unlock. It is only a detail if one of the `waits` already says as much, or if its
 * client never learned of it and has got another since.
 */
export function tellLatestLoss(end: LockEnding, waits: readonly WaitStatement[]): readonly Statement[] {
  const { ledger, beliefs } = end.observed;
  const grant = ledger.grants.findLast((one) => one.end !== null && one.end.why !== 'released');
  if (grant === undefined) return [];
  const isTold = silenceOf(end, grant) !== 'cut' && waits.some(({ expired }) => expired === grant);
  const own = beliefs.filter(({ client, lock }) => client === grant.client && lock === grant.lock);
  const isReplaced = own.every((one) => one.grant !== grant.id) && own.some(({ from }) => from > grant.from);
  return [{ rank: isTold || isReplaced ? 'detail' : rankAt(end, grant.end!.at), text: tellLoss(end, grant)! }];
}

export function tellWrongEnd(end: LockEnding): readonly Statement[] {
  const grant = wronglyEnded(end);
  const why = grant?.end?.why;
  if (grant === undefined || (why !== 'expired' && why !== 'removed' && why !== 'lost')) return [];
  return [{ rank: 'harm', kind: 'violation', ...end.strings.lostWrongly(grant.client, grant.lock, why) }];
}

/**
 * The latest time that two clients relied on one lock, even if the service never ruled that out. While both still do,
 * `tellMistaken` says so. If the resource has just refused an access and nothing was violated, that `verdict` comes first.
 */
export function tellOverlap(end: LockEnding, verdict: Statement | undefined): readonly Statement[] {
  const { beliefs, ledger } = end.observed;
  const sure = beliefs.filter(({ doubt }) => !doubt);
  const pairs = sure.flatMap((later, index) =>
    sure
      .slice(0, index)
      .filter((earlier) => rivals(earlier, later) && later.from < (earlier.to ?? Infinity))
      .map((earlier) => [earlier, later] as const),
  );
  const pair = pairs.at(-1);
  if (pair === undefined || pair.every(isSure)) return [];
  const [first, second] = pair;
  const text = end.strings.overlapped(first.client, second.client, first.lock);
  const about = [TWO_HOLDERS, 'overlap'];
  const isContained = verdict?.rank === 'result' && !end.failures.some(({ isViolated }) => isViolated);
  if (isContained) return [{ rank: 'result', kind: 'failure', text, about }];
  const sequel = tellLoss(end, grantNamed(ledger, first.grant));
  return [{ rank: 'loss', kind: 'failure', text, about, ...(sequel && { sequel }) }];
}

/** Two holders according to the service, or else according to the clients if the run guarantees that they notice. */
export function tellTwoHolders({ failures, observed, strings, moments }: LockEnding): readonly Statement[] {
  const twice = failures.find(({ name }) => name === 'OneHolder');
  if (twice !== undefined) {
    const cause = twice.isViolated ? undefined : observed.unpromised.find(({ property }) => property === twice.name);
    const text = strings.grantedTwice(twice.params as BreachParams['OneHolder'], cause?.because ?? null);
    return [{ rank: 'harm', kind: 'violation', text, about: [TWO_HOLDERS] }];
  }
  const stale = failures.find(({ name, isViolated }) => name === 'BeliefInside' && isViolated);
  if (stale === undefined) return [];
  const { client, lock } = stale.params as BreachParams['BeliefInside'];
  const { now } = moments[stale.seq!]!.world;
  const sure = observed.beliefs.filter((one) => one.lock === lock && !one.doubt && (one.to ?? now) >= now);
  const own = sure.find((one) => one.client === client && one.from <= now);
  const rival = own && sure.find((one) => rivals(one, own) && one.from < (own.to ?? Infinity));
  if (rival === undefined) return [];
  const text = strings.overlapped(client, rival.client, lock);
  return [{ rank: 'harm', kind: 'violation', text, about: [TWO_HOLDERS] }];
}

/** A lock-delay that a change of leader cut short. */
export function tellShortDelay(end: LockEnding): readonly Statement[] {
  const failure = end.failures.find(({ name, isViolated }) => name === 'DelayHeld' && !isViolated);
  if (failure === undefined) return [];
  const { client, lock, after, delay } = failure.params as {
    client: string;
    lock: string;
    after: number;
    delay: number;
  };
  const { node, world } = end.moments[failure.seq!]!;
  if (leadersIn(end.service, worldBefore(end, world.now - after), end.observed.cluster)[0] === node) return [];
  return [
    { rank: 'loss', kind: 'failure', text: end.strings.delayCut(client, lock, after, delay), about: [failure.name] },
  ];
}

const MOST_GRANTS = 5;

/** The order of the latest lock's last grants, with their tokens. Empty unless the lock has changed hands. */
export function tellGrants({ observed: { ledger }, strings }: LockEnding): readonly string[] {
  const all = ledger.grants.filter(({ lock }) => lock === ledger.grants.at(-1)!.lock);
  const grants = all.slice(-MOST_GRANTS);
  const clients = grants.map(({ client }) => client);
  if (new Set(clients).size < 2) return [];
  const tokens = grants.some(({ token }) => token === null) ? [] : grants.map(({ token }) => String(token));
  return [strings.grantOrder(grants[0]!.lock, clients, tokens, all.length > grants.length)];
}
