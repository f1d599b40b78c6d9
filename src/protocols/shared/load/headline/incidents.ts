/**
 * Charges a run's harm to its faults. If there are several, a request belongs to the one that stopped its last node.
 * Otherwise, a fault is blamed only if the service got worse when it began, and only for the harm from then until the
 * service recovered. Later faults are examined first, so one that is never repaired does not collect the harm of all
 * that follow it.
 */
import { nodesOf } from '#model/choice-nodes.ts';
import type { ServiceFacts, Unserved } from '#model/load/load-headline.ts';
import { BUCKET_MS } from '#model/load/load.ts';
import type { Outage } from '#model/load/outage.ts';
import type { Millis } from '#model/protocol.ts';
import { findDrop, sumBetween, type Drop, type Period } from './drop.ts';
import { faultPeriods, ONSET_MS, otherChanges, type FaultPeriod } from './fault-periods.ts';
import { causesOf, IN_FLIGHT_MS } from './stranded.ts';

/** The effects of overlapping faults cannot be told apart if they begin closer together than this. */
const TOGETHER_MS = 1_000;
/** After a repair, the service has recovered once no new request fails for this long. */
const RECOVERED_MS = 500;

/** Faults that began together. It lasts until they are repaired and their outages have ended. */
interface Suspect {
  readonly faults: FaultPeriod[];
  readonly outages: Outage[];
  readonly from: Millis;
  to: Millis;
}

export interface Incident extends Readonly<Suspect> {
  readonly unserved: Unserved[];
  readonly drop: Drop | null;
  /** From its start until the harm ended or its faults were repaired. */
  readonly harmed: Pick<Period, 'from' | 'to'>;
  /** The other faults that were in force during its harm. */
  readonly overlapping: readonly FaultPeriod[];
  /** Its outage has not ended, or it is still in force and requests are still failing. */
  readonly isOngoing: boolean;
}

const NO_HARM = { unserved: [], wasFailing: false };
const byStart = (a: Unserved, b: Unserved): number => a.from - b.from;

export const countOf = (requests: readonly Unserved[]): number => requests.reduce((sum, { count }) => sum + count, 0);
export const costOf = ({ unserved, drop }: Incident): number => countOf(unserved) + (drop?.shortfall ?? 0);

/** The ongoing ones come first, and then the costliest. `unexplained` counts the requests that no fault is blamed for. */
export function findIncidents(facts: ServiceFacts): { incidents: readonly Incident[]; unexplained: number } {
  const faults = faultPeriods(facts.marks);
  const suspects = groupFaults([...faults, ...otherChanges(facts.marks, facts.clients)], facts.outages);
  const changes = suspects.flatMap(({ from, to }) => [from, to]);
  const requests = facts.unserved.filter(({ outcome }) => outcome !== 'waiting' || facts.waiting > 0).sort(byStart);
  const traced = Map.groupBy(requests, (request) => {
    const causes = suspects.length > 1 ? causesOf(request, suspects) : [];
    return causes.length > 1 ? 'several' : (causes[0] ?? 'none');
  });
  const left = new Set(traced.get('none'));
  // If several faults have stopped requests, any of them can have caused the failures elsewhere.
  const hasSeveralCauses = traced.has('several') || suspects.filter((one) => traced.has(one)).length > 1;
  const isComplete = (suspect: Suspect): boolean =>
    hasSeveralCauses && (traced.has(suspect) || suspect.outages.length > 0);
  const harmful: (Omit<Incident, 'harmed' | 'overlapping' | 'isOngoing'> & { readonly wasFailing: boolean })[] = [];
  for (const [index, suspect] of [...suspects.entries()].reverse()) {
    const { from, to } = suspect;
    const earlier = changes.slice(0, 2 * index);
    const lastChange = Math.max(0, ...earlier.filter((at) => at <= from));
    const [previousStart, nextStart] = [suspects[index - 1]?.from ?? 0, suspects[index + 1]?.from ?? Infinity];
    const period = { from, to, lastChange, previousStart, nextStart, firstStart: suspects[0]!.from };
    const outage = suspect.outages.find((one) => one.to - one.from > IN_FLIGHT_MS);
    const hasRival = outage === undefined && earlier.some((at) => at > from);
    const found = isComplete(suspect) ? NO_HARM : findUnserved(facts, [...left], period, hasRival);
    const unserved = [...(traced.get(suspect) ?? []), ...found.unserved].sort(byStart);
    const wasFailing = found.wasFailing && (found.unserved.length > 0 || !traced.has(suspect));
    const harmedUntil = unserved.at(-1)?.from ?? outage?.to ?? null;
    // The throughput of a service that is already in trouble varies too much to prove anything.
    if (harmedUntil === null && (wasFailing || hasBacklogGrown(facts, from - ONSET_MS, from))) continue;
    const drop = findDrop(facts, period, harmful.at(-1)?.from ?? facts.duration, harmedUntil);
    for (const one of unserved) left.delete(one);
    if (unserved.length > 0 || drop !== null) harmful.push({ ...suspect, unserved, drop, wasFailing });
  }
  const blamed = harmful.flatMap((one) => one.faults);
  const incidents = harmful.map(({ wasFailing, ...incident }): Incident => {
    const { from, to, unserved, drop } = incident;
    const end = Math.min(to, Math.max(from + 1, unserved.at(-1)?.from ?? 0, drop?.to ?? 0));
    const inForce = faults.filter((one) => one.from < end && one.to > from);
    // If requests were failing already, the earlier faults that did harm share the blame.
    const shared = inForce.filter((one) => wasFailing && one.from < from && blamed.includes(one));
    const overlapping = inForce.filter((one) => !blamed.includes(one) || (one.from < from && !wasFailing));
    const isFailing = to >= facts.duration && unserved.some((one) => one.to > facts.duration - RECOVERED_MS);
    const isOngoing = isFailing || incident.outages.some((one) => one.isOngoing);
    return { ...incident, faults: [...shared, ...incident.faults], harmed: { from, to: end }, overlapping, isOngoing };
  });
  // A slow request can be caught by a fault that begins long after it.
  for (const one of hasSeveralCauses ? [] : left) {
    const incident = incidents.findLast(({ from }) => one.from <= from && from <= one.to);
    incident?.unserved.push(one);
    if (incident !== undefined) left.delete(one);
  }
  incidents.sort((a, b) => Number(b.isOngoing) - Number(a.isOngoing) || costOf(b) - costOf(a));
  return { incidents, unexplained: countOf([...left, ...(traced.get('several') ?? [])]) };
}

const isIn = ({ nodes }: Outage, { choice }: FaultPeriod): boolean =>
  (choice.type === 'crash' || choice.type === 'pause') && nodes.includes(choice.node);

/** The latest suspect that was in force when the outage began, preferably one that names its nodes. */
function causeOf({ from, nodes }: Outage, suspects: readonly Suspect[]): Suspect | undefined {
  const inForce = suspects.filter((one) => one.from <= from && from <= one.to);
  const isNear = ({ choice }: FaultPeriod): boolean => nodesOf(choice).some((node) => nodes.includes(node));
  return (
    inForce.findLast((one) => one.from === from) ??
    inForce.findLast(({ faults }) => faults.some(isNear)) ??
    inForce.at(-1)
  );
}

function groupFaults(faults: readonly FaultPeriod[], outages: readonly Outage[]): readonly Suspect[] {
  const suspects: Suspect[] = [];
  for (const fault of faults.toSorted((a, b) => a.from - b.from)) {
    const { from, to } = fault;
    // A further fault in a part that is already down prolongs the same outage.
    const prolonged = outages.find((one) => one.from < from && from < one.to && isIn(one, fault));
    const last = suspects.at(-1);
    const isTogether = last !== undefined && from <= last.to && from < last.from + TOGETHER_MS;
    const joined = (prolonged && causeOf(prolonged, suspects)) ?? (isTogether ? last : undefined);
    if (joined === undefined) suspects.push({ faults: [fault], outages: [], from, to });
    else {
      joined.faults.push(fault);
      joined.to = Math.max(joined.to, to);
    }
  }
  for (const outage of outages) {
    const suspect = causeOf(outage, suspects);
    if (suspect === undefined) continue;
    suspect.outages.push(outage);
    suspect.to = Math.max(suspect.to, outage.to);
  }
  return suspects;
}

/**
 * Finds none unless failures rose when the fault began. Requests count by when they began, because a timeout can come
 * long after the repair. A rival is an earlier fault that is still in force, and could explain a few failures.
 */
function findUnserved(
  facts: ServiceFacts,
  requests: readonly Unserved[],
  { from, to, lastChange, firstStart, previousStart, nextStart }: Period,
  hasRival: boolean,
): { readonly unserved: Unserved[]; readonly wasFailing: boolean } {
  const { begunPerBucket, warmUp } = facts;
  const inFlight = longestInFlight(facts, firstStart);
  const start = BUCKET_MS * Math.floor(Math.max(lastChange, from - inFlight) / BUCKET_MS);
  const shareBetween = (first: Millis, last: Millis): number =>
    countOf(requests.filter((one) => one.from >= first && one.from < last)) /
    Math.max(1, sumBetween(begunPerBucket, first, last));
  const usualShare = Math.max(
    shareBetween(warmUp, firstStart - inFlight),
    // The time since the last change may be too short to show that requests were failing.
    hasRival && from - lastChange < ONSET_MS ? shareBetween(previousStart - ONSET_MS, previousStart - inFlight) : 0,
    shareBetween(start - RECOVERED_MS, start),
    shareBetween(Math.max(lastChange, start - ONSET_MS), start),
  );
  const later = requests.filter((one) => one.from >= start && one.to >= from);
  const onsetEnd = Math.min(to, from + ONSET_MS, nextStart);
  const expected = Math.max(hasRival ? 1 : 0, usualShare * sumBetween(begunPerBucket, start, onsetEnd));
  const isQueueing = [start, from - IN_FLIGHT_MS].some((at) => hasBacklogGrown(facts, at - ONSET_MS, at));
  const wasSlow = isQueueing || hasBacklogGrown(facts, 0, start);
  const isEvidence = (one: Unserved): boolean => {
    const isLong = one.to - one.from > IN_FLIGHT_MS;
    return one.outcome === 'waiting' ? isLong && !wasSlow : !(isLong && isQueueing);
  };
  const excess = countOf(later.filter((one) => one.from < onsetEnd && isEvidence(one))) - expected;
  const wasFailing = usualShare > 0;
  // Both counts vary randomly, so this is about three standard deviations of their difference.
  if (excess <= (expected > 0 ? 1 + 4 * Math.sqrt(expected) : 0)) return { unserved: [], wasFailing };
  const unserved: Unserved[] = [];
  for (const one of later) {
    const isAftermath = !wasFailing && one.from - (unserved.at(-1)?.from ?? to) <= RECOVERED_MS;
    if (one.from >= to && !isAftermath) break;
    unserved.push(one);
  }
  return { unserved, wasFailing };
}

/** Four times the mean latency until `end`, which Little's law gives from the number of open requests. */
function longestInFlight({ begunPerBucket, okPerBucket, unserved }: ServiceFacts, end: Millis): Millis {
  const timeSince = (perBucket: readonly number[]): Millis =>
    perBucket.reduce((sum, count, index) => sum + count * Math.max(0, end - index * BUCKET_MS), 0);
  const sinceErrors = unserved.reduce((sum, { to, count }) => sum + count * Math.max(0, end - to), 0);
  const timeOpen = timeSince(begunPerBucket) - timeSince(okPerBucket) - sinceErrors;
  const mean = timeOpen / Math.max(1, sumBetween(begunPerBucket, 0, end));
  return Math.min(ONSET_MS, Math.max(IN_FLIGHT_MS, 4 * mean));
}

/** A backlog that is already growing leads to timeouts without any further fault. */
function hasBacklogGrown({ begunPerBucket, okPerBucket, unserved }: ServiceFacts, since: Millis, at: Millis): boolean {
  const backlogAt = (time: Millis): number =>
    sumBetween(begunPerBucket, 0, time) -
    sumBetween(okPerBucket, 0, time) -
    countOf(unserved.filter(({ from }) => from < time));
  const [before, now] = [backlogAt(Math.max(at / 4, since)), backlogAt(at)];
  return now - before > 3 * Math.sqrt(now + before);
}
