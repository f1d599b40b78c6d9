/** Random outages that are triggered by time instead of by a request. */
import { hashOfText } from '#base/prng.ts';
import { Rng } from '#base/rng.ts';
import { halves, majoritiesRing } from '#kernel/partition-shapes.ts';
import { isolate } from '#kernel/partitions.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { isProgram } from '#protocols/attached/node/names.ts';
import type { Outage, TimedOutage } from './fault.ts';
import { outageKinds, outageOf, type Nemesis } from './random.ts';

/** Bounds the schedule when the interval is tiny compared with the time limit. */
const MOST_OUTAGES = 10_000;

/**
 * Jepsen's schedule: each kind of outage starts and ends in turn, after random pauses of up to twice the interval. The first
 * outage starts in the first third of the run and lasts long enough to matter, so that every run has one.
 */
export function periodicOutages(
  { seed, servers }: Scenario,
  timeLimit: Millis,
  interval: Millis,
  nemeses: readonly Nemesis[],
): readonly TimedOutage[] {
  const programs = servers.filter(isProgram);
  return outageKinds(nemeses, programs).flatMap((kind) => {
    const rng = new Rng(hashOfText(kind, seed));
    const pause = () => 1 + rng.below(2 * interval);
    const outages: TimedOutage[] = [];
    let at = rng.below(Math.ceil(Math.min(2 * interval, timeLimit / 3)));
    for (
      let lasts = Math.max(pause(), Math.ceil(interval / 2));
      at < timeLimit && outages.length < MOST_OUTAGES;
      lasts = pause()
    ) {
      const nodes = shuffle(rng, programs);
      const started =
        kind === 'partition' ? [partitionOf(rng, nodes)] : targetsOf(rng, nodes).map((node) => ({ type: kind, node }));
      for (const outage of started) outages.push({ kind: 'timed', outage, at, lasts });
      at += lasts + pause();
    }
    return outages;
  });
}

/** One outage of each kind, for a run in which no request has started one by the middle of the time limit. */
export function fallbackOutages(
  { seed, servers }: Scenario,
  timeLimit: Millis,
  nemeses: readonly Nemesis[],
): readonly TimedOutage[] {
  const programs = servers.filter(isProgram);
  return outageKinds(nemeses, programs).map((kind) => ({
    kind: 'timed',
    outage: outageOf(new Rng(hashOfText(kind, seed)), kind, programs),
    at: Math.floor(timeLimit / 2),
    lasts: Math.ceil(timeLimit / 3),
  }));
}

/** Isolates one node, splits a minority from a majority, or forms overlapping majorities in a ring. */
function partitionOf(rng: Rng, nodes: readonly NodeId[]): Outage {
  const ring = majoritiesRing(nodes);
  return rng.pick<Outage>([isolate(nodes, nodes[0]!), halves(nodes), ...(ring.links.length > 0 ? [ring] : [])]);
}

/** One node, a minority, a majority or all nodes. */
function targetsOf(rng: Rng, nodes: readonly NodeId[]): readonly NodeId[] {
  const majority = Math.floor(nodes.length / 2) + 1;
  return nodes.slice(0, rng.pick([1, Math.max(1, majority - 1), majority, nodes.length]));
}

function shuffle(rng: Rng, nodes: readonly NodeId[]): readonly NodeId[] {
  const left = [...nodes];
  return nodes.map(() => left.splice(rng.below(left.length), 1)[0]!);
}
