/** Divides a run into periods, each begun by a fault, a repair or a change of leader, and finds its outages. */
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { writeRuleOf } from '#model/write-rule.ts';
import { lengthOf, WaitCollector, type Wait } from './waits.ts';
import { WriterFinder } from './writer.ts';

/** `starting` is the first election, which is no outage. It is `unknown` in a subject without a `WriteRule`. */
export type Writes = 'possible' | 'starting' | 'no-leader' | 'no-quorum' | 'unknown';

interface Stretch {
  readonly from: Millis;
  readonly to: Millis;
  /** The event with which it began. */
  readonly event: number;
  /** The faults and repairs that began it. There are none if the servers did. */
  readonly actions: readonly Choice[];
  /** The server that could commit writes. */
  readonly leader: NodeId | null;
  readonly epoch: number | null;
  readonly writes: Writes;
}

export interface Period extends Stretch {
  /** The median of the waits for a write that lie inside it. */
  readonly writeMs: Millis | null;
  /** The follower through which that typical write went. */
  readonly via: NodeId | null;
  /** The longest of the notable waits that belong to it. */
  readonly wait: Wait | null;
}

export interface Outage {
  readonly from: Millis;
  readonly to: Millis;
  readonly isOngoing: boolean;
}

export interface RunPeriods {
  readonly periods: readonly Period[];
  readonly outages: readonly Outage[];
  /** The waits in which a client retried, which met an outage, or which a repair ended. */
  readonly notableWaits: readonly Wait[];
  /** The number of acknowledged writes. */
  readonly writes: number;
}

export function isOutage({ writes }: Pick<Period, 'writes'>): boolean {
  return writes === 'no-leader' || writes === 'no-quorum';
}

function isAction({ choice, refused }: Moment): boolean {
  if (choice === null || refused !== null) return false;
  const category = CATEGORY[choice.type];
  if (category !== 'fault' && category !== 'repair') return choice.type === 'server';
  return !('packet' in choice) && choice.type !== 'skip' && choice.type !== 'audit';
}

/** `moments` begin with the run's first, and are read once. The run lasts until its last moment, or until `until`. */
export function findPeriods(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  moments: Iterable<Moment>,
  until = 0,
): RunPeriods {
  const finder = writeRuleOf(plugin, scenario) && new WriterFinder(plugin, scenario);
  const collector = new WaitCollector(plugin.spec);
  const starts: Omit<Stretch, 'to'>[] = [];
  let now = 0;
  for (const moment of moments) {
    const { world, choice } = moment;
    now = world.now;
    collector.add(moment);
    const leader = finder?.follow(moment) ?? null;
    const epoch = leader === null ? null : plugin.protocol.leads(world.nodes[leader]!.state);
    let writes: Writes = finder === null ? 'unknown' : 'possible';
    if (finder !== null && leader === null) writes = finder.hasQuorum(world) ? 'no-leader' : 'no-quorum';
    // A node's first start is not a repair.
    const isActing = isAction(moment) && !(choice!.type === 'restart' && now === 0);
    const last = starts.at(-1);
    if (isActing || last?.leader !== leader || last.epoch !== epoch || last.writes !== writes)
      addStart(starts, { from: now, event: world.seq, actions: isActing ? [choice!] : [], leader, epoch, writes });
  }
  const end = Math.max(now, until);
  const firstSettled = starts.findIndex(({ writes }) => writes !== 'no-leader');
  const stretches = starts.map((start, index): Stretch => {
    const isStarting = firstSettled < 0 || index < firstSettled;
    return { ...start, to: starts[index + 1]?.from ?? end, writes: isStarting ? 'starting' : start.writes };
  });
  return withWaits(stretches, collector.until(end));
}

/** Everything that happens in one millisecond begins one period, or none if it changes nothing in the end. */
function addStart(starts: Omit<Stretch, 'to'>[], next: Omit<Stretch, 'to'>): void {
  const same = starts.at(-1)?.from === next.from ? starts.pop() : undefined;
  const start = same ? { ...next, event: same.event, actions: [...same.actions, ...next.actions] } : next;
  const last = starts.at(-1);
  const isUnchanged = last?.leader === start.leader && last.epoch === start.epoch && last.writes === start.writes;
  if (start.actions.length > 0 || !isUnchanged) starts.push(start);
}

function outagesIn(stretches: readonly Stretch[]): readonly Outage[] {
  const outages: Outage[] = [];
  for (const [index, stretch] of stretches.entries()) {
    if (!isOutage(stretch)) continue;
    const { from } = index > 0 && isOutage(stretches[index - 1]!) ? outages.pop()! : stretch;
    outages.push({ from, to: stretch.to, isOngoing: index === stretches.length - 1 });
  }
  return outages;
}

function overlapOf(stretch: Stretch, wait: Wait): Millis {
  return Math.min(stretch.to, wait.to) - Math.max(stretch.from, wait.from);
}

/** For each wait, the indices of the stretches that it meets. Both lists are in the order of time. */
function locate(stretches: readonly Stretch[], waits: readonly Wait[]): readonly (readonly number[])[] {
  let first = 0;
  return waits.map((wait) => {
    while ((stretches[first + 1]?.from ?? Infinity) <= wait.from) first += 1;
    const met = [first];
    while ((stretches[first + met.length]?.from ?? Infinity) < wait.to) met.push(first + met.length);
    return met;
  });
}

/** A notable wait belongs to the first outage that it meets, or else to the period that has most of it. */
function withWaits(stretches: readonly Stretch[], waits: readonly Wait[]): RunPeriods {
  const places = locate(stretches, waits);
  const inside = stretches.map((): Wait[] => []);
  for (const [index, wait] of waits.entries())
    if (places[index]!.length === 1 && wait.end === 'written') inside[places[index]![0]!]!.push(wait);
  /** A write can also be on its way during a repair, but it is then no slower than those after it. */
  const isHeldUntil = (place: number, wait: Wait): boolean =>
    stretches[place]!.actions.some(({ type }) => CATEGORY[type] === 'repair') &&
    inside[place]!.every((later) => lengthOf(later) < lengthOf(wait));
  const longest = new Map<Stretch, Wait>();
  const notableWaits: Wait[] = [];
  for (const [index, wait] of waits.entries()) {
    const met = places[index]!.map((place) => stretches[place]!);
    const isHeld = places[index]!.slice(1).some((place) => isHeldUntil(place, wait));
    if (!wait.hasRetried && !isHeld && !met.some(isOutage)) continue;
    notableWaits.push(wait);
    const home = met.find(isOutage) ?? met.toSorted((a, b) => overlapOf(b, wait) - overlapOf(a, wait))[0]!;
    if (lengthOf(wait) > lengthOf(longest.get(home) ?? { from: 0, to: 0 })) longest.set(home, wait);
  }
  const periods = stretches.map((stretch, index): Period => {
    const sorted = inside[index]!.sort((a, b) => lengthOf(a) - lengthOf(b));
    const typical = sorted[Math.floor(sorted.length / 2)];
    const isForwarded = typical !== undefined && stretch.leader !== null && typical.server !== stretch.leader;
    return {
      ...stretch,
      writeMs: typical === undefined ? null : lengthOf(typical),
      via: isForwarded ? typical.server : null,
      wait: longest.get(stretch) ?? null,
    };
  });
  const writes = waits.filter(({ end }) => end === 'written').length;
  return { periods, outages: outagesIn(stretches), notableWaits, writes };
}
