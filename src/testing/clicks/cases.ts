/** The faults that a user can click during a story, alone and in pairs. */
import { isolate } from '#kernel/partitions.ts';
import type { Choice } from '#model/choice.ts';
import { Draws } from '#testing/generators/fault-schedules.ts';
import { act, type Leg } from './visit.ts';

/** The choices that a user makes at one stop of a leg. */
export interface Click {
  readonly leg: Leg;
  readonly stop: number;
  readonly choices: readonly Choice[];
}

function faultsAt({ branch }: Leg, stop: number): readonly Choice[] {
  const { nodes, packets } = branch.moments[stop]!.world;
  return [
    ...branch.scenario.servers.flatMap((node): Choice[] => [
      ...(nodes[node]!.status === 'down' ? [] : [{ type: 'crash', node } as const]),
      ...(nodes[node]!.status === 'up' ? [{ type: 'pause', node } as const] : []),
      isolate(Object.keys(nodes), node),
    ]),
    ...packets.filter(({ reset }) => reset !== true).map(({ id }): Choice => ({ type: 'drop', packet: id })),
  ];
}

export function singleClicks(leg: Leg): readonly Click[] {
  return leg.stops.flatMap((stop) => faultsAt(leg, stop).map((choice) => ({ leg, stop, choices: [choice] })));
}

/** The second of two faults follows the first within this many presses. */
const MOST_PRESSES_APART = 6;

/** Causes a fault, and returns a second one. With an even seed, one of them replaces a disk by an empty or an older one. */
export function secondClick(story: Leg, seed: number): Click {
  const draws = new Draws(seed);
  const node = draws.pick(story.branch.scenario.servers);
  const disk = seed % 2 === 0 ? draws.pick(['empty', 'empty', 'backup'] as const) : null;
  const isDiskFirst = draws.chance();
  const draw = (leg: Leg, stops: readonly number[], replacesDisk: boolean): Click => {
    const stop = draws.pick(stops);
    if (disk === null || !replacesDisk) return { leg, stop, choices: [draws.pick(faultsAt(leg, stop))] };
    const isDown = leg.branch.moments[stop]!.world.nodes[node]!.status === 'down';
    return {
      leg,
      stop,
      choices: [...(isDown ? [] : [{ type: 'crash', node } as const]), { type: 'restart', node, disk }],
    };
  };
  const start = disk === 'backup' ? act(story, draws.pick(story.stops), [{ type: 'backup', node }]) : story;
  const first = draw(start, start.stops, isDiskFirst);
  const leg = act(start, first.stop, first.choices);
  return draw(leg, leg.stops.slice(0, MOST_PRESSES_APART + 1), !isDiskFirst);
}
