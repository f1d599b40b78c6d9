/** Finds the leaders: from their own lines, or else from what other servers say about them. */
import type { Election } from '#checks/traces/trace.ts';
import { msBetween, type ReportedLog, type Tenure } from './roles.ts';

export interface Leader {
  readonly election: Election;
  /** Null if only other servers' lines show this leader. */
  readonly tenure: Tenure | null;
}

/** How far apart a ZooKeeper leader and its followers may log the same election. */
const SAME_ELECTION_MS = 5_000;

/** Maps the ids and names that the lines use to lanes. */
function identifyServers({ lanes, events, reports }: ReportedLog): ReadonlyMap<string, number> {
  const ids = new Map(lanes.map((name, lane) => [name, lane]));
  const previous = new Map<number, string | undefined>();
  for (const [event, report] of reports.entries()) {
    if (report === null) continue;
    const { lane } = events[event]!;
    if (report.self !== undefined) ids.set(report.self, lane);
    // A new Consul leader announces its own name.
    const isOwnName = report.kind === 'names-leader' && report.term === null && previous.get(lane) === 'leader';
    if (isOwnName && report.leader !== undefined && !ids.has(report.leader)) ids.set(report.leader, lane);
    previous.set(lane, report.role);
  }
  return ids;
}

/** In the order of their terms if that is known, because clocks may differ. */
export function findLeaders(log: ReportedLog, tenures: readonly Tenure[]): readonly Leader[] {
  const leading = tenures.filter(({ role }) => role === 'leader');
  const logsSync = leading.some(({ synced }) => synced !== null);
  const own = leading.map((tenure): Leader => {
    const { lane, term, from, synced } = tenure;
    const kind = logsSync && synced === null ? 'no-quorum' : 'elected';
    return { tenure, election: { kind, event: synced ?? from, leader: log.lanes[lane]!, term } };
  });
  const reported = log.system === 'zookeeper' ? findUnnamed(log, tenures) : findNamed(log, tenures);
  const all = [...own, ...reported.map((election) => ({ election, tenure: null }))];
  const terms = new Set(all.map(({ election }) => election.term));
  const key = terms.size === all.length && !terms.has(null) ? 'term' : 'event';
  return all.toSorted((a, b) => a.election[key]! - b.election[key]!);
}

function findNamed(log: ReportedLog, tenures: readonly Tenure[]): readonly Election[] {
  const { lanes, reports, clock } = log;
  const ids = identifyServers(log);
  const leading = tenures.filter(({ role }) => role === 'leader');
  // A server's own account of a term comes first: etcd 3.2 can name a leader that was only a candidate.
  const accounts = tenures.filter(({ role, end, term }) => term !== null && (role === 'leader' || end !== null));
  const known = new Set([
    ...accounts.map(({ lane, term }) => `${lanes[lane]} ${term}`),
    ...leading.map(({ lane }) => `${lanes[lane]} null`),
  ]);
  const elections = new Set(leading.map(({ from }) => from));
  // The address that a new follower logs can be out of date, and counts only if the servers' own addresses are known.
  const usesAddresses =
    !reports.some((one) => one?.kind === 'names-leader') && reports.some((one) => one?.self !== undefined);
  const found: Election[] = [];
  let latest = '';
  for (const [event, report] of reports.entries()) {
    if (elections.has(event)) latest = '';
    if (report?.leader === undefined || (report.term === null && clock === undefined)) continue;
    if (usesAddresses ? report.role !== 'follower' : report.kind !== 'names-leader') continue;
    const leader = lanes[ids.get(report.leader) ?? -1] ?? report.leader;
    const key = `${leader} ${report.term}`;
    if (known.has(key) || key === latest) continue;
    if (report.term !== null) known.add(key);
    latest = key;
    found.push({ kind: 'reported', event, leader, term: report.term });
  }
  return found;
}

/** A ZooKeeper follower shows that there is a leader, even if that leader's log is missing. */
function findUnnamed(log: ReportedLog, tenures: readonly Tenure[]): readonly Election[] {
  const leading = tenures.filter(({ role }) => role === 'leader');
  const found: Election[] = [];
  let next = 0;
  let explainedUntil = -1;
  /** The servers that have followed the latest leader. */
  const followers = new Map<number, Tenure>();
  for (const tenure of tenures) {
    const { lane, role, from, term } = tenure;
    if (role !== 'follower') continue;
    for (; next < leading.length && msBetween(log, from, leading[next]!.from) < SAME_ELECTION_MS; next += 1) {
      explainedUntil = Math.max(explainedUntil, leading[next]!.last);
      followers.clear();
    }
    const joinsOthers = [...followers.values()].some(({ end }) => end === null || end.event > from);
    const joinsLate = !followers.has(lane) && leading[next - 1]?.end === null;
    followers.set(lane, tenure);
    const isNearElection = next > 0 && msBetween(log, leading[next - 1]!.from, from) < SAME_ELECTION_MS;
    if (from <= explainedUntil || isNearElection || joinsOthers || joinsLate || log.clock === undefined) continue;
    found.push({ kind: 'reported', event: from, leader: null, term });
  }
  return found;
}
