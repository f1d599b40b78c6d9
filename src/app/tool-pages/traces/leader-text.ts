/** Puts the leaders of a log into words, for the page and the command line. */
import type { Execution, LeaderGap, Leadership, LeaderStatement, LogClock, RoleBand } from '#checks/traces/trace.ts';
import type { Language } from '#model/language.ts';
import { leaderStrings } from './strings/leaders.ts';

interface ToldStatement {
  readonly kind: LeaderStatement['kind'];
  readonly text: string;
  /** The events that it rests on. It has the time of the first. */
  readonly events: readonly number[];
}

export interface ToldLeadership {
  readonly headline: string;
  readonly statements: readonly ToldStatement[];
  readonly caveats: readonly string[];
}

export const DAY_MS = 86_400_000;

/** Mentioning a shorter silence would suggest a failure where a leader only handed over. */
const LEAST_SILENCE_MS = 500;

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
export function measureSpan({ times }: LogClock, { event, to }: Pick<LeaderGap, 'event' | 'to'>): number {
  return times.at(to ?? -1)! - times[event]!;
}

function formatDuration(ms: number): string {
  if (ms < 1) return '< 1 ms';
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  const [size, unit] = ms < 120_000 ? [1_000, 's'] : ms < 7_200_000 ? [60_000, 'min'] : [3_600_000, 'h'];
  return `${Number((ms / size).toFixed(1))} ${unit}`;
}

export function tellLeadership(execution: Execution, leadership: Leadership, language: Language): ToldLeadership {
  const strings = leaderStrings[language];
  const { events, clock } = execution;
  const { system, otherSystems, servers, statements } = leadership;
  const writer = (event: number): string => servers[events[event]!.lane]!;
  const duration = (span: Pick<LeaderGap, 'event' | 'to'>): string => {
    const ms = measureSpan(clock!, span);
    if (!clock!.isCoarse[span.event] && !clock!.isCoarse.at(span.to ?? -1)) return formatDuration(ms);
    return ms < 500 ? strings.aMoment : strings.about(formatDuration(1_000 * Math.round(ms / 1_000)));
  };
  const tell = (one: LeaderStatement): string => {
    if (one.kind === 'skew') return strings.skew(writer(one.event), writer(one.to), duration(one));
    if (one.kind === 'gap') {
      const { lastLine, event, cause, to } = one;
      const wasSilent = lastLine !== null && measureSpan(clock!, { event: lastLine, to: event }) >= LEAST_SILENCE_MS;
      const silence = wasSilent ? strings.silence(writer(lastLine), duration({ event: lastLine, to: event })) : null;
      return strings.gap(duration(one), to === null, strings.causes[cause](writer(event)), silence);
    }
    const term = one.term === null ? null : strings.term(system, one.term);
    if (one.kind === 'same-term') return strings.sameTerm(term!);
    if (one.kind === 'reported') return strings.reported(writer(one.event), one.leader, term);
    return one.kind === 'elected' ? strings.elected(one.leader!, term) : strings.noQuorum(one.leader!);
  };
  const gaps = statements.filter((one) => one.kind === 'gap');
  const [longest] = gaps.toSorted((a, b) => measureSpan(clock!, b) - measureSpan(clock!, a));
  const elections = statements.filter((one) => 'leader' in one).length;
  return {
    headline: strings.headline(elections, longest === undefined ? null : duration(longest)),
    statements: statements.map((one) => ({ kind: one.kind, text: tell(one), events: citedEvents(one) })),
    caveats: [
      clock === undefined ? strings.noTimes : strings.caveat,
      ...(otherSystems.length === 0 ? [] : [strings.onlySystem(strings.systems[system])]),
    ],
  };
}

function citedEvents(one: LeaderStatement): readonly number[] {
  return [one.event, 'to' in one ? one.to : null, 'lastLine' in one ? one.lastLine : null].filter(
    (event) => event !== null,
  );
}
