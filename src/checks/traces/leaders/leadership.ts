/** Works out who led and when from the logs of etcd, ZooKeeper or HashiCorp's Raft. */
import type { Execution, LeaderStatement, Leadership, LoggedSystem, RoleBand } from '#checks/traces/trace.ts';
import { findLeaders, type Leader } from './elections.ts';
import { findGaps } from './gaps.ts';
import { findOwnName, readReport, type Report } from './reports.ts';
import { findTenures, msBetween, type ReportedLog, type Tenure } from './roles.ts';

/** Smaller differences may come from rounding. */
const LEAST_SKEW_MS = 2;

/**
 * Returns null if no line reports a role. Without usable times, only the elections are listed. `unassigned` is the lane of
 * the lines whose server is unknown.
 */
export function findLeadership(execution: Execution, unassigned: string | null): Leadership | null {
  const all = execution.events.map((event) => (execution.lanes[event.lane] === unassigned ? null : readReport(event)));
  const [system, ...otherSystems] = rankSystems(all);
  if (system === undefined) return null;
  const servers = nameServers(execution, all);
  const log: ReportedLog = {
    ...execution,
    lanes: servers,
    system,
    reports: all.map((one) => (one?.system === system ? one : null)),
  };
  const tenures = findTenures(log);
  const found = findLeaders(log, tenures);
  const elections = found.map(({ election }) => election);
  if (log.clock === undefined) return { system, otherSystems, servers, bands: [], statements: elections };
  const leaders = found.filter(({ election }) => election.kind !== 'no-quorum');
  const size = new Set(tenures.map(({ lane }) => lane)).size;
  const cluster = { log, size, tenures: new Map(tenures.map((tenure) => [tenure.from, tenure])) };
  const gaps = [undefined, ...leaders].map((leader, index) => findGaps(cluster, leader, leaders[index]));
  const replaced = new Map(
    leaders.map(({ tenure }, index) => {
      const next = leaders[index + 1]?.election.event ?? null;
      const gap = gaps[index + 1]!.find(({ to }) => to === next);
      return [tenure, gap?.lastLine ?? gap?.event ?? next];
    }),
  );
  const bands = tenures.map((tenure) => toBand(tenure, replaced.get(tenure) ?? Infinity));
  const history = [...elections, ...gaps.flat()].toSorted((a, b) => a.event - b.event);
  return { system, otherSystems, servers, bands, statements: [...findContradictions(log, leaders), ...history] };
}

/** The only lane of pasted text or of `etcd.log` is not named after its server. */
function nameServers({ lanes, events }: Execution, reports: readonly (Report | null)[]): readonly string[] {
  if (lanes.length > 1 || /\d/.test(lanes[0]!)) return lanes;
  return [findOwnName(events) ?? reports.find((report) => report?.self !== undefined)?.self ?? lanes[0]!];
}

/** The system with the most lines about roles comes first. */
function rankSystems(reports: readonly (Report | null)[]): readonly LoggedSystem[] {
  const counts = new Map<LoggedSystem, number>();
  for (const report of reports)
    if (report?.kind === 'role' || report?.kind === 'names-leader')
      counts.set(report.system, (counts.get(report.system) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1]).map(([system]) => system);
}

function toBand({ lane, role, term, from, last, end }: Tenure, replaced: number): RoleBand {
  return { lane, role, term, from, confirmed: Math.max(from, Math.min(last, replaced)), to: end?.event ?? null };
}

/** The first term that was won twice, and the line that is furthest ahead of an election that must have preceded it. */
function findContradictions(log: ReportedLog, leaders: readonly Leader[]): readonly LeaderStatement[] {
  const won = new Map<number, number>();
  for (const {
    election: { term, event },
    tenure,
  } of leaders) {
    if (term === null || tenure === null) continue;
    if (won.has(term)) return [{ kind: 'same-term', event, to: won.get(term)!, term }];
    won.set(term, event);
  }
  let worst: readonly LeaderStatement[] = [];
  let most = LEAST_SKEW_MS;
  for (const [event, report] of log.reports.entries()) {
    const to = report?.kind === 'names-leader' ? won.get(report.term ?? -1) : undefined;
    if (to === undefined) continue;
    const skew = msBetween(log, event, to) - (log.clock!.isCoarse[event] ? 1_000 : 0);
    if (skew <= most) continue;
    most = skew;
    worst = [{ kind: 'skew', event, to }];
  }
  return worst;
}
