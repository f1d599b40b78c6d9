import type { Scenario } from '#model/trace.ts';
import { faultSchedule, type ScheduleKind } from './fault-schedules.ts';

const ZAB: ScheduleKind = {
  protocol: 'zab',
  config: (draws) => ({ cuts: draws.pick(['silence', 'reset']), clientConnections: draws.chance(0.8) }),
  command: (count) => `put x ${count}`,
  warmUp: 900,
};

/** Random schedules of writes and faults for ZAB, with the seeds from 1 to `count`. */
export function zabSchedules(count: number): readonly Scenario[] {
  return Array.from({ length: count }, (_, index) => faultSchedule(ZAB, index + 1));
}
