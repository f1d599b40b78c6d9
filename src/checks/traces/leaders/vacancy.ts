/** Finds the gap after a leader of HashiCorp's Raft has left office, which even a log of only warnings can show. */
import { TIMEOUT_MS } from './continuity.ts';
import type { Leader } from './elections.ts';
import type { Cluster, Period } from './gaps.ts';
import { isCampaign } from './reports.ts';
import { msBetween } from './roles.ts';

/** Adds that gap to those between this leader and the next, or extends the first of them that overlaps it. */
export function addVacancy(
  cluster: Cluster,
  gaps: readonly Period[],
  leader: Leader | undefined,
  next: Leader | undefined,
): readonly Period[] {
  if (cluster.log.system !== 'hashicorp' || leader?.end == null) return gaps;
  const { end } = leader;
  const until = findVacancyEnd(cluster, leader, end.event);
  if (until === null || until >= (next?.from ?? Infinity)) return gaps;
  const overlapping = gaps.find(({ event, to }) => event <= until && (to ?? Infinity) >= end.event);
  if (overlapping === undefined)
    return [...gaps, { ...end, to: until, isMinimum: true } as const].toSorted((a, b) => a.event - b.event);
  return gaps.map((gap) => (gap === overlapping && gap.event > end.event ? { ...gap, ...end } : gap));
}

/**
 * A follower that times out names its leader, so it has not voted for a successor since it last heard from that one.
 * There can be no successor while too few other servers remain for a majority. After that, one may have won without a
 * warning, even if a further server times out later.
 */
function findVacancyEnd({ log, lines, voters, ids, size }: Cluster, { lane }: Leader, left: number): number | null {
  const followers = [...voters].filter((voter) => voter !== lane);
  const timeouts = followers
    .flatMap((follower) => lines.get(follower)!.find((line) => line > left && log.reports[line] !== null) ?? [])
    .filter((line) => log.reports[line]!.formerLeader && msBetween(log, left, line) <= TIMEOUT_MS.hashicorp);
  const addressIn = (line: number): string => log.reports[line]!.formerLeader!;
  // If all other servers name the same leader, it can only be this one.
  const isUnanimous = timeouts.length === size - 1 && new Set(timeouts.map(addressIn)).size === 1;
  const witnesses = timeouts.filter((line) => {
    const named = ids.get(addressIn(line)) ?? ids.get(addressIn(line).replace(/:\d+$/, ''));
    return named === undefined ? isUnanimous : named === lane;
  });
  const until = witnesses.toSorted((a, b) => b - a)[Math.ceil(size / 2) - 1];
  if (until === undefined) return null;
  // The same server may have been elected again.
  const campaign = lines
    .get(lane!)!
    .find((line) => line > left && log.reports[line] != null && isCampaign(log.reports[line]));
  return Math.min(until, campaign ?? Infinity);
}
