/** Turns the states in which a part cannot serve into periods. It looks at the state only after events that can matter. */
import { CATEGORY } from '#model/choice.ts';
import { MOST_OUTAGES, type OpenOutage, type Outage, type OutageLog } from '#model/load/outage.ts';
import type { OutageCause, OutageWatch, Stoppage } from '#model/load/outage.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { linkId, type Moment, type World } from '#model/world.ts';

interface Survey {
  /** Whether an ordinary step of a node can have changed the result of `stoppages`. It runs at every event. */
  matters(moment: Moment, was: World, open: OutageLog['open']): boolean;
  stoppages(world: World, was: World, open: OutageLog['open']): readonly Stoppage[];
  /** Waiting for the first leader is not an outage, unless it takes longer than this. */
  readonly startUp: Millis;
}

export function watchOutages(survey: Survey): OutageWatch {
  return {
    step(log, moment, was) {
      const { choice, node, world } = moment;
      const isOrdinary =
        node !== null && CATEGORY[choice!.type] === 'step' && world.nodes[node]!.state !== null && was.seq > 0;
      if (isOrdinary && !survey.matters(moment, was, log.open)) return log;
      return record(log, survey.stoppages(world, was, log.open), world.now);
    },
    list: ({ ended, open }, now) =>
      [...ended, ...open.map((one) => outageOf(one, one.present, now, true))]
        .filter(({ from, to, cause }) => from > 0 || cause !== 'no-leader' || to > survey.startUp)
        .sort(longestFirst),
  };
}

const longestFirst = (a: Outage, b: Outage): number => b.to - b.from - (a.to - a.from);
const isSamePart = (a: Stoppage, b: Stoppage): boolean => a.part === b.part && a.name === b.name;

function outageOf({ from, hasServedReads }: OpenOutage, stoppage: Stoppage, to: Millis, isOngoing: boolean): Outage {
  return { ...stoppage, isWritesOnly: hasServedReads || stoppage.isWritesOnly, from, to, isOngoing };
}

function endPhase(outage: OpenOutage, now: Millis): OpenOutage {
  const { present, since, longest, hasServedReads } = outage;
  const length = now - since;
  return {
    ...outage,
    since: now,
    longest: length > longest.length ? { stoppage: present, length } : longest,
    hasServedReads: hasServedReads || (length > 0 && present.isWritesOnly),
  };
}

function record(log: OutageLog, stoppages: readonly Stoppage[], now: Millis): OutageLog {
  const open = stoppages.map((present): OpenOutage => {
    const known = log.open.find((one) => isSamePart(one.present, present));
    if (known === undefined)
      return { from: now, present, since: now, longest: { stoppage: present, length: 0 }, hasServedReads: false };
    const { cause, running, isWritesOnly } = known.present;
    const isSame = cause === present.cause && running === present.running && isWritesOnly === present.isWritesOnly;
    return isSame ? known : { ...endPhase(known, now), present };
  });
  if (open.length === log.open.length && open.every((one, index) => one === log.open[index])) return log;
  const ended = log.open
    .filter(({ from, present }) => from < now && !stoppages.some((one) => isSamePart(one, present)))
    .map((one) => endPhase(one, now))
    .map((one) => outageOf(one, one.longest.stoppage, now, false));
  return { open, ended: [...log.ended, ...ended].sort(longestFirst).slice(0, MOST_OUTAGES) };
}

export const isUp = ({ nodes }: World, node: NodeId): boolean => nodes[node]!.status === 'up';

/** Whether a request and its response can both get through. */
export function areConnected({ links, network }: World, a: NodeId, b: NodeId): boolean {
  const passes = (link: World['links'][string] | undefined) =>
    link?.cut !== true && link?.held !== true && (link?.loss ?? network.loss) < 1;
  return a === b || (passes(links[linkId(a, b)]) && passes(links[linkId(b, a)]));
}

/** Why none of the callers can use a node, or null if one can. Without callers, only the node itself counts. */
export function obstacleAt(world: World, node: NodeId, callers: readonly NodeId[]): OutageCause | null {
  const { status } = world.nodes[node]!;
  if (status !== 'up') return status === 'paused' ? 'paused' : 'crashed';
  return callers.length === 0 || callers.some((caller) => areConnected(world, caller, node)) ? null : 'unreachable';
}

interface Tier {
  readonly usable: readonly NodeId[];
  /** It has one entry if no node is usable. */
  readonly stoppages: readonly Stoppage[];
}

/** Surveys nodes of which any one can take a request. */
export function surveyTier(
  world: World,
  part: Stoppage['part'],
  nodes: readonly NodeId[],
  obstacleOf: (node: NodeId) => OutageCause | null,
): Tier {
  const obstacles = nodes.map(obstacleOf);
  const usable = nodes.filter((_, index) => obstacles[index] === null);
  if (usable.length > 0 || nodes.length === 0) return { usable, stoppages: [] };
  const cause = new Set(obstacles).size === 1 ? obstacles[0]! : 'mixed';
  const name = nodes.length === 1 ? nodes[0]! : null;
  const running = nodes.filter((node) => isUp(world, node)).length;
  return { usable, stoppages: [{ part, name, nodes, running, cause, isWritesOnly: false }] };
}
