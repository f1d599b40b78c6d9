/**
 * Finds the periods without a known leader. One begins when the leader logs the end of its role, when most servers have
 * given up on it, or when one gives up and the leader writes nothing more. Silence alone shows nothing, and neither does one
 * server that campaigns while the leader carries on.
 */
import type { LeaderGap } from '#checks/traces/trace.ts';
import type { Leader } from './elections.ts';
import type { Report } from './reports.ts';
import { msBetween, PREAMBLE_MS, type ReportedLog, type Tenure } from './roles.ts';

export interface Cluster {
  readonly log: ReportedLog;
  /** The number of servers that report a role. */
  readonly size: number;
  /** Tenures by their first event. */
  readonly tenures: ReadonlyMap<number, Tenure>;
}

/** A server that follows again without naming its leader may only have voted, unless it stays a follower for this long. */
const SETTLED_MS = { hashicorp: 10_000, zookeeper: 2_000 } as const;

/** The gaps between one leader's election and the next. There is no leader before the first, and no next after the last. */
export function findGaps(cluster: Cluster, leader: Leader | undefined, next: Leader | undefined): readonly LeaderGap[] {
  const { log, size } = cluster;
  const to = next?.election.event ?? null;
  const ownEnd = leader?.tenure?.end ?? null;
  const limit = Math.min(to ?? log.events.length, ownEnd?.event ?? Infinity);
  const gaps: LeaderGap[] = [];
  /** For each server that is without the leader, the gap that would begin where it gave up. */
  const doubts = new Map<number, LeaderGap>();
  let lastLine = leader?.tenure == null ? null : leader.election.event;
  let lastActive = -1;
  let open: LeaderGap | undefined;
  const firstUnanswered = (): LeaderGap | undefined => [...doubts.values()].find(({ event }) => event > lastActive);
  for (let event = (leader?.election.event ?? -1) + 1; event < limit; event += 1) {
    const { lane } = log.events[event]!;
    const report = log.reports[event] ?? null;
    if (lane === leader?.tenure?.lane) {
      lastLine = event;
      if (ownEnd?.cause !== 'restarted' || msBetween(log, event, ownEnd.event) > PREAMBLE_MS) lastActive = event;
    } else if (report !== null && givesUp(report, leader?.election.term ?? null)) {
      const cause = isCampaign(report) ? 'gave-up' : 'stopped-following';
      const gap: LeaderGap = { kind: 'gap', event, to, cause, lastLine };
      if ((doubts.get(lane)?.event ?? -1) < lastActive) doubts.delete(lane);
      if (!doubts.has(lane)) doubts.set(lane, gap);
      if (2 * doubts.size > size) open ??= firstUnanswered();
    } else if (namesLeader(report, leader) || (open === undefined && hasSettled(cluster, event, next))) {
      doubts.delete(lane);
      if (open === undefined || 2 * doubts.size > size) continue;
      gaps.push({ ...open, to: event });
      open = undefined;
    }
  }
  open ??= firstUnanswered();
  if (ownEnd?.event === limit) open ??= { kind: 'gap', ...ownEnd, to, lastLine: null };
  return open === undefined ? gaps : [...gaps, open];
}

/** HashiCorp's Raft reports a lost leader when it starts an election, but etcd also does so when it only votes. */
function isCampaign({ system, kind, role }: Report): boolean {
  if (kind === 'lost-leader') return system === 'hashicorp';
  return role === 'candidate' || role === 'pre-candidate' || role === 'looking';
}

function givesUp(report: Report, leaderTerm: number | null): boolean {
  const { kind, role, term } = report;
  if (term === null || leaderTerm === null) return isCampaign(report) || kind === 'lost-leader';
  if (kind === 'past-term' || kind === 'names-leader') return false;
  return term > leaderTerm || (term === leaderTerm && (role === 'pre-candidate' || kind === 'lost-leader'));
}

function namesLeader(report: Report | null, leader: Leader | undefined): boolean {
  if (report?.kind !== 'names-leader' || leader === undefined) return false;
  return report.term === leader.election.term;
}

function hasSettled({ log, tenures }: Cluster, event: number, next: Leader | undefined): boolean {
  const tenure = tenures.get(event);
  if (log.system === 'etcd' || (tenure?.role !== 'follower' && tenure?.role !== 'observer')) return false;
  const until = Math.min(tenure.end?.event ?? Infinity, next?.tenure?.from ?? next?.election.event ?? Infinity);
  return until === Infinity || msBetween(log, event, until) > SETTLED_MS[log.system];
}
