/** Random schedules for the tests of the ring's story. */
import type { Planned, Scenario } from '#model/trace.ts';
import { Draws, faultSchedule, type ScheduleKind } from './fault-schedules.ts';

const RING: ScheduleKind = {
  protocol: 'ring',
  sizes: [3, 4, 5, 6],
  config(draws) {
    const copies = draws.pick([1, 2, 3, 3, 3]);
    return {
      copies,
      readQuorum: 1 + draws.below(copies),
      writeQuorum: 1 + draws.below(copies),
      sloppy: draws.chance(0.6),
      conflicts: draws.chance(0.3) ? 'last-writer-wins' : 'siblings',
      tokens: draws.pick([1, 3]),
      racks: draws.chance(0.2) ? 'n1:a n2:a n3:b' : '',
      syncEvery: draws.pick([0, 400]),
    };
  },
  command: (count, draws) =>
    count === 1 ? 'put x 1' : draws.pick([`put x ${count}`, 'get x', 'get x', 'put y 1', 'delete x']),
};

export function ringSchedules(count: number): readonly Scenario[] {
  return Array.from({ length: count }, (_, seed) => faultSchedule(RING, seed + 1));
}

/** The same schedules, in which the last server joins or leaves at a random time. */
export function movingRingSchedules(count: number): readonly Scenario[] {
  return ringSchedules(count).map((scenario) => {
    const { servers, plan, config, seed } = scenario;
    const draws = new Draws(-seed);
    const [op, to] = [draws.pick(['join', 'join', 'leave']), servers.at(-1)!];
    const at = 100 + draws.below(plan.at(-1)![0]);
    const change: Planned = [at, { type: 'request', node: 'c4', to, command: `${op} ${to}` }];
    return {
      ...scenario,
      clients: [...scenario.clients, 'c4'],
      config: { ...config, members: op === 'join' ? servers.slice(0, -1).join(' ') : '' },
      plan: [...plan, change].toSorted(([a], [b]) => a - b),
    };
  });
}
