/** Who waited for a lock, for how long and why. */
import type { Statement } from '#model/story/conclusion.ts';
import type { NodeId } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import type { Moment, World } from '#model/world.ts';
import { inForceAmong, type GrantRecord } from '#protocols/shared/locks/verify/ledger.ts';
import type { Period } from '#protocols/shared/locks/verify/periods.ts';
import { hasFailedCheck, rankAt, revivedIn, silenceOf, worldBefore, wronglyEnded, type LockEnding } from './ending.ts';
import { clientIn } from './scene.ts';
import { leadersIn, obstacleFor } from './service.ts';

export interface WaitStatement extends Statement {
  /** The grant whose expiry it gives as a cause. */
  readonly expired?: GrantRecord | undefined;
  /** The client's watch is the cause, which may also have held up the clients behind it. */
  readonly isWatchStuck?: boolean;
}

interface Explanation extends Pick<WaitStatement, 'expired' | 'isWatchStuck'> {
  readonly causes: readonly string[];
  /** An ordinary wait is one behind a holder that unlocked. */
  readonly isOrdinary?: boolean;
}

/** Tells each client's latest wait, stuck watches first and then newest first. An immediate grant is not a wait. */
export function tellWaits(end: LockEnding, isWanted: (wait: Period) => boolean = () => true): readonly WaitStatement[] {
  const { cluster, periods } = end.observed;
  return cluster.clients
    .flatMap((client) => periods.findLast(({ node, kind }) => node === client && kind === 'waiting') ?? [])
    .filter(isWanted)
    .toSorted((a, b) => b.from - a.from)
    .flatMap((wait) => tellWait(end, wait) ?? [])
    .toSorted((a, b) => Number(b.isWatchStuck === true) - Number(a.isWatchStuck === true));
}

function tellWait(end: LockEnding, wait: Period): WaitStatement | null {
  const { strings, world, observed } = end;
  const { node, from, to } = wait;
  const isGranted = observed.beliefs.some((belief) => belief.client === node && belief.from === to);
  const hasCrashed = observed.periods.some((one) => one.node === node && one.kind === 'down' && one.from === to);
  if (hasCrashed && !isGranted) return null;
  const { causes, isOrdinary, expired, isWatchStuck = false } = explainWait(end, wait, isGranted);
  const facts = [node, wait.lock!, (to ?? world.now) - from, causes] as const;
  if (to === null) {
    const owns =
      isWatchStuck && inForceAmong(observed.ledger.grants).some((one) => one.client === node && one.lock === wait.lock);
    const text = owns ? strings.ownsUntold(node, wait.lock!, causes) : strings.stillWaits(...facts);
    return { rank: 'blocked', kind: 'open', text, isWatchStuck };
  }
  const rank = rankAt(end, to);
  if (!isGranted) return { rank, kind: 'lost', text: strings.gaveUp(...facts), isWatchStuck };
  if (causes.length === 0) return null;
  return {
    rank: isOrdinary && rank === 'result' ? 'state' : rank,
    kind: 'clients',
    text: strings.waited(...facts),
    expired,
  };
}

function explainWait(end: LockEnding, wait: Period, isGranted: boolean): Explanation {
  const {
    service,
    observed: { cluster },
    strings: { causes: words },
  } = end;
  const { node, from, to } = wait;
  const last = to === null ? end.world : worldBefore(end, to);
  const during = end.moments.map(({ world }) => world).filter(({ now, seq }) => now >= from && seq <= last.seq);
  const relevant = isGranted ? during.filter(hasStarted) : [last];
  const found = relevant.map((world) => obstacleFor(service, world, cluster, node)).find(Boolean);
  const obstacle = found === 'outage' && service.grantor !== 'server' ? 'noMajority' : found;
  const watch = blameWatch(end, wait, isGranted);
  if (obstacle && !isGranted) return { causes: [words[obstacle](to === null, node)], isOrdinary: false };
  if (watch !== null && !isGranted) return { causes: [watch], isWatchStuck: true };
  const server = (clientIn(last, node)?.library as { readonly server?: NodeId } | undefined)?.server;
  if (!isGranted && service.hasStickyClients && server !== undefined && !reaches(last, node, server))
    return { causes: [words.hung(server)], isOrdinary: false };
  const leaders = new Set(during.map((world) => leadersIn(service, world, cluster)[0]));
  const hadElection = isGranted && service.grantor === 'log' && leaders.size > 1;
  const delay = obstacle ? words[obstacle](false, node) : (watch ?? (hadElection ? words.election : null));
  const delays = delay === null ? [] : [delay];
  const revived = relevant.map((world) => revivedIn(end, world, wait.lock!)).find(Boolean);
  if (revived !== undefined) return { causes: [words.revived(revived.client), ...delays] };
  const { causes, isOrdinary = false, expired } = blameHolder(end, wait, isGranted);
  return { causes: [...causes, ...delays], isOrdinary: isOrdinary && delays.length === 0, expired };
}

/** The nodes start one by one at time 0, which is not an outage. */
const hasStarted = ({ now, nodes }: World): boolean => now > 0 || Object.values(nodes).every(({ boots }) => boots > 0);

function blameWatch({ service, moments }: LockEnding, { node, from, to }: Period, isGranted: boolean): string | null {
  if (service.blameWatch === undefined) return null;
  const isOver = ({ world }: Moment) => world.now === to && clientIn(world, node)?.current?.phase !== 'waiting';
  const last = to === null ? moments.length : moments.findIndex(isOver) + 1;
  const during = moments.slice(0, last).filter(({ world }) => world.now >= from);
  if (during.length === 0) return null;
  return service.blameWatch(during, node, to === null ? 'open' : isGranted ? 'granted' : 'failed');
}

function blameHolder(end: LockEnding, { node, lock, from, to }: Period, isGranted: boolean): Explanation {
  const {
    observed: { cluster, ledger },
    strings: { causes: words },
  } = end;
  const until = to ?? end.world.now;
  const rivals = ledger.grants.filter(
    (one) => one.lock === lock && one.from <= until && (one.client !== node || one.from < from),
  );
  if (!isGranted) {
    const holder = rivals.findLast((one) => one.end === null || one.end.at > until);
    if (holder === undefined) return { causes: [] };
    const { status } = (to === null ? end.world : worldBefore(end, to)).nodes[holder.client]!;
    return { causes: [words.holder(holder.client, status, to === null)] };
  }
  const ended = rivals.filter((one) => one.end !== null && one.end.at > from && one.end.at <= until);
  const holder = ended.findLast((one) => one.end!.why === 'expired') ?? ended.at(-1);
  if (holder === undefined) return { causes: [] };
  const { why, at } = holder.end!;
  const hadToExpire = why === 'expired' && end.service.hasLease?.(cluster) !== false && holder !== wronglyEnded(end);
  const expiry = hasFailedCheck(end, holder) ? words.nodeCheck : words.expiry;
  const held = hadToExpire ? expiry(holder.client, silenceOf(end, holder)) : words.holder(holder.client, 'up', false);
  const delay = Number(cluster.config['lockDelay'] ?? 0);
  const wasDelayed = why !== 'released' && delay > 0 && until - at >= delay;
  return {
    causes: wasDelayed ? [held, words.lockDelay] : [held],
    isOrdinary: why === 'released',
    expired: hadToExpire ? holder : undefined,
  };
}
