/** The contents of the stage, computed once per moment: layout, groups, messages in flight and tab stops. */
import { useMemo } from 'react';
import { clusterOf } from '#app/plugins/plugin-view.ts';
import { momentOf, type LabState } from '#app/state.ts';
import { keyOf, type TabStop } from './interaction/stops.ts';
import type { Focus } from '#model/focus.ts';
import type { Millis } from '#model/protocol.ts';
import { linkId, type Moment, type World } from '#model/world.ts';
import { useLabState, useView } from '#ui/shared/use-lab.ts';
import { flightsAt, type Flight } from './messages/flight.ts';
import { groupsOf, isCut, type Groups, type Pair } from './links/groups.ts';
import { longestTimeout } from './nodes/longest.ts';
import { lookOfNode } from '#ui/run/looks.ts';
import type { Size } from '#ui/shared/drawing/size.ts';
import { layoutStage, type Layout } from './geometry/layout.ts';
import { drawnPairs } from './links/Links.tsx';
import { keyOfFlight, MAX_MARKS } from './messages/Messages.tsx';

export interface Scene {
  readonly moment: Moment;
  readonly world: World;
  readonly scenario: LabState['branch']['scenario'];
  readonly history: LabState['branch']['histories'][number];
  /** Returns the time in milliseconds that a full ring represents for a timer. */
  readonly longest: (timer: string) => Millis;
  readonly layout: Layout;
  readonly groups: Groups;
  readonly flights: readonly Flight[];
  readonly pairs: readonly Pair[];
  readonly stops: readonly TabStop[];
}

/** Returns null until the stage has been measured. */
export function useScene(size: Size | null, arrange = layoutStage, focus: Focus | null = null): Scene | null {
  const { branch, cursor } = useLabState((state) => ({ branch: state.branch, cursor: state.cursor }));
  const moment = useLabState(momentOf);
  const { scenario } = branch;
  const { world } = moment;
  const { servers, columns, drawsLink } = clusterOf(branch);
  const view = useView();
  const titles = view.cluster?.(branch.checkStates.at(-1)!.observed).columnTitles;
  const layout = useMemo(
    () => (size === null ? null : arrange(size, servers, scenario.clients, columns, titles)),
    [size, servers, columns, titles, scenario, arrange],
  );
  const groups = useMemo(() => groupsOf(servers, (a, b) => isCut(world.links, a, b)), [servers, world.links]);
  const flights = useMemo(
    () => flightsAt(branch, cursor).filter(({ packet }) => focus?.hasPacket(packet) ?? true),
    [branch, cursor, focus],
  );
  const touched = inTouch(flights, scenario.clients);
  const standalone = servers.filter((id) => lookOfNode(view, world.nodes[id]!, id).standalone === true).join();
  const pairs = useMemo(() => {
    const alone = standalone.split(',');
    const isDrawn = (a: string, b: string) =>
      drawsLink?.(a, b, groups.length > 1 ? {} : world.links) ?? !(alone.includes(a) || alone.includes(b));
    const permanent = scenario.clients.flatMap((client) =>
      (titles ? [] : (columns?.[0] ?? alone)).map((server) => `${client} ${server}`),
    );
    return drawnPairs(servers, scenario.clients, world.links, new Set([...touched.split(','), ...permanent]), isDrawn);
  }, [servers, columns, titles, drawsLink, groups, scenario, world.links, touched, standalone]);
  if (layout === null) return null;
  return {
    moment,
    world,
    scenario,
    history: branch.histories[cursor]!,
    longest: (timer) => longestTimeout(branch.moments, cursor, timer),
    layout,
    groups,
    flights,
    pairs,
    stops: stopsOf([...servers, ...scenario.clients], flights, pairs),
  };
}

/**
 * Lists the `client server` pairs that have a message in flight. The result is a string so that it can be compared by
 * value.
 */
function inTouch(flights: readonly Flight[], clients: readonly string[]): string {
  const pairs = flights.map(({ packet: { from, to } }) =>
    clients.includes(from) ? `${from} ${to}` : clients.includes(to) ? `${to} ${from}` : '',
  );
  return [...new Set(pairs)].sort().join();
}

function stopsOf(nodes: readonly string[], flights: readonly Flight[], pairs: readonly Pair[]): readonly TabStop[] {
  return [
    ...nodes.map((node): TabStop => ({ key: keyOf({ type: 'node', node }), ring: 'nodes' })),
    ...flights
      .slice(0, MAX_MARKS)
      .filter(({ lost }) => lost === null)
      .map((flight): TabStop => ({ key: keyOfFlight(flight), ring: 'messages' })),
    ...pairs.map(([a, b]): TabStop => ({ key: keyOf({ type: 'link', link: linkId(a, b) }), ring: 'links' })),
  ];
}
