/** What stopped, was overloaded or failed in a run under load, with the most important first. */
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import type { LoadHeadline, ServiceFacts } from '#model/load/load-headline.ts';
import type { Outage, Stop } from '#model/load/outage.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import { print } from '#model/text.ts';
import { headlineStrings, type HeadlineStrings } from '#protocols/shared/load/strings/en-headline.ts';
import { parseSlowdown } from '#protocols/shared/load/text/commands.ts';
import { faultPeriods, ONSET_MS, type FaultPeriod } from './fault-periods.ts';
import { costOf, countOf, findIncidents, type Incident } from './incidents.ts';

/** A shorter queue can be chance. */
export const LONG_QUEUE = 10;
const TOLD_INCIDENTS = 3;

export interface Trouble extends Pick<LoadHeadline, 'kind' | 'lead' | 'rest'> {
  /** True if it tells how many requests failed or wait. */
  readonly hasCounts?: boolean;
}

interface Troubles extends Pick<LoadHeadline, 'period'> {
  readonly troubles: readonly Trouble[];
  /** What each fault did to the requests, as far as the first trouble does not say it. */
  readonly impact: readonly string[];
  readonly hasDrop: boolean;
  /** Sentences about further outages, or about a node that was down without being the main thing. */
  readonly asides: readonly string[];
}

export const textOf = ({ lead, rest }: Trouble): string => lead + rest;
export const isHarmed = ({ refused, failed, unknown, waiting }: ServiceFacts): boolean =>
  refused + failed + unknown + waiting > 0;

export function tellPeriod(outage: Outage, strings: HeadlineStrings): string {
  return strings.period(outage, textOf(tellOutage(outage, strings)));
}

export function tellOutage(outage: Outage, strings: HeadlineStrings): Trouble {
  return { kind: 'outage', lead: strings.outage(outage), rest: strings.rest(strings.outageCause(outage)) };
}

/** Returns null for other kinds of fault. */
function stopIn({ choice, from, to }: FaultPeriod, faults: readonly FaultPeriod[], now: Millis): Stop | null {
  const how = choice.type;
  if (how !== 'crash' && how !== 'pause') return null;
  const nodes = faults.flatMap((one) =>
    one.choice.type === how && one.from === from && one.to === to ? one.choice.node : [],
  );
  return { nodes, how, length: Math.min(to, now) - from, isOngoing: to > now };
}

/** Returns null unless the incident's faults are all one stop. */
function soleStop({ faults }: Incident, now: Millis): Stop | null {
  const stop = stopIn(faults[0]!, faults, now);
  return stop?.nodes.length === faults.length ? stop : null;
}

/** An outage describes an incident if it was the direct result of all its faults, or lasted for most of it. */
function mainOutage({ faults, outages, from, to }: Incident, now: Millis): Outage | undefined {
  return outages.find((outage) => {
    const isOnItsNodes = faults.every(({ choice }) => 'node' in choice && outage.nodes.includes(choice.node));
    const isDirect = isOnItsNodes || (faults.length === 1 && outage.from === from);
    return isDirect || 2 * (outage.to - outage.from) >= Math.min(to, now) - from;
  });
}

const nameFaults = (faults: readonly FaultPeriod[], strings: HeadlineStrings): string =>
  strings.planLines(faults.map(({ choice, from }) => ({ line: print(choice), at: from })));

function tellHarm({ unserved }: Incident, facts: ServiceFacts, strings: HeadlineStrings): string | null {
  if (unserved.length === 0) return null;
  const counts = { refused: 0, failed: 0, unknown: 0, waiting: 0 };
  for (const { outcome, count } of unserved) counts[outcome] += count;
  return strings.harm({ ...facts, ...counts });
}

function tellIncident(incident: Incident, facts: ServiceFacts, strings: HeadlineStrings): string {
  const { faults, drop } = incident;
  const stop = soleStop(incident, facts.duration);
  const cause = stop === null ? nameFaults(faults, strings) : strings.stopped(stop);
  const harm = tellHarm(incident, facts, strings);
  if (drop === null) return strings.after(cause, harm!) + strings.rest(null);
  return strings.after(cause, strings.fell(drop.before, drop.worst)) + strings.rest(harm && strings.and(harm));
}

/** The headline of an incident that was neither an outage nor an overload. */
function leadWith(incident: Incident, facts: ServiceFacts, strings: HeadlineStrings): Trouble {
  const { faults, drop } = incident;
  const stop = soleStop(incident, facts.duration);
  const harm = tellHarm(incident, facts, strings);
  const after = strings.rest(strings.afterLines(nameFaults(faults, strings)));
  if (harm === null) return { kind: 'degraded', lead: strings.dropped(drop!.before, drop!.worst), rest: after };
  if (stop === null) return { kind: 'failures', lead: harm, rest: after, hasCounts: true };
  return { kind: 'outage', lead: strings.stop(stop), rest: strings.rest(strings.and(harm)), hasCounts: true };
}

/** Whether the queues peaked during the incident. */
function isOverloadOf(incident: Incident, nodes: readonly NodeId[], { queues }: ServiceFacts): boolean {
  const end = incident.unserved.reduce((last, { from }) => Math.max(last, from), incident.to) + ONSET_MS;
  const peaks = nodes.flatMap((node) => queues[node]?.longestAt ?? []);
  return peaks.length === 0 || peaks.some((at) => at >= incident.from && at <= end);
}

export function findTroubles(facts: ServiceFacts, language: Language): Troubles {
  const strings = headlineStrings[language];
  const { incidents, unexplained } = findIncidents(facts);
  const main = incidents.find((one) => one.outages.some(({ isOngoing }) => isOngoing) || costOf(one) >= unexplained);
  const overload = findOverload(facts, faultPeriods(facts.marks), language);
  const isOverloadMain = overload !== null && (main === undefined || isOverloadOf(main, overload.nodes, facts));
  const outage =
    [...(main?.outages ?? []), ...facts.outages].find(({ isOngoing }) => isOngoing) ??
    (main === undefined
      ? facts.outages.find((one) => 2 * unservedDuring(one, facts) >= unexplained)
      : mainOutage(main, facts.duration));
  // The backlog of a node that was stopped is only a consequence.
  const stop = main === undefined || outage !== undefined ? null : soleStop(main, facts.duration);
  const isBacklog = stop !== null && stop.nodes.join() === overload?.nodes.join();
  // Among several faults, one that still stops requests comes before the queues that any of them has left.
  const isLasting = stop !== null && main!.isOngoing && incidents.length > 1;
  const leading = outage === undefined && (isBacklog || isLasting || !isOverloadMain) ? main : undefined;

  const troubles: Trouble[] = leading === undefined ? [] : [leadWith(leading, facts, strings)];
  if (outage !== undefined) {
    const told = tellOutage(outage, strings);
    // An overload can do far more harm than a short outage, as in a retry storm.
    const also = isOverloadMain && isHarmed(facts) ? [strings.alsoOverloaded(overload.nodes)] : [];
    troubles.push({ ...told, rest: joinSentences([told.rest, ...also]) });
  }
  if (overload !== null && !isBacklog) {
    const lead = strings.overloaded(overload.nodes, isHarmed(facts));
    troubles.push({ kind: 'overload', lead, rest: strings.rest(overload.cause) });
  }
  const isUnexplained = troubles.length === 0 && isHarmed(facts);
  if (isUnexplained)
    troubles.push({ kind: 'failures', lead: strings.harm(facts), rest: strings.rest(null), hasCounts: true });

  const told = incidents.slice(0, TOLD_INCIDENTS);
  const impact = told.flatMap((one, index) => {
    const named = told.slice(0, index).flatMap(({ overlapping }) => overlapping);
    const others = one.overlapping.filter((fault) => !named.includes(fault));
    const harm = one === leading ? tellDrop(one, strings) : [tellIncident(one, facts, strings)];
    return others.length === 0 ? harm : [...harm, strings.overlapped(nameFaults(others, strings))];
  });
  return {
    troubles,
    period: outage ?? main?.harmed ?? null,
    impact: isUnexplained
      ? impact
      : [...impact, ...tellUntraced(incidents, facts, strings), ...tellTotal(told, facts, strings)],
    hasDrop: told.some(({ drop }) => drop !== null),
    asides: tellAsides(facts, outage, leading, strings),
  };
}

const unservedDuring = ({ from, to }: Outage, { unserved }: ServiceFacts): number =>
  countOf(unserved.filter((one) => one.from >= from && one.from < to));

/** The drop in throughput, unless it is the headline itself. */
const tellDrop = ({ drop, unserved }: Incident, strings: HeadlineStrings): readonly string[] =>
  drop === null || unserved.length === 0 ? [] : [strings.dropped(drop.before, drop.worst) + strings.rest(null)];

const errorsIn = (incidents: readonly Incident[]): number =>
  countOf(incidents.flatMap(({ unserved }) => unserved).filter(({ outcome }) => outcome !== 'waiting'));

function tellUntraced(
  incidents: readonly Incident[],
  facts: ServiceFacts,
  strings: HeadlineStrings,
): readonly string[] {
  const untraced = facts.refused + facts.failed + facts.unknown - errorsIn(incidents);
  return incidents.length > 1 && untraced > 0 ? [strings.untraced(untraced)] : [];
}

/** The harm of the whole run, unless these incidents account for all of its errors. */
function tellTotal(told: readonly Incident[], facts: ServiceFacts, strings: HeadlineStrings): readonly string[] {
  const charged = told.flatMap(({ unserved }) => unserved);
  if (told.length === 0) return isHarmed(facts) ? [strings.harm(facts) + strings.rest(null)] : [];
  const errors = errorsIn(told);
  const isWaitingTold = facts.waiting === 0 || errors < countOf(charged);
  return errors === facts.refused + facts.failed + facts.unknown && isWaitingTold
    ? []
    : [strings.inAll(strings.harm(facts))];
}

function tellAsides(
  { marks, outages, duration }: ServiceFacts,
  toldOutage: Outage | undefined,
  toldIncident: Incident | undefined,
  strings: HeadlineStrings,
): readonly string[] {
  const others = outages.filter((one) => one !== toldOutage);
  const faults = faultPeriods(marks).filter(({ choice }) => !toldIncident?.faults.some((one) => one.choice === choice));
  const [mainStop] = faults
    .flatMap((one) => stopIn(one, faults, duration) ?? [])
    .filter(({ nodes }) => !outages.some((one) => one.nodes.some((node) => nodes.includes(node))))
    .sort((a, b) => Number(b.isOngoing) - Number(a.isOngoing) || b.length - a.length);
  return [
    ...(others.length > 1 ? [strings.moreOutages(others)] : others.map((one) => tellPeriod(one, strings))),
    ...(mainStop === undefined ? [] : [strings.stop(mainStop) + strings.rest(null)]),
  ];
}

/** A command that the node could not read has slowed nothing. */
function slowdownIn(command: string): number {
  try {
    return parseSlowdown(command) ?? 1;
  } catch {
    return 1;
  }
}

function findOverload(
  facts: ServiceFacts,
  faults: readonly FaultPeriod[],
  language: Language,
): { readonly nodes: readonly NodeId[]; readonly cause: string } | null {
  const strings = headlineStrings[language];
  const { overload, queues, duration } = facts;
  if (overload !== undefined) return overload && { ...overload, cause: sentenceIn(overload.cause, language) };
  const slowdowns = faults.flatMap(({ choice, from, to }) => {
    if (choice.type !== 'request') return [];
    const factor = slowdownIn(choice.command);
    return factor > 1 ? { node: choice.node, factor, length: Math.min(to, duration) - from } : [];
  });
  const slowdownOf = (node: NodeId) => slowdowns.findLast((one) => one.node === node);
  const nodes = Object.keys(queues).filter((node) => {
    const { longest, last, wasted, rejected } = queues[node]!;
    if (longest >= LONG_QUEUE && slowdownOf(node) !== undefined) return true;
    return isHarmed(facts) && (rejected > 0 || last >= LONG_QUEUE || (longest >= LONG_QUEUE && wasted > 0));
  });
  if (nodes.length === 0) return null;
  const slowdown = nodes.length === 1 ? slowdownOf(nodes[0]!) : undefined;
  if (slowdown !== undefined) return { nodes, cause: strings.slowed(slowdown.factor, slowdown.length) };
  const rejected = nodes.reduce((sum, node) => sum + queues[node]!.rejected, 0);
  const longest = Math.max(...nodes.map((node) => queues[node]!.longest));
  return { nodes, cause: rejected > 0 ? strings.shed(rejected) : strings.queued(longest) };
}
