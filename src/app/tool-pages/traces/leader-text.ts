/** Puts the leaders of a log into words, for the page and the command line. */
import { joinSentences } from '#base/prose.ts';
import type {
  Execution,
  LeaderGap,
  Leadership,
  LeaderStatement,
  LogClock,
  RoleBand,
  ServerGap,
} from '#checks/traces/trace.ts';
import type { Language } from '#model/language.ts';
import { leaderStrings } from './strings/leaders.ts';

interface ToldStatement {
  readonly kind: LeaderStatement['kind'];
  readonly text: string;
  /** Empty if it is not known. */
  readonly time: string;
  /** The events that it rests on. */
  readonly events: readonly number[];
}

export interface ToldLeadership {
  readonly headline: string;
  /** The parts of the headline: the number of elections, and what else the logs show. */
  readonly elections: string;
  readonly findings: readonly string[];
  readonly statements: readonly ToldStatement[];
  readonly caveats: readonly string[];
}

export const DAY_MS = 86_400_000;
const QUOTED_LENGTH = 120;
/** A leader that lasts less than etcd's default heartbeat interval does not end an outage. */
const BRIEF_LEADER_MS = 100;

/** A position on the time axis as `2024-05-01 12:00:00.000`. */
export function formatInstant({ originMs }: LogClock, at: number): string {
  return new Date(originMs + at).toISOString().slice(-24, -1).replace('T', ' ');
}

/** Includes the date if the log covers several, and a fraction if the line has one. */
export function formatEventTime({ clock }: Execution, event: number): string {
  if (clock === undefined) return '';
  const showsDate = clock.hasDate && (clock.originMs % DAY_MS) + clock.times.at(-1)! >= DAY_MS;
  return formatInstant(clock, clock.times[event]!).slice(showsDate ? 5 : 11, clock.isCoarse[event] ? 19 : 23);
}

export function locateEvent({ events }: Execution, event: number, language: Language): string {
  const { line, fields } = events[event]!;
  const file = fields.findLast(([name]) => name === 'file')?.[1];
  return file === undefined ? leaderStrings[language].line(line) : `${file}:${line}`;
}

export function describeBand({ system }: Leadership, { role, term }: RoleBand, language: Language): string {
  const strings = leaderStrings[language];
  return term === null ? strings.roles[role] : strings.band(strings.roles[role], strings.term(system, term));
}

/** A null `to` means the end of the logs. */
type Span = Pick<LeaderGap, 'event' | 'to'>;

export function measureSpan({ times }: LogClock, { event, to }: Span): number {
  return times.at(to ?? -1)! - times[event]!;
}

/** The longest that a gap may have lasted within the logs, or null if they do not show that. */
export function widestSpan({ earliest, to, isMinimum }: LeaderGap): Span | null {
  return earliest === null || isMinimum ? null : { event: earliest, to };
}

function formatDuration(ms: number): string {
  if (ms < 1) return '< 1 ms';
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  const [size, unit] = ms < 120_000 ? [1_000, 's'] : ms < 7_200_000 ? [60_000, 'min'] : [3_600_000, 'h'];
  return `${Number((ms / size).toFixed(1))} ${unit}`;
}

interface Context {
  readonly execution: Execution;
  readonly leadership: Leadership;
  readonly strings: (typeof leaderStrings)[Language];
}

export function tellLeadership(execution: Execution, leadership: Leadership, language: Language): ToldLeadership {
  const strings = leaderStrings[language];
  const context = { execution, leadership, strings };
  const { system, otherSystems, servers, statements } = leadership;
  const hasLeader = statements.some(({ kind }) => kind === 'reported' || kind === 'earlier-leader');
  // A follower may have joined a leader that was elected earlier, so not every listed leader counts.
  const isMinimum =
    statements.filter(({ kind }) => kind === 'reported' || kind === 'elected').length > leadership.elections;
  const joins = statements.filter(({ kind }) => kind === 'reported').length;
  const noElection = joins > 1 ? strings.onlyJoins(joins) : strings.noElection;
  const elections =
    leadership.elections === 0 && hasLeader ? noElection : strings.elections(leadership.elections, isMinimum);
  const findings = tellFindings(context);
  return {
    headline: joinSentences([elections, ...findings]),
    elections,
    findings,
    statements: statements.map((one) => ({
      kind: one.kind,
      text: tellStatement(context, one),
      time: one.kind === 'earlier-leader' ? '' : formatEventTime(execution, one.event),
      events: citedEvents(one),
    })),
    caveats: [
      execution.clock === undefined ? strings.noTimes : servers.length === 1 ? strings.oneServer : strings.caveat,
      ...(otherSystems.length === 0 ? [] : [strings.onlySystem(strings.systems[system])]),
    ],
  };
}

/** A bare number, such as ZooKeeper's `myid`, would read as a count. */
function nameOf({ strings }: Context, server: string): string {
  return /^\d+$/.test(server) ? strings.server(server) : server;
}

function writerOf(context: Context, event: number): string {
  return nameOf(context, context.leadership.servers[context.execution.events[event]!.lane]!);
}

function isCoarse(clock: LogClock, { event, to }: Span): boolean {
  return clock.isCoarse[event]! || clock.isCoarse.at(to ?? -1)!;
}

function tellDuration({ execution: { clock }, strings }: Context, span: Span): string {
  const ms = measureSpan(clock!, span);
  if (!isCoarse(clock!, span)) return formatDuration(ms);
  return ms < 500 ? strings.aMoment : strings.about(formatDuration(1_000 * Math.round(ms / 1_000)));
}

/** Null if the span is too short for its timestamps to measure. */
function tellMinimum(context: Context, span: Span): string | null {
  const clock = context.execution.clock!;
  return measureSpan(clock, span) < (isCoarse(clock, span) ? 500 : 1) ? null : tellDuration(context, span);
}

function tellStatement(context: Context, one: LeaderStatement): string {
  const { strings, leadership } = context;
  const writer = writerOf(context, one.event);
  if (one.kind === 'skew') return strings.skew(writer, writerOf(context, one.to), tellDuration(context, one));
  if (one.kind === 'gap') return tellGap(context, one);
  if (one.kind === 'server-gap') return tellServerGap(context, one);
  if (one.kind === 'step-down' || one.kind === 'exit') return strings.stepDown(tellCause(context, one));
  const term = one.term === null ? null : strings.term(leadership.system, one.term);
  if (one.kind === 'same-term') return strings.sameTerm(term!);
  const leader = one.leader === null ? null : nameOf(context, one.leader);
  if (one.kind === 'reported') return strings.reported(writer, leader, term);
  if (one.kind === 'earlier-leader') return strings.earlierLeader(leader!, term);
  return one.kind === 'elected' ? strings.elected(leader!, term) : strings.noQuorum(leader!);
}

function tellCause(context: Context, one: Extract<LeaderStatement, { cause: string }>): string {
  const { strings, execution } = context;
  const writer = writerOf(context, one.event);
  if (one.cause === 'fatal-error') {
    const { title, fields } = execution.events[one.event]!;
    const error = [title, ...fields.flatMap(([name, value]) => (name === 'error' ? value : []))].join(': ');
    return strings.fatalError(writer, error.length > QUOTED_LENGTH ? `${error.slice(0, QUOTED_LENGTH)}…` : error);
  }
  if (one.kind === 'exit') return strings.removed(writer);
  if (one.handover) return strings.handover[one.handover.writer](writerOf(context, one.handover.event));
  return strings.causes[one.cause](writer);
}

function tellGap(context: Context, gap: LeaderGap): string {
  const { strings } = context;
  const { event, to, earliest, lastLine, restarts } = gap;
  const widest = widestSpan(gap);
  const range = strings.range(tellMinimum(context, gap), widest && tellDuration(context, widest));
  const sentences = [strings.gap(range, to === null, tellCause(context, gap))];
  if (gap.isMinimum) sentences.push(strings.endUnknown);
  if (earliest !== null && lastLine !== null)
    sentences.push(strings.silence(writerOf(context, lastLine), tellDuration(context, { event: lastLine, to: event })));
  if (restarts.length > 0) sentences.push(strings.restarts(restarts.map((line) => writerOf(context, line)).toSorted()));
  return joinSentences(sentences);
}

function tellServerGap(context: Context, gap: ServerGap): string {
  const { strings } = context;
  const { event, isOpen, isMinimum, lastLine } = gap;
  const server = writerOf(context, event);
  const cause = tellCause(context, gap);
  const least = isMinimum ? tellMinimum(context, gap) : tellDuration(context, gap);
  const duration = isMinimum && !isOpen ? strings.range(least, null) : least;
  const text = least === null ? strings.stepDown(cause) : strings.serverGap(cause, duration!, isOpen);
  if (lastLine === null) return text;
  return joinSentences([text, strings.silence(server, tellDuration(context, { event: lastLine, to: event }))]);
}

/** Joins the gaps on both sides of a short-lived leader. `ledMs` is the time for which such leaders led. */
function joinGaps(clock: LogClock, gaps: readonly LeaderGap[]): readonly (LeaderGap & { readonly ledMs?: number })[] {
  const joined: (LeaderGap & { ledMs?: number })[] = [];
  for (const gap of gaps) {
    const last = joined.at(-1);
    const tenure = last?.to == null || last.isMinimum ? null : { event: last.to, to: gap.event };
    const ms = tenure === null || isCoarse(clock, tenure) ? Infinity : measureSpan(clock, tenure);
    if (last === undefined || ms >= Math.min(BRIEF_LEADER_MS, measureSpan(clock, last))) joined.push({ ...gap });
    else Object.assign(last, { to: gap.to, isMinimum: gap.isMinimum, ledMs: (last.ledMs ?? 0) + ms });
  }
  return joined;
}

function tellFindings(context: Context): readonly string[] {
  const { strings, execution, leadership } = context;
  const { statements } = leadership;
  const lengthOf = (span: Span | undefined): number => (span === undefined ? -1 : measureSpan(execution.clock!, span));
  const longestOf = <T extends Span>(spans: readonly T[]): T | undefined =>
    spans.toSorted((a, b) => lengthOf(b) - lengthOf(a))[0];
  const gaps = joinGaps(
    execution.clock!,
    statements.filter((one) => one.kind === 'gap'),
  );
  const longest = longestOf(gaps);
  const widest = longestOf(gaps.map((gap) => ({ gap, ...(widestSpan(gap) ?? gap) })));
  const serverGaps = statements.filter((one) => one.kind === 'server-gap');
  const alone = longestOf(serverGaps.map((gap) => ({ gap, event: gap.lastLine ?? gap.event, to: gap.to })));
  const stepDown = statements.findLast(({ kind }) => kind === 'step-down');
  const exits = (['fatal-error', 'removed'] as const).flatMap(
    (cause) => statements.filter((one) => 'cause' in one).findLast((one) => one.cause === cause) ?? [],
  );
  const sentences = exits.map((one) => strings.stepDown(tellCause(context, one)));
  const isTooShort = widest?.to != null && tellMinimum(context, widest) === null;
  if (longest !== undefined && !isTooShort) {
    const least = tellMinimum(context, longest);
    const most = lengthOf(widest) > lengthOf(longest) ? tellDuration(context, widest!) : least;
    // One gap without an upper limit may have been the longest of all.
    const isBounded = widest!.gap === longest && gaps.every((gap) => widestSpan(gap) !== null);
    if (isBounded || least !== null || most === null)
      sentences.push(strings.longest(strings.range(least, isBounded ? most : null), longest.to === null));
    if (longest.ledMs !== undefined)
      sentences.push(strings.briefLeader(formatEventTime(execution, longest.event), formatDuration(longest.ledMs)));
    const isSeparate = widest!.gap !== longest && least !== null;
    if (!isBounded && most !== least)
      sentences.push(strings.widest(formatEventTime(execution, widest!.gap.event), most!, isSeparate));
  }
  const isUnmeasured = serverGaps.every((gap) => gap.isMinimum && tellMinimum(context, gap) === null);
  if (longest === undefined && serverGaps.length > 1 && isUnmeasured)
    sentences.push(strings.unmeasured(serverGaps.length));
  else if (lengthOf(alone) > lengthOf(widest)) {
    const text = tellServerGap(context, alone!.gap);
    const server = writerOf(context, alone!.gap.event);
    const count = serverGaps.filter(({ event }) => writerOf(context, event) === server).length;
    // Beside the cluster's gaps, not all of a server's own are listed.
    if (count > 1 && longest === undefined)
      sentences.push(strings.serverGapCount(server, count), strings.longestCase(text));
    else sentences.push(text);
  }
  if (sentences.length === 0 && stepDown !== undefined) sentences.push(tellStatement(context, stepDown));
  return sentences;
}

function citedEvents(one: LeaderStatement): readonly number[] {
  const silent = one.kind === 'gap' ? (one.lastLine ?? one.earliest) : one.kind === 'server-gap' ? one.lastLine : null;
  const reason = 'handover' in one ? one.handover.event : silent;
  return [...new Set([one.event, 'to' in one ? one.to : null, reason])].filter((event) => event !== null);
}
