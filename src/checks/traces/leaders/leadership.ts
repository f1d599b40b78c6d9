/** Works out who led and when from the logs of etcd, ZooKeeper or HashiCorp's Raft. */
import { countWhile } from '#base/binary-search.ts';
import type {
  Departure,
  Execution,
  LeaderGap,
  LeaderStatement,
  Leadership,
  LoggedSystem,
  RoleBand,
} from '#checks/traces/trace.ts';
import { measureContinuity } from './continuity.ts';
import { addHandovers, findExits } from './endings.ts';
import { findFirstChanges } from './first-changes.ts';
import { findLeaders, isNewLeader, type Leader } from './elections.ts';
import { findCampaignEnd, findGaps, findOngoingCampaigns, type Cluster } from './gaps.ts';
import { findMembers, type Members } from './members.ts';
import { markPreVotes } from './pre-votes.ts';
import { FATAL_REPORT, findOwnName, isCampaign, isFatal, readReport, readSystem, type Report } from './reports.ts';
import { endsLeading, findTenures, msBetween, type ReportedLog, type Tenure } from './roles.ts';
import { findServerGaps } from './server-gaps.ts';
import { addSilence } from './silence.ts';
import { addVacancy } from './vacancy.ts';

/** Beside the cluster's gaps, a server that finds the leader within this time is not worth mentioning. */
const LEAST_SERVER_GAP_MS = 1_000;
/** Smaller differences may come from rounding. */
const LEAST_SKEW_MS = 2;

/**
 * Returns null if no line reports a role. Without usable times, only the elections are listed. `unassigned` is the lane of
 * the lines whose server is unknown.
 */
export function findLeadership(execution: Execution, unassigned: string | null): Leadership | null {
  const all = execution.events.map((event) => (execution.lanes[event.lane] === unassigned ? null : readReport(event)));
  const fatal = execution.events.map((event) => execution.lanes[event.lane] !== unassigned && isFatal(event));
  const [ranked, ...otherSystems] = rankSystems(all);
  const system = ranked ?? (fatal.includes(true) ? execution.events.flatMap(readSystem)[0] : undefined);
  if (system === undefined) return null;
  const servers = nameServers(execution, all);
  const reports = all.map((one, at) => (fatal[at] ? { ...FATAL_REPORT, system } : one?.system === system ? one : null));
  const log = markPreVotes({ ...execution, lanes: servers, system, reports, phases: findPhases(reports) });
  const tenures = findTenures(log);
  const members = findMembers(log, tenures, unassigned);
  const changes = findFirstChanges(log);
  const found = findLeaders(log, tenures, members, changes);
  const listed = found.map(({ election }) => election);
  const leaders = found.filter(({ election }) => election.kind !== 'no-quorum');
  const cluster = buildCluster(log, members, tenures, found);
  const showsCluster = log.clock !== undefined && members.voters.size > 1;
  const gaps = [undefined, ...leaders].map((leader, index) => {
    if (!showsCluster) return [];
    const next = leaders[index];
    const periods = addVacancy(cluster, findGaps(cluster, leader, next), leader, next);
    return periods.map((gap) => addSilence(cluster, gap, leader));
  });
  const elections = leaders.filter(
    // A ZooKeeper follower's log may not name its leader, but it is a new one if a majority had none.
    (one, index) => isNewLeader(one, leaders[index - 1]) || (one.election.leader === null && gaps[index]!.length > 0),
  ).length;
  const summary = { system, otherSystems, servers, elections };
  if (log.clock === undefined) return { ...summary, bands: [], statements: listed };
  const replaced = new Map(
    leaders.map(({ tenure }, index) => {
      const next = leaders[index + 1]?.election.event ?? null;
      const gap = gaps[index + 1]!.find(({ to }) => to === next);
      return [tenure, gap?.lastLine ?? gap?.event ?? next];
    }),
  );
  const bands = tenures.map((tenure) => toBand(cluster, tenure, replaced.get(tenure) ?? Infinity));
  const periods = gaps.flat().toSorted((a, b) => a.event - b.event);
  const departures = new Map(
    [...changes.values()].flatMap(({ event, cause, hadLed }) => (hadLed ? [[event, cause]] : [])),
  );
  for (const [index, { end, tenure }] of leaders.entries()) {
    if (end === null || (tenure === null && end.cause === 'restarted')) continue;
    // Its successor was already known, so the line in which it stopped leading is missing.
    if (tenure === null && end.event >= (leaders[index + 1]?.from ?? Infinity)) continue;
    // It goes without saying that a leader stops leading once the others have replaced it.
    const isImplied = end.cause !== 'lost-quorum' && gaps[index + 1]!.some(({ to }) => to === leaders[index + 1]?.from);
    if (!isImplied) departures.set(end.event, end.cause);
  }
  const remarks = describeServers(cluster, periods, departures);
  const history = [...listed, ...periods, ...remarks].toSorted((a, b) => placeOf(a) - placeOf(b));
  return { ...summary, bands, statements: [...findContradictions(log, leaders), ...addHandovers(log, history)] };
}

function buildCluster(
  log: ReportedLog,
  members: Members,
  tenures: readonly Tenure[],
  leaders: readonly Leader[],
): Cluster {
  const laneOf = (event: number): number => log.events[event]!.lane;
  const servers = { ...members, ...measureContinuity(log), lines: Map.groupBy(log.events.keys(), laneOf) };
  const departures = new Map(leaders.flatMap(({ end }) => (end === null ? [] : [[end.event, end.cause]])));
  return {
    ...servers,
    serverGaps: Map.groupBy(findServerGaps(servers, departures), ({ event }) => laneOf(event)),
    tenures: new Map(tenures.map((tenure) => [tenure.from, tenure])),
    failed: leaders.flatMap(({ election, tenure }) => (election.kind === 'no-quorum' ? tenure! : [])),
    ongoing: findOngoingCampaigns(log),
  };
}

function findPhases(reports: readonly (Report | null)[]): ReportedLog['phases'] {
  const synced = reports.filter((one) => one?.isSynced);
  if (synced.length > 0) return synced.some((one) => one!.isPhase) ? 'all' : 'leaders';
  return reports.some((one) => one?.isPhase) ? 'all' : 'none';
}

function placeOf({ kind, event }: LeaderStatement): number {
  return kind === 'earlier-leader' ? -1 : event;
}

/** What happened to single servers, unless the cluster's gaps already say it. */
function describeServers(
  cluster: Cluster,
  gaps: readonly LeaderGap[],
  departures: ReadonlyMap<number, Departure['cause']>,
): readonly LeaderStatement[] {
  const { log } = cluster;
  const own = findServerGaps(cluster, departures).filter(({ event, to, isOpen, isMinimum }) => {
    const overlapping = gaps.slice(
      countWhile(gaps.length, (at) => (gaps[at]!.to ?? Infinity) < event),
      countWhile(gaps.length, (at) => gaps[at]!.event <= to),
    );
    const shared = overlapping.map((gap) => msBetween(log, Math.max(event, gap.event), Math.min(to, gap.to ?? to)));
    const ms = shared.reduce((rest, part) => rest - part, msBetween(log, event, to));
    if (overlapping.length > 0) return ms >= LEAST_SERVER_GAP_MS;
    if (departures.has(event) && ms < 1) return false;
    return isOpen || isMinimum || gaps.length === 0 || ms >= LEAST_SERVER_GAP_MS;
  });
  const told = new Set([...gaps, ...own].map(({ event }) => event));
  const stepDowns = [...departures]
    .filter(([event, cause]) => !told.has(event) && cause !== 'restarted' && cause !== 'fatal-error')
    .map(([event, cause]) => ({ kind: 'step-down', event, cause }) as const);
  const exits = findExits(log).filter(({ event }) => !told.has(event) && departures.get(event) !== 'removed');
  return [...own, ...stepDowns, ...exits];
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
    if (
      report !== null &&
      (['role', 'names-leader', 'lost-leader'].includes(report.kind) || report.ending === 'removed')
    )
      counts.set(report.system, (counts.get(report.system) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1]).map(([system]) => system);
}

function toBand(cluster: Cluster, { lane, role, term, from, last, end }: Tenure, replaced: number): RoleBand {
  const { reports } = cluster.log;
  const isEndMissing = role === 'leader' && end !== null && !endsLeading(reports[end.event]!);
  const shown = isCampaign(reports[from]!) ? findCampaignEnd(cluster, from) : isEndMissing ? from : replaced;
  return { lane, role, term, from, confirmed: Math.max(from, Math.min(last, shown)), to: end?.event ?? null };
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
