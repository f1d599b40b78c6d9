/** What the questions of all protocols have in common. */
import { addTo } from '#base/maps.ts';
import type { Fact, NodeId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';

export function factsOf<T extends Fact['type']>({ effects }: Moment, type: T): readonly Extract<Fact, { type: T }>[] {
  const facts: Fact[] = [];
  for (const effect of effects) if (effect.type === 'fact' && effect.fact.type === type) facts.push(effect.fact);
  return facts as Extract<Fact, { type: T }>[];
}

/** The events for each of the keys that they have, in order. */
export function eventsByKey<K, T>(moments: readonly T[], keysOf: (moment: T) => readonly K[]): ReadonlyMap<K, T[]> {
  const events = new Map<K, T[]>();
  for (const moment of moments) for (const key of keysOf(moment)) addTo(events, key, moment);
  return events;
}

/** The groups that are enough, and would not be with one member fewer. */
export function smallestGroups(all: readonly NodeId[], isEnough: (group: readonly NodeId[]) => boolean): NodeId[][] {
  return all
    .reduce<NodeId[][]>((groups, id) => [...groups, ...groups.map((group) => [...group, id])], [[]])
    .filter((group) => isEnough(group) && !group.some((id) => isEnough(group.filter((other) => other !== id))));
}

export function cheapest<T extends { readonly cost: number }>(items: readonly T[], count: number): readonly T[] {
  return items.toSorted((a, b) => a.cost - b.cost).slice(0, count);
}

/** How the server of a run's last event got there. */
export interface Route {
  readonly node: NodeId;
  readonly restarts: boolean;
  /** The last term, ballot or epoch that it won on the way, if any. */
  readonly epoch: number | null;
  /** The leader from which it received entries before it won, and the last event in which it did. */
  readonly catchUp: { readonly from: NodeId; readonly at: number } | null;
  /** The servers that lost unsynced writes. */
  readonly powerFailures: readonly NodeId[];
}

/** `receivesEntries` says whether an event changes its server's log to match a leader's. */
export function routeOf<T extends Moment>(
  moments: readonly T[],
  receivesEntries: (moment: T, before: T) => boolean,
): Route {
  const node = moments.at(-1)!.node!;
  const own = moments.filter((moment) => moment.node === node);
  const won = moments.findLastIndex((moment) => moment.node === node && factsOf(moment, 'leads').length > 0);
  const at = moments.findLastIndex(
    (moment, place) =>
      place < won && moment.node === node && moment.packet != null && receivesEntries(moment, moments[place - 1]!),
  );
  return {
    node,
    catchUp: at < 0 ? null : { from: moments[at]!.packet!.from, at },
    restarts: own.some(({ choice }) => choice?.type === 'restart'),
    epoch: own.flatMap((moment) => factsOf(moment, 'leads')).at(-1)?.epoch ?? null,
    powerFailures: moments.flatMap(({ choice }) => (choice?.type === 'crash' && choice.lose ? [choice.node] : [])),
  };
}
