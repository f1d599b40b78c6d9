/** What stopped, was overloaded or failed in a run under load, with the most important first. */
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import type { LoadHeadline, ServiceFacts } from '#model/load-headline.ts';
import { BUCKET_MS } from '#model/load.ts';
import type { Outage, Stop } from '#model/outage.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import { print } from '#model/text.ts';
import { headlineStrings, type HeadlineStrings } from '#protocols/shared/load/strings/en-headline.ts';
import { parseSlowdown } from '#protocols/shared/load/text/commands.ts';
import { faultPeriods, type FaultPeriod } from './fault-periods.ts';

/** A shorter queue can be chance. */
const LONG_QUEUE = 10;

export interface Trouble extends Pick<LoadHeadline, 'kind' | 'lead' | 'rest'> {
  /** True if it tells how many requests failed or wait. */
  readonly hasCounts?: boolean;
}

interface Troubles {
  readonly troubles: readonly Trouble[];
  /** Sentences about further outages, or about a node that was down without being the main thing. */
  readonly asides: readonly string[];
}

export const textOf = ({ lead, rest }: Trouble): string => lead + rest;
export const isHarmed = ({ refused, failed, unknown, waiting }: ServiceFacts): boolean =>
  refused + failed + unknown + waiting > 0;

export function tellPeriod(outage: Outage, strings: HeadlineStrings): string {
  return strings.period(outage, textOf(tellOutage(outage, strings)));
}

function tellOutage(outage: Outage, strings: HeadlineStrings): Trouble {
  return { kind: 'outage', lead: strings.outage(outage), rest: strings.rest(strings.outageCause(outage)) };
}

/** Returns null for other kinds of fault. */
export function stopIn({ choice, from, to }: FaultPeriod, faults: readonly FaultPeriod[], now: Millis): Stop | null {
  const how = choice.type;
  if (how !== 'crash' && how !== 'pause') return null;
  const nodes = faults.flatMap((one) =>
    one.choice.type === how && one.from === from && one.to === to ? one.choice.node : [],
  );
  return { nodes, how, length: Math.min(to, now) - from, isOngoing: to > now };
}

export function findTroubles(facts: ServiceFacts, language: Language): Troubles {
  const strings = headlineStrings[language];
  const faults = faultPeriods(facts.marks);
  const overload = findOverload(facts, faults, language);
  const overloads: readonly Trouble[] =
    overload === null
      ? []
      : [
          {
            kind: 'overload',
            lead: strings.overloaded(overload.nodes, isHarmed(facts)),
            rest: strings.rest(overload.cause),
          },
        ];
  const [outage, ...others] = facts.outages;
  const [longestStop] = faults
    .flatMap((one) => stopIn(one, faults, facts.duration) ?? [])
    .filter(({ nodes }) => !facts.outages.some((one) => one.nodes.some((node) => nodes.includes(node))))
    .sort((a, b) => b.length - a.length);
  const asides = longestStop === undefined ? [] : [strings.stop(longestStop) + strings.rest(null)];
  if (outage !== undefined) {
    const more = others.length > 1 ? [strings.moreOutages(others)] : others.map((one) => tellPeriod(one, strings));
    const told = tellOutage(outage, strings);
    // An overload can do far more harm than a short outage, as in a retry storm.
    const also = overload !== null && isHarmed(facts) ? [strings.alsoOverloaded(overload.nodes)] : [];
    return {
      troubles: [{ ...told, rest: joinSentences([told.rest, ...also]) }, ...overloads],
      asides: [...more, ...asides],
    };
  }
  if (!isHarmed(facts)) return { troubles: overloads, asides };

  const fault = faultAtFirstError(facts, faults);
  const stop = fault === undefined ? null : stopIn(fault, faults, facts.duration);
  // The backlog of a node that was stopped is only a consequence.
  if (stop !== null && (overload === null || overload.nodes.join() === stop.nodes.join())) {
    const rest = strings.rest(strings.and(strings.harm(facts)));
    return { troubles: [{ kind: 'outage', lead: strings.stop(stop), rest, hasCounts: true }], asides: [] };
  }
  if (overload !== null) return { troubles: overloads, asides };
  const rest = strings.rest(fault === undefined ? null : strings.afterLine(print(fault.choice), fault.from));
  return { troubles: [{ kind: 'failures', lead: strings.harm(facts), rest, hasCounts: true }], asides };
}

/** The latest fault that was in force when the first request failed, or at the end if requests are only waiting. */
function faultAtFirstError(
  { firstErrorAt, duration }: ServiceFacts,
  faults: readonly FaultPeriod[],
): FaultPeriod | undefined {
  const at = firstErrorAt ?? duration;
  // An error takes a moment to reach its client, and is timed by its bucket.
  return faults.findLast(({ from, to }) => from <= at && at <= to + 2 * BUCKET_MS);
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
