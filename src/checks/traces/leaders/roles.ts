/** Follows each server's role through its own lines. Events are given by their indices. */
import type { Departure, Execution, LoggedRole, LoggedSystem } from '#checks/traces/trace.ts';
import type { Report } from './reports.ts';

export interface ReportedLog extends Execution {
  readonly system: LoggedSystem;
  /** One per event. */
  readonly reports: readonly (Report | null)[];
  /** Which ZooKeeper servers log that they have synchronised. */
  readonly phases: 'none' | 'leaders' | 'all';
}

/** The time that a server spent in one role and term. */
export interface Tenure {
  readonly lane: number;
  readonly role: LoggedRole;
  readonly from: number;
  term: number | null;
  /** The line that ended it, if any. */
  end: Departure | null;
  /** The last line of the same process, up to the end. */
  last: number;
  synced: number | null;
}

/** A process writes a few lines before the one that shows that it has started or woken up. */
export const PREAMBLE_MS = 1_000;

/** Infinity if the log has no usable times. */
export function msBetween({ clock }: Execution, from: number, to: number): number {
  return clock === undefined ? Infinity : clock.times[to]! - clock.times[from]!;
}

/** The events of each lane that have a report. */
export function reportsByLane({ reports, events }: ReportedLog): ReadonlyMap<number, readonly number[]> {
  const reported = [...reports.keys()].filter((event) => reports[event] !== null);
  return Map.groupBy(reported, (event) => events[event]!.lane);
}

/** Whether the first of two consecutive reports is from a process that is starting. */
export function isStart(report: Report | null | undefined, next: Report | null | undefined): boolean {
  return report != null && (report.kind === 'starting' || (report.role === 'follower' && next?.kind === 'started'));
}

export function findTenures(log: ReportedLog): readonly Tenure[] {
  const lines = log.lanes.map((): number[] => []);
  for (const [event, { lane }] of log.events.entries()) lines[lane]!.push(event);
  return lines.flatMap((own, lane) => followServer(log, lane, own)).toSorted((a, b) => a.from - b.from);
}

function followServer(log: ReportedLog, lane: number, lines: readonly number[]): readonly Tenure[] {
  const tenures: Tenure[] = [];
  let settled = 0;
  for (const [place, event] of lines.entries()) {
    while (settled + 1 < place && msBetween(log, lines[settled + 1]!, event) > PREAMBLE_MS) settled += 1;
    const report = log.reports[event] ?? null;
    const open = (): Tenure | undefined => (tenures.at(-1)?.end === null ? tenures.at(-1) : undefined);
    const before = open();
    if (before !== undefined) before.last = event;
    if (report === null) continue;
    const hasStarted = isStart(report, log.reports[lines[place + 1] ?? -1]);
    if (before !== undefined && (hasStarted || report.kind === 'stopped')) {
      before.end = { event, cause: hasStarted ? 'restarted' : report.ending };
      if (hasStarted) before.last = Math.max(before.from, lines[settled]!);
    }
    if (report.kind === 'past-term') addPastTerm(tenures.at(-2), report);
    const role = roleIn(report);
    if (role === undefined) continue;
    const current = open();
    if (current === undefined || !continues(log, current, event)) {
      if (current !== undefined) current.end = { event, cause: report.ending };
      // Older versions of HashiCorp's Raft log the term only when the campaign begins.
      const hasWon = role === 'leader' && current?.role === 'candidate' && log.clock !== undefined;
      tenures.push({
        lane,
        role,
        from: event,
        term: hasWon ? current.term : null,
        end: null,
        last: event,
        synced: null,
      });
    }
    const tenure = tenures.at(-1)!;
    tenure.term = report.term ?? tenure.term;
    if (report.isSynced) tenure.synced ??= event;
  }
  return tenures;
}

/** etcd's lines about its leader imply a role, which matters if the other lines were filtered out. */
export function roleIn({ system, kind, role, self, leader, hasLed }: Report): LoggedRole | undefined {
  if (system !== 'etcd' || kind === 'role') return role;
  if (kind === 'names-leader') return leader === self ? 'leader' : 'follower';
  return kind === 'lost-leader' && hasLed ? 'follower' : undefined;
}

/** Whether a leader writes this line when it stops leading. After any other, the line that says when is missing. */
export function endsLeading({ system, kind, role, hasLed }: Report): boolean {
  return (
    hasLed || kind === 'starting' || kind === 'stopped' || role === (system === 'zookeeper' ? 'looking' : 'follower')
  );
}

/** Several lines announce one role. If the first of them is repeated, a leader has been elected again. */
function continues({ events, reports }: ReportedLog, { role, term, from }: Tenure, event: number): boolean {
  const report = reports[event]!;
  if (role !== roleIn(report)) return false;
  if (term !== null && report.term !== null) return term === report.term;
  const wording = (line: number): string => events[line]!.title.replace(/\d+/g, '');
  return role !== 'leader' || wording(from) !== wording(event);
}

/** A ZooKeeper server votes for itself with the epoch in which it last synchronised. */
function addPastTerm(tenure: Tenure | undefined, { self, leader, term }: Report): void {
  if (tenure?.synced != null && self === leader && term !== 0) tenure.term ??= term;
}
