/** The contents of the stage, computed once per event: links, messages in flight and tab stops. */
import { useMemo } from 'react';
import { clusterOf } from '#app/plugins/plugin-view.ts';
import type { Focus } from '#model/focus.ts';
import { linkId } from '#model/world.ts';
import { useNow, type Now } from '#ui/run/now.ts';
import type { Arrangement } from './arrangement.ts';
import type { Cast } from './ground/sides.ts';
import { keyOf, type TabStop } from './interaction/stops.ts';
import { linkedPairs, type Groups, type Pair } from './links/groups.ts';
import { flightsAt, type Flight } from './messages/flight.ts';
import { keyOfFlight, MAX_MARKS } from './messages/pills.ts';

export interface Setting extends Arrangement {
  readonly cast: Cast;
  readonly sides: Groups;
}

export interface Scene extends Setting {
  readonly now: Now;
  readonly flights: readonly Flight[];
  /** The links that can be selected. */
  readonly pairs: readonly Pair[];
  readonly stops: readonly TabStop[];
}

/** Returns the same object for as long as the contents of a plain value are the same. */
export function useStable<T>(value: T): T {
  const text = JSON.stringify(value);
  return useMemo(() => JSON.parse(text) as T, [text]);
}

export function areDrawn(offstage: Arrangement['offstage'], ...nodes: readonly string[]): boolean {
  return offstage === undefined || !nodes.some((node) => offstage.includes(node));
}

/** `focus` leaves out the other messages. */
export function useScene(setting: Setting, focus: Focus | null): Scene {
  const now = useNow();
  const { branch, cursor, world } = now;
  const { offstage } = setting;
  const flights = useMemo(
    () =>
      flightsAt(branch, cursor).filter(
        ({ packet }) => areDrawn(offstage, packet.from, packet.to) && (focus?.hasPacket(packet) ?? true),
      ),
    [branch, cursor, focus, offstage],
  );
  const cluster = clusterOf(branch, world);
  const pairs = useStable(
    linkedPairs(cluster, setting.cast.clients, world.links).filter((pair) => areDrawn(offstage, ...pair)),
  );
  const stops = [
    ...[...cluster.servers, ...setting.cast.clients]
      .filter((node) => areDrawn(offstage, node))
      .map((node): TabStop => ({
        key: keyOf({ type: 'node', node }),
        ring: 'nodes',
      })),
    ...(setting.stops ?? []),
    ...flights
      .slice(0, MAX_MARKS)
      .filter(({ lost }) => lost === null)
      .map((flight): TabStop => ({ key: keyOfFlight(flight), ring: 'messages' })),
    ...pairs.map(([a, b]): TabStop => ({ key: keyOf({ type: 'link', link: linkId(a, b) }), ring: 'links' })),
  ];
  return { ...setting, now, flights, pairs, stops };
}
